using CalCities.Collab.Groups;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>A seat as a line says it; without a state it is vacated. TakesVacancy: it votes, and the line names no appointer.</summary>
internal sealed record SaidSeat(int Line, SeatState? State, bool TakesVacancy);

/// <summary>What a file says of one group's seats in one term, by member, held against those that it has. Pure.</summary>
internal sealed class GroupRoster(
    GroupView view, string? term, Dictionary<string, SaidSeat> said, RosterKnown known, RosterFindings findings)
{
    private const string Together = "together", Add = "add", Skip = "skip";

    private readonly ImmutableSortedDictionary<string, Held> held = term is null ? view.Seats : view.Next!.Seats;

    /// <summary>Those of the file in its order, then the others who sit.</summary>
    private IEnumerable<string> Everyone => said.Keys.Union(held.Keys, StringComparer.Ordinal);

    public (GroupId Group, string? Term) Place => (view.Group, term);

    /// <summary>Whole: the group has the seats that the file lists, and no others.</summary>
    public IEnumerable<SeatChange> Changes(bool whole, Func<MemberId, string> nameOf)
    {
        var after = held.Where(seat => !whole && !said.ContainsKey(seat.Key))
            .ToDictionary(seat => seat.Key, seat => SeatState.Of(seat.Value), StringComparer.Ordinal);
        foreach (var (member, seat) in said.Where(seat => seat.Value.State is not null))
            after[member] = seat.State!;

        FillVacancies(after);
        AskAboutAddedSeats(after);
        CheckAllotments(after);
        CheckUnrecorded(after);
        CheckAlternates(after);
        ChooseChair(after, nameOf);
        return from member in Everyone
               let then = after.GetValueOrDefault(member)
               where Before(member) != then
               select new SeatChange(said.GetValueOrDefault(member)?.Line ?? 0, view.Group, term, new(member), Before(member), then);
    }

    /// <summary>The group's size and quorum after these changes; null if none of them concerns it.</summary>
    public string? Quorum(IEnumerable<SeatChange> changes)
    {
        var own = changes.Where(change => change.Group == view.Group && change.Term == term).ToList();
        if (own.Count == 0)
            return null;
        // Additional seats stay when the next term begins.
        var after = view.Seats.RemoveRange(view.Seats.Where(seat => seat.Value.By is not null).Select(seat => seat.Key)).SetItems(held);
        foreach (var change in own)
            after = change.After is { } seat ? after.SetItem(change.Member.Value, seat.ToHeld()) : after.Remove(change.Member.Value);

        var isByCity = view.Kind == GroupKind.GeneralAssembly && !view.Allotments.IsEmpty;
        var filled = after.Values.Count(seat => seat.Counts && (!isByCity || seat.By is not null));
        var seats = filled + GroupDecider.VacanciesIn(view.Allotments, after);
        var needed = view.Rules.Quorum.Needed(seats, filled);
        return $"{view.Name}{(term is null ? "" : $" ({term})")}: {filled:N0} of {Plural.Of(seats, "seat")} filled. A quorum is {needed:N0}"
            + (filled < needed ? ", so it can’t act until more seats are filled." : ".");
    }

    /// <summary>In the file's order, without guessing whose vacancy it is. An exchange's members hold no appointed seat.</summary>
    private void FillVacancies(Dictionary<string, SeatState> after)
    {
        if (view.Kind == GroupKind.Exchange || GroupDecider.AllottedTo(Appointer.NotRecorded, view.Kind, view.Allotments) is null)
            return;
        var waiting = said.Where(seat => seat.Value.TakesVacancy).OrderBy(seat => seat.Value.Line).Select(seat => seat.Key).ToList();
        var vacancies = GroupDecider.VacanciesIn(view.Allotments,
            after.ToImmutableSortedDictionary(seat => seat.Key, seat => seat.Value.ToHeld(), StringComparer.Ordinal));
        foreach (var member in waiting.Take(vacancies))
            after[member] = after[member] with { By = Appointer.NotRecorded.Value };
    }

    /// <summary>A voting seat that no appointer counts enlarges an appointed body. An open group has no set size.</summary>
    private void AskAboutAddedSeats(Dictionary<string, SeatState> after)
    {
        if (view.Allotments.IsEmpty || Joining.MayBeOpen(view.Kind))
            return;
        var added = said.Keys.Where(member => IsAdditional(after.GetValueOrDefault(member)) && !IsAdditional(Before(member))).ToList();
        if (added.Count == 0)
            return;
        var question = new RosterQuestion($"extra:{view.Group}:{added.Count}",
            $"{view.Name} has {Plural.Of(view.Allotments.Values.Sum(), "appointed seat")}. Without an appointer, this would add "
            + $"{Plural.Of(added.Count, "voting seat")} beyond them, which can raise its quorum. Should the group grow?",
            [new(Skip, "No, leave these seats as they are"), new(Add, "Yes, add to the group")]);
        if (findings.Ask(question, LinesOf(added)) == Add)
            return;
        foreach (var member in added)
        {
            after.Remove(member);
            if (Before(member) is { } kept)
                after[member] = kept;
        }

        static bool IsAdditional(SeatState? seat) => seat is { Counts: true, By: null };
    }

    /// <summary>A member without a recorded appointer holds one of the seats that look vacant, so not all of those can be filled.</summary>
    private void CheckUnrecorded(Dictionary<string, SeatState> after)
    {
        var appointed = after.Where(seat => seat.Value is { Counts: true, By: not null }).ToList();
        var seats = view.Allotments.Values.Sum();
        if (appointed.Count <= seats || !appointed.Exists(seat => seat.Value.By == Appointer.NotRecorded.Value))
            return;
        var newcomers = appointed.Select(seat => seat.Key).Where(member => Before(member)?.By != after[member].By);
        if (LinesOf(newcomers).LastOrDefault() is > 0 and var line)
        {
            findings.Problem(line, "appointer",
                $"{view.Name} has {Plural.Of(seats, "seat")}, and with this line {appointed.Count} members, some without a recorded "
                + "appointer. Vacate the seat of whoever this person replaces, or take this line out.");
        }
    }

    private SeatState? Before(string member) => held.GetValueOrDefault(member) is { } seat ? SeatState.Of(seat) : null;

    private IEnumerable<int> LinesOf(IEnumerable<string> members) => members.Where(said.ContainsKey).Select(one => said[one].Line).Order();

    private void CheckAllotments(Dictionary<string, SeatState> after)
    {
        var counted = after.Where(seat => seat.Value is { Counts: true, By: not null });
        foreach (var seats in counted.GroupBy(seat => seat.Value.By!, seat => seat.Key, StringComparer.Ordinal))
        {
            var (allotted, filled) = (GroupDecider.AllottedTo(new(seats.Key), view.Kind, view.Allotments) ?? 0, seats.Count());
            if (filled > allotted && LinesOf(seats.Where(member => Before(member) != after[member])).LastOrDefault() is > 0 and var line)
                findings.Problem(line, "appointer", $"{known.NameOf(seats.Key)} fills {Plural.Of(allotted, "seat")} of {view.Name}, "
                    + $"and with this line {filled}. Vacate one, or take this one out.");
        }
    }

    private void CheckAlternates(Dictionary<string, SeatState> after)
    {
        foreach (var (member, (line, seat, _)) in said)
        {
            if (seat is not { For: { } whose } || seat == Before(member))
                continue;
            if (after.GetValueOrDefault(whose) is not { Counts: true } holder || holder.By != seat.By)
                findings.Problem(line, "alternate_for",
                    "An alternate stands in for someone with the same appointer. That person has no such seat.");
        }
    }

    /// <summary>Asked only where the file makes someone chair: two who chair together already are left alone.</summary>
    private void ChooseChair(Dictionary<string, SeatState> after, Func<MemberId, string> nameOf)
    {
        var chairs = Everyone.Where(member => after.GetValueOrDefault(member)?.Role == Role.Chair).ToList();
        if (chairs.Count < 2 || chairs.TrueForAll(member => Before(member)?.Role == Role.Chair))
            return;
        var question = new RosterQuestion($"chair:{view.Group}:{term}:{string.Join(',', chairs)}",
            $"{view.Name} would have {chairs.Count} chairs. Who chairs it? Anyone else is a member.",
            [.. chairs.Select(member => new RosterOption(member, nameOf(new(member)))), new(Together, "They chair it together")]);
        if (findings.Ask(question, LinesOf(chairs)) is not { } chosen || chosen == Together)
            return;
        foreach (var member in chairs.Where(member => member != chosen))
            after[member] = after[member] with { Role = Role.Member };
    }
}
