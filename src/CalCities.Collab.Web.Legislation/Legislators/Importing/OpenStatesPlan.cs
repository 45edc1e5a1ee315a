namespace CalCities.Collab.Legislators.Importing;

/// <summary>What importing a file of Open States would change, in words and as the command.</summary>
internal sealed class OpenStatesPlan
{
    private readonly Legislature legislature;
    private readonly CommitteeDating dating;
    private readonly Dictionary<string, LegislatorId> byOpenStatesId = new(StringComparer.Ordinal);
    private readonly List<UnmatchedLegislator> unmatched = [];
    private int keptOld;

    public OpenStatesPlan(OpenStatesFile file, Legislature legislature, DateOnly today)
    {
        this.legislature = legislature;
        dating = new(legislature.View, legislature.LatestSession, today);
        Notes = [.. file.Notes];
        foreach (var person in legislature.View.Legislators.Where(person => person.OpenStatesId.Length > 0))
            byOpenStatesId[person.OpenStatesId] = person.Id;
        ImmutableArray<ImportedContact> contacts = [.. file.People.Select(ContactOf).OfType<ImportedContact>()];
        var committees = file.Committees.Select(CommitteeOf).DistinctBy(one => one.Key, StringComparer.Ordinal).ToImmutableArray();
        var known = legislature.View.ImportedCommittees.ToDictionary(one => one.Key, StringComparer.Ordinal);
        foreach (var committee in committees)
        {
            known.Remove(committee.Key, out var before);
            Describe(committee, before);
        }

        if (keptOld > 0)
        {
            Notes.Add($"{Plural.Of(keptOld, "committee has", "committees have")} gained nobody, so Open States may still have last "
                + "session’s members. Import again later, or confirm each under “Committee members”.");
        }

        if (file.HasAllCommittees && !committees.IsEmpty)
            Changes.AddRange(known.Values.Select(gone => $"{gone.Chamber} {gone.Name}: no longer listed, so it is removed."));
        // A file may hold one person, so those of other districts go on waiting.
        var others = legislature.View.Unmatched.Where(one => !file.People.Exists(listed => listed.District == one.District));
        var added = unmatched.Except(legislature.View.Unmatched).Count();
        if (added > 0)
            Changes.Add($"{Plural.Of(added, "person", "people")} left out will be linked when an extract brings them.");
        Command = new(contacts, committees, file.HasAllCommittees) { Unmatched = [.. others, .. unmatched] };
    }

    public LegislatureCommand.ImportDetails Command { get; }

    public List<string> Changes { get; } = [];

    public List<string> Notes { get; }

    /// <summary>"2027–28".</summary>
    public string Session => LegislatorWords.Session(dating.Session);

    /// <summary>The lists of a house whose session only staff can tell.</summary>
    public IEnumerable<LegislativeCommittee> InQuestion(Chamber house) =>
        Command.Committees.Where(one => one.Chamber == house && dating.MustAsk(one));

    private void Describe(LegislativeCommittee committee, LegislativeCommittee? before)
    {
        var name = $"{committee.Chamber} {committee.Name}";
        var dated = dating.Date(committee, currentHouses: [committee.Chamber]);
        var roster = legislature.Committee(committee.Chamber, committee.Name);
        if (before is null || !before.Members.SequenceEqual(committee.Members))
        {
            var doubt = dated.IsUnconfirmed ? " Its size isn’t confirmed." : "";
            Changes.Add($"{name}: {Difference(before, committee)}.{doubt}");
        }
        else if (dated.Years is { } years && before.Years != years)
        {
            Changes.Add($"{name}: the same members, now for {LegislatorWords.Session(years)}.");
        }

        if (roster is null)
            return;
        if (dated.Years != legislature.LatestSession && !roster.IsConfirmedFor(legislature.LatestSession))
            keptOld++;
        Changes.AddRange(roster.Corrections.Where(seat => string.CompareOrdinal(seat.Years, dated.Years) < 0).Select(Ended));
    }

    private static string Difference(LegislativeCommittee? before, LegislativeCommittee now)
    {
        var (was, names) = (before?.Members.Select(one => one.Name).ToList(), now.Members.Select(one => one.Name).ToList());
        if (was is null)
            return $"{names.Count} members";
        var parts = names.Except(was, StringComparer.Ordinal).Select(name => $"{name} joins")
            .Concat(was.Except(names, StringComparer.Ordinal).Select(name => $"{name} leaves"));
        return string.Join(", ", parts.DefaultIfEmpty("the same members, in other roles or newly linked"));
    }

    private string Ended(SeatCorrection seat) =>
        $"{seat.Chamber} {seat.Committee}: an earlier session’s correction for {legislature.Find(seat.Legislator)?.Name} ends.";

    private ImportedContact? ContactOf(OpenStatesPerson listed)
    {
        var person = legislature.In(listed.District);
        var candidate = new UnmatchedLegislator(listed.Name, listed.Surname, listed.District, listed.Id, listed.Contact);
        if (person is null || !candidate.Is(person))
        {
            Notes.Add($"{listed.Name} is listed for {listed.District}, where the Legislature’s extract has {person?.Name ?? "nobody"}. "
                + "Import the older of the two again.");
            unmatched.Add(candidate);
            return null;
        }

        var id = listed.Id.Length > 0 ? listed.Id : person.OpenStatesId;
        byOpenStatesId[id] = person.Id;
        if (person.Imported != listed.Contact)
        {
            var kept = person.Corrections == Contact.None ? "" : " Staff’s corrections stay.";
            Changes.Add($"{person.Name}: offices, with the Capitol at {LegislatorWords.Phone(listed.Contact.CapitolPhone)}.{kept}");
        }

        return new(person.Id, id, listed.Contact);
    }

    private LegislativeCommittee CommitteeOf(OpenStatesCommittee listed)
    {
        List<CommitteeMember> members = [];
        foreach (var (id, name, role) in listed.Members.DistinctBy(member => member.Name, StringComparer.Ordinal))
        {
            var words = SearchText.Of(role);
            if (words.Contains(" alternate ", StringComparison.Ordinal))
            {
                Notes.Add($"{name} is an alternate on {listed.Chamber} {listed.Name}, and isn’t counted as a member.");
                continue;
            }

            var named = legislature.Sitting.Where(one => one.Latest.District.Chamber == listed.Chamber && HasName(one, name)).ToList();
            var byName = named is [var only] ? only.Id : (LegislatorId?)null;
            var person = id.Length > 0 && byOpenStatesId.TryGetValue(id, out var known) ? known : byName;
            // A committee may spell a name in its own way, and a name that waits is found by the person's spelling.
            var waiting = unmatched.Concat(legislature.View.Unmatched).FirstOrDefault(one => id.Length > 0 && one.OpenStatesId == id);
            members.Add(new(person, person is null ? waiting?.Name ?? name : name, words switch
            {
                " chair " or " co chair " => CommitteeRole.Chair,
                " vice chair " => CommitteeRole.ViceChair,
                _ => CommitteeRole.Member,
            }));
        }

        return new(listed.Chamber, listed.Name, [.. members]);
    }

    private static bool HasName(Legislator person, string name) => SearchText.Of(person.Name) == SearchText.Of(name);
}
