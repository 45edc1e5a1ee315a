using CalCities.Collab.Groups;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>A seat as a line says it; without a state it is vacated. TakesVacancy: it votes, and the line names no appointer.</summary>
internal sealed record SaidSeat(int Line, SeatState? State, bool TakesVacancy);

/// <summary>What a file says of one group's seats in one term, by member, held against those that it has. Pure.</summary>
internal sealed class GroupRoster(
    GroupView view, string? term, Dictionary<string, SaidSeat> said, RosterKnown known, RosterFindings findings)
{
    private const string Together = "together";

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
        CheckAllotments(after);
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
        if (waiting.Skip(vacancies).Where(member => Before(member) is not { Counts: true }).ToList() is { Count: > 0 } extra)
            findings.Note($"{view.Name} has no vacant seat left, so this seat is added to its size.", LinesOf(extra));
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
