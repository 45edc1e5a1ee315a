using CalCities.Collab.Groups;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>Reads the seat of each row: its term, role, appointer, and whom an alternate stands in for. Pure.</summary>
internal sealed class RosterSeats(ImmutableArray<MatchedLine> lines, RosterKnown known, RosterFindings findings)
{
    private const string Present = "present", Next = "next";

    private readonly OrderedDictionary<(GroupId Group, string? Term), Dictionary<string, SaidSeat>> rosters = [];
    private readonly Dictionary<GroupId, Matcher<string>> appointers = [];
    private readonly ILookup<string, MemberId> byAddress = lines.Where(line => line.Member is not null)
        .ToLookup(line => line["email"], line => line.Member!.Value, StringComparer.OrdinalIgnoreCase);

    private readonly bool hasDayFirstDates = lines.Any(line => Sheets.IsDayFirst(line["term"]));

    private Matcher<string> ByName => field ??= new(TypedName.WordsOfPerson,
        lines.Where(line => line.Member is not null).Select(line => (line["name"], line.Member!.Value.Value)),
        known.People.Values.Select(person => (person.Name ?? "", person.Member.Value)));

    /// <summary>Each group and term that the file names, with what it says of their seats.</summary>
    public ImmutableArray<GroupRoster> Read()
    {
        foreach (var line in lines.TakeWhile(_ => !findings.IsFull))
        {
            if (line.Group is { } group)
                Take(line, known.Views[group]);
            else if (line.Member is not null && line.Said.DescribesSeat)
                Problem(line, "group", "A role needs a group. Name the group, or leave role and appointer empty.");
        }
        return [.. rosters.Select(one => new GroupRoster(known.Views[one.Key.Group], one.Key.Term, one.Value, known, findings))];
    }

    private void Take(MatchedLine line, GroupView group)
    {
        if (WhenOf(line, group) is not { } when)
            return;
        var term = when == Next ? group.Next!.Name : null;
        rosters.TryAdd((group.Group, term), new(StringComparer.Ordinal));
        if (line.Member is not { } member)
            return;

        var (said, open) = (rosters[(group.Group, term)], findings.Open);
        var held = (term is null ? group.Seats : group.Next!.Seats).GetValueOrDefault(member.Value);
        if (RosterPeople.StaysSuspended(member, known, findings))
        {
            said.TryAdd(member.Value, new(line.Line, held is null ? null : SeatState.Of(held), false));
            return;
        }
        var seat = RosterWords.IsNone(line["role"]) ? null : SeatOf(line, group, held is null ? null : SeatState.Of(held));
        if (seat is { By: null } && term is not null)
            Problem(line, "appointer", "A seat in the next term needs an appointer. Name the appointer.");
        // An export has the column, and must leave an additional seat as it is.
        var takesVacancy = seat is { By: null, Counts: true } && line["appointer"] is ""
            && (held is not { Counts: true } || !line.Said.Has("appointer"));
        if (findings.Open == open && !said.TryAdd(member.Value, new(line.Line, seat, takesVacancy)))
            Problem(line, "group", $"This person's seat in {group.Name} is on line {said[member.Value].Line} already. Keep one.");
    }

    /// <summary>The present term or the next; null where that is open.</summary>
    private string? WhenOf(MatchedLine line, GroupView group)
    {
        var said = line["term"];
        if (said is "" || said == group.Term)
            return Present;
        if (group.Next is { } planned && TypedName.Key(said) == TypedName.Key(planned.Name))
            return Next;
        if (TypedName.Key(said) is Present or "current" || TypedName.Key(said) == TypedName.Key(group.Term))
            return Present;
        if (Sheets.DayOf(said) is { } day)
            return WhenOf(line, group, day);
        Problem(line, "term", group.Next is { } next
            ? $"The next term of this group is {next.Name}. Write that, or leave it empty for the current one."
            : "This group has no next term planned. Leave it empty, or plan the term first.");
        return null;
    }

