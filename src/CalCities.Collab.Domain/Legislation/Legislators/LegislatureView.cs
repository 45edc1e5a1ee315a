namespace CalCities.Collab.Legislators;

/// <summary>Legislators of all sessions, their committees, and the districts that were set in place of <see cref="Map2021"/>.</summary>
public sealed record LegislatureView(
    ImmutableArray<Legislator> Legislators, int LastId, ImmutableArray<LegislativeCommittee> ImportedCommittees,
    DateTimeOffset? CommitteesImportedAt, ImmutableArray<SeatCorrection> SeatCorrections, ImmutableArray<NameLink> Links,
    ImmutableArray<CityDistricts> Districts) : IView<LegislatureView, LegislatureEvent>
{
    private static readonly Memo<LegislatureView, Legislature> Lookups = new();

    public static LegislatureView Empty { get; } = new([], 0, [], null, [], [], []);

    /// <summary>Each gets their offices and committee seats when an extract brings them.</summary>
    public ImmutableArray<UnmatchedLegislator> Unmatched { get; init; } = [];

    /// <summary>At most one for each committee.</summary>
    public ImmutableArray<CommitteeCheck> Checks { get; init; } = [];

    /// <summary>The same, arranged for looking things up.</summary>
    public Legislature Lookup() => Lookups.Get(this, view => new(view));

    public static LegislatureView Blank(StreamId stream) => Empty;

    public static LegislatureView Fold(LegislatureView view, Recorded<LegislatureEvent> recorded) => recorded.Event switch
    {
        LegislatureEvent.Seated e => view.Seat(e.Legislator, e.Term).Match(e.Legislator),
        LegislatureEvent.TermMoved e => view.Move(e),
        LegislatureEvent.ContactsImported e => e.Contacts.Aggregate(view, (before, one) =>
            before.With(one.Legislator, person => person with { OpenStatesId = one.OpenStatesId, Imported = one.Contact })),
        LegislatureEvent.CommitteesImported e => view.Import(e, recorded.Time),
        LegislatureEvent.CommitteeChecked e => view with
        {
            Checks = Put(view.Checks, e.Check, isRemoved: false, other => other.Committee == e.Check.Committee),
        },
        LegislatureEvent.UnmatchedListed e => view with { Unmatched = e.People },
        LegislatureEvent.ContactCorrected e => view.With(e.Legislator, person => person with { Corrections = e.Corrections }),
        LegislatureEvent.SeatCorrected e => view with
        {
            SeatCorrections = Put(view.SeatCorrections, e.Seat with { Years = view.Lookup().LatestSession }, e.IsRemoved,
                other => (other.Key, other.Legislator) == (e.Seat.Key, e.Seat.Legislator)),
        },
        LegislatureEvent.NameLinked e => view with { Links = Put(view.Links, e.Link, e.IsRemoved, e.Link.Replaces) },
        LegislatureEvent.DistrictsSet e => view with { Districts = [.. e.Cities.Concat(view.Districts).DistinctBy(city => city.City)] },
    };

    internal LegislativeCommittee? ImportedCommittee(string key) => Lookup().Imported.GetValueOrDefault(key);

    internal LegislatureView Seat(LegislatorId id, Term term)
    {
        if (!Legislators.Any(person => person.Id == id))
            return this with { Legislators = Legislators.Add(new(id, [term], "", Contact.None, Contact.None)), LastId = LastId + 1 };
        return With(id, person => person with
        {
            Terms = [.. person.Terms.RemoveAll(term.IsSeatOf).Add(term).OrderBy(one => one.Years, StringComparer.Ordinal)
                .ThenBy(one => one.IsSitting)],
        });
    }

    /// <summary>Staff's word on a list ends when the import changes its members.</summary>
    private LegislatureView Import(LegislatureEvent.CommitteesImported e, DateTimeOffset time)
    {
        var dating = new CommitteeDating(this, Lookup().LatestSession, California.Day(time));
        var committees = e.IsDated ? e.Committees : [.. e.Committees.Select(dating.Review)];
        var changed = committees.Where(IsChanged).Select(one => one.Key).ToHashSet(StringComparer.Ordinal);
        var removed = Lookup().Imported.Keys.Except(committees.Select(one => one.Key), StringComparer.Ordinal);
        changed.UnionWith(removed);
        return this with
        {
            ImportedCommittees = committees,
            CommitteesImportedAt = time,
            Checks = Checks.RemoveAll(check => changed.Contains(check.Committee)),
        };

        bool IsChanged(LegislativeCommittee one) => ImportedCommittee(one.Key) is not { } before || !one.HasMembersOf(before);
    }

    /// <summary>Gives a legislator who has just been seated what Open States listed for them before.</summary>
    private LegislatureView Match(LegislatorId id)
    {
        var person = Legislators.First(one => one.Id == id);
        if (!person.Latest.IsSitting || Unmatched.FirstOrDefault(one => one.Is(person)) is not { } listed)
            return this;
        return With(id, one => one with { OpenStatesId = listed.OpenStatesId, Imported = listed.Contact }) with
        {
            Unmatched = Unmatched.Remove(listed),
            ImportedCommittees = [.. ImportedCommittees.Select(one => one.Chamber == listed.District.Chamber ? Linked(one) : one)],
        };

        LegislativeCommittee Linked(LegislativeCommittee committee) => committee with
        {
            Years = committee.Years ?? person.Latest.Years,
            Members =
            [
                .. committee.Members.Select(one => one.Legislator is null && one.Name == listed.Name ? one with { Legislator = id } : one),
            ],
        };
    }

    /// <summary>Two terms in one seat and session become one, with the names of both. Someone without a term is gone.</summary>
    private LegislatureView Move(LegislatureEvent.TermMoved e)
    {
        var same = Legislators.FirstOrDefault(person => person.Id == e.To)?.Terms.FirstOrDefault(e.Term.IsSeatOf) ?? e.Term;
        var joined = (same.IsSitting ? same : e.Term) with { Names = [.. same.Names.Union(e.Term.Names, StringComparer.Ordinal)] };
        var moved = Seat(e.To, joined).With(e.From, person => person with { Terms = person.Terms.RemoveAll(e.Term.IsSeatOf) });
        return moved with { Legislators = moved.Legislators.RemoveAll(person => person.Terms.IsEmpty) };
    }

    private LegislatureView With(LegislatorId id, Func<Legislator, Legislator> change) =>
        this with { Legislators = [.. Legislators.Select(person => person.Id == id ? change(person) : person)] };

    private static ImmutableArray<T> Put<T>(ImmutableArray<T> all, T one, bool isRemoved, Predicate<T> isReplaced) =>
        isRemoved ? all.RemoveAll(isReplaced) : all.RemoveAll(isReplaced).Add(one);
}

/// <summary>What other slices may know: who a name in a roll call is, and who represents a city.</summary>
public sealed record LegislatureFact(LegislatureView View) : Fact
{
    public static Legislature In(DecisionContext context) =>
        (context.GetFact<LegislatureFact>(LegislatureId.California.Stream)?.View ?? LegislatureView.Empty).Lookup();
}

/// <summary>All of it is public.</summary>
public sealed class LegislatureVisibility : IActorVisibility<LegislatureView, LegislatureEvent>
{
    public static LegislatureView? For(Viewer viewer, LegislatureView view) => view;

    public static LegislatureView For(Actor? who, LegislatureView view) => view;

    public static Recorded<LegislatureEvent>? For(Viewer viewer, LegislatureView view, Recorded<LegislatureEvent> recorded) => recorded;
}
