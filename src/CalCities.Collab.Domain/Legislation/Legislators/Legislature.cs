using CalCities.Collab.Cities;

namespace CalCities.Collab.Legislators;

/// <summary>Answers questions about a <see cref="LegislatureView"/>. Made once for each view.</summary>
public sealed class Legislature
{
    private readonly Dictionary<LegislatorId, Legislator> byId;
    private readonly Dictionary<District, Legislator> sitting = [];
    private readonly Dictionary<(string Years, Chamber Chamber, string Name), Legislator?> byName = [];
    private readonly ILookup<(string Years, Chamber Chamber, string Name), NameLink> links;
    private readonly Dictionary<string, string> keys = new(StringComparer.Ordinal);
    private readonly Dictionary<CityId, CityDistricts> districts;
    private readonly ILookup<District, CityId> cities;
    private readonly Lazy<ILookup<string?, CommitteeRoster>> byCode;

    internal Legislature(LegislatureView view)
    {
        View = view;
        byId = view.Legislators.ToDictionary(person => person.Id);
        var terms = view.Legislators.SelectMany(person => person.Terms, (person, term) => (Person: person, Term: term)).ToList();
        Sessions = [.. terms.Select(held => held.Term.Years).Distinct(StringComparer.Ordinal).OrderDescending(StringComparer.Ordinal)];
        foreach (var (person, term) in terms)
        {
            if (term.IsSitting && term.Years == Sessions[0])
                sitting[term.District] = person;
            foreach (var name in term.Names)
            {
                var key = (term.Years, term.District.Chamber, keys[name] = SearchText.Of(name));
                byName[key] = byName.TryGetValue(key, out var other) && other?.Id != person.Id ? null : person;
            }
        }

        links = view.Links.OrderBy(link => link.From).ToLookup(link => (link.Years, link.Chamber, SearchText.Of(link.Name)));
        districts = view.Districts.Concat(Map2021.Cities).DistinctBy(city => city.City).ToDictionary(city => city.City);
        cities = districts.Values.SelectMany(city => city.All(), (city, district) => (city.City, District: district))
            .ToLookup(pair => pair.District, pair => pair.City);
        Committees = [.. CommitteeRoster.AllIn(this).OrderBy(one => one.Chamber).ThenBy(one => one.Name, SearchText.Alphabetical)];
        Imported = view.ImportedCommittees.DistinctBy(one => one.Key, StringComparer.Ordinal)
            .ToDictionary(one => one.Key, StringComparer.Ordinal);
        byCode = new(() => Committees.ToLookup(CodeOf, StringComparer.Ordinal));
    }

    public LegislatureView View { get; }

    /// <summary>The latest first, as "20252026".</summary>
    public ImmutableArray<string> Sessions { get; }

    public ImmutableArray<CommitteeRoster> Committees { get; }

    /// <summary>Those that hear bills. Open States also lists dozens of select committees.</summary>
    public IEnumerable<CommitteeRoster> StandingCommittees => byCode.Value.Where(code => code.Key is not null).SelectMany(code => code);

    /// <summary>The lists as they were imported, by their keys.</summary>
    internal IReadOnlyDictionary<string, LegislativeCommittee> Imported { get; }

    /// <summary>Null before the first extract.</summary>
    public string? LatestSession => Sessions.FirstOrDefault();

    /// <summary>Those in office in the latest session, by house and district.</summary>
    public IEnumerable<Legislator> Sitting =>
        sitting.OrderBy(seat => (seat.Key.Chamber, seat.Key.Number)).Select(seat => seat.Value);

    public Legislator? Find(LegislatorId id) => byId.GetValueOrDefault(id);

    /// <summary>Null for a vacant seat.</summary>
    public Legislator? In(District district) => sitting.GetValueOrDefault(district);

    public bool IsSitting(Legislator person) => In(person.Latest.District)?.Id == person.Id;

    /// <summary>Whom a name in a roll call or among a bill's authors means. Null unless it is sure: nobody or several have it.</summary>
    /// <param name="chamber">Null where it can be either house.</param>
    public Legislator? Named(string years, Chamber? chamber, string name, DateOnly day)
    {
        if (chamber is not { } house)
        {
            var (assembly, senate) = (Named(years, Chamber.Assembly, name, day), Named(years, Chamber.Senate, name, day));
            return assembly is null ? senate : senate is null ? assembly : null;
        }

        var key = (years, house, keys.GetValueOrDefault(name) ?? SearchText.Of(name));
        if (links.Count > 0 && links[key].LastOrDefault(link => !(link.From > day)) is { } linked)
            return Find(linked.Legislator);
        return byName.GetValueOrDefault(key);
    }

    public CityDistricts DistrictsOf(CityId city) => districts.GetValueOrDefault(city) ?? new(city, [], []);

    public IEnumerable<CityId> CitiesIn(District district) => cities[district];

    public IEnumerable<Legislator> Representing(CityId city) => DistrictsOf(city).All().Select(In).OfType<Legislator>();

    public CommitteeRoster? Committee(Chamber chamber, string name)
    {
        var key = LegislativeCommittee.KeyOf(chamber, name);
        return Committees.FirstOrDefault(committee => committee.Key == key);
    }

    /// <summary>A standing committee by the Legislature's code, such as "CS82".</summary>
    public CommitteeRoster? CommitteeWithCode(string code) => byCode.Value[code].FirstOrDefault();

    /// <summary>A house's sitting members, in the form of a committee.</summary>
    public CommitteeRoster Floor(Chamber chamber)
    {
        var members = Sitting.Where(one => one.Latest.District.Chamber == chamber);
        return new(chamber, "Floor", LatestSession, [.. members.Select(one => new CommitteeMember(one.Id, one.Name, default))], [], []);
    }

    public IEnumerable<(CommitteeRoster Committee, CommitteeRole Role)> SeatsOf(Legislator person) =>
        from committee in Committees
        from member in committee.Members
        where member.Legislator == person.Id
        select (committee, member.Role);

    private static string? CodeOf(CommitteeRoster committee) =>
        Bills.StandingCommittees.Named(committee.Chamber.ToString(), committee.Name)?.Code;
}