    /// <summary>A date may be a term's first day or its last, so only the day on which the next one begins tells.</summary>
    private string? WhenOf(MatchedLine line, GroupView group, DateOnly day)
    {
        if (group.Next is not { } next)
        {
            findings.Note("The date of the term is not needed: a seat counts from now until the group’s next term begins.", line.Line);
            return Present;
        }
        // Beside 31/12/2028, 05/12/2028 may be in December, so the question quotes it as it was written.
        var isInDoubt = hasDayFirstDates && Sheets.IsAmbiguous(line["term"]);
        if (!isInDoubt && day == California.Day(next.Begins))
        {
            findings.Note($"The date is the first day of {next.Name}, so the seat is in that term.", line.Line);
            return Next;
        }
        var date = isInDoubt ? line["term"] : California.Date(day);
        var key = isInDoubt ? $"term:{group.Group}:{day:o}:either" : $"term:{group.Group}:{day:o}";
        var question = new RosterQuestion(key, $"Which term of {group.Name} does {date} mean?",
            [new(Present, "The current term"), new(Next, $"{next.Name}, from {California.Date(next.Begins)}")]);
        return findings.Ask(question, line.Line);
    }

    private SeatState? SeatOf(MatchedLine line, GroupView group, SeatState? held)
    {
        if ((line["role"] is "" ? held?.Role ?? Role.Member : RosterWords.RoleOf(line["role"])) is not { } role)
            return Problem(line, "role", RosterWords.NoRole(line["role"]));
        if (AppointerOf(line, group, held) is not { } by)
            return null;
        var seat = new SeatState(role, by is "" ? null : by, null);
        if (group.Kind == GroupKind.GeneralAssembly && seat is { By: null, Counts: true } && seat != held)
            return Problem(line, "appointer", GroupRefusals.OnlyCitiesVote.Sentence);

        var holder = HolderOf(line["alternate_for"]);
        if (role is not (Role.Alternate or Role.SeatedAlternate) && holder is not null)
            return Problem(line, "alternate_for", "Only an alternate stands in for someone. Leave it empty, or make the role alternate.");
        if (seat.By is null && holder is not null)
            return Problem(line, "appointer", "An alternate for someone needs an appointer. Give both of them the same one.");
        if (role is not (Role.Alternate or Role.SeatedAlternate) || seat.By is null)
            return seat;
        return (holder ?? held?.For) is { } whose
            ? seat with { For = whose }
            : Problem(line, "alternate_for", "An alternate needs a seat holder with the same appointer. Give the holder's email address.");
    }

    /// <summary>Empty for a seat that no appointer counts; null for a problem.</summary>
    private string? AppointerOf(MatchedLine line, GroupView group, SeatState? held)
    {
        var said = line["appointer"];
        if (RosterWords.IsNone(said))
            return "";
        if (said is "")
            return held?.By ?? "";
        if (said == held?.By || group.Allotments.ContainsKey(said))
            return said;
        if (TypedName.Key(said) == TypedName.Key(Appointer.NotRecorded.Value)
            && GroupDecider.AllottedTo(Appointer.NotRecorded, group.Kind, group.Allotments) is not null)
            return Appointer.NotRecorded.Value;

        if (!appointers.TryGetValue(group.Group, out var matcher))
            appointers[group.Group] = matcher = new(WordsOfAppointer, group.Allotments.Keys.SelectMany(SpellingsOf));
        var meant = matcher.Sure(said) ?? matcher.Sure(known.Groups.Sure(said)?.Group.Value ?? "");
        if (meant is null)
        {
            var near = matcher.Near(said).Select(known.NameOf).FirstOrDefault();
            Problem(line, "appointer", $"“{said}” appoints nobody to {group.Name}.{RosterWords.DidYouMean(near)}");
        }
        return meant;
    }

    private (string Name, string Appointer)[] SpellingsOf(string appointer) =>
        [(appointer, appointer), (known.NameOf(appointer), appointer)];

    private static string[] WordsOfAppointer(string name) => TypedName.Words(TypedName.Sought(name));

    /// <summary>By address, name or id; what names nobody comes back as it is, and then holds no seat.</summary>
    private string? HolderOf(string said)
    {
        if (said is "")
            return null;
        if (byAddress.Contains(said))
            return byAddress[said].First().Value;
        return known.Accounts.TryGetValue(said, out var member) ? member.Value : ByName.Sure(said) ?? said;
    }

    private SeatState? Problem(MatchedLine line, string column, string what)
    {
        findings.Problem(line.Line, column, what);
        return null;
    }
}
