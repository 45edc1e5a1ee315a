namespace CalCities.Collab.Groups;

/// <summary>The roster that the next term begins with, and when that is.</summary>
public sealed record NextTerm(string Name, DateTimeOffset Begins, ImmutableSortedDictionary<string, Held> Seats)
{
    /// <summary>Staff have said that nobody is missing from it.</summary>
    public bool IsComplete { get; init; }

    /// <summary>Its day has come, and the present members hold over until it is complete.</summary>
    public bool IsOverdue { get; init; }

    /// <summary>A plan that is moved keeps its roster.</summary>
    internal static NextTerm Planned(NextTerm? before, GroupEvent.TermPlanned plan) => before is null
        ? new(plan.Name, plan.Begins, ImmutableSortedDictionary.Create<string, Held>(StringComparer.Ordinal))
        : before with { Name = plan.Name, Begins = plan.Begins, IsOverdue = false };
}

/// <summary>How one term follows another. Nobody loses a seat to a roster that may be unfinished.</summary>
internal static class Terms
{
    public static Decision<GroupEvent> Plan(Body.Founded group, GroupCommand.PlanTerm c, DecisionContext context)
    {
        if (c.Name is not { Length: > 0 and <= GroupDecider.MaxTermLength } || c.Begins <= context.Time)
            return GroupRefusals.BadTerm;
        if (group.Next is { } next && next.Name == c.Name && next.Begins == c.Begins)
            return Decision<GroupEvent>.Accept();
        return new GroupEvent.TermPlanned(c.Name, c.Begins);
    }

    public static Decision<GroupEvent> Begin(Body.Founded group, GroupCommand.BeginTerm c, DecisionContext context)
    {
        if (group.Next is not { IsOverdue: false } next || next.Name != c.Name)
            return Decision<GroupEvent>.Accept();

        // The plan's own time tells whether it was moved: the clock here may be behind the one that found the deadline due.
        var wasMoved = c.Begins is { } planned ? next.Begins != planned : next.Begins > context.Time;
        if (wasMoved)
            return Decision<GroupEvent>.Accept();
        if (next.IsComplete || IsEmpty(next))
            return Decision<GroupEvent>.Accept(TakeOver(group, next, context));
        return Decision<GroupEvent>.Accept([new GroupEvent.TermOverdue(next.Name), .. FillVacancies(group, next, context)]);
    }

    public static Decision<GroupEvent> MarkComplete(Body.Founded group, bool isComplete, DecisionContext context)
    {
        if (group.Next is not { } next)
            return GroupRefusals.NoTermPlanned;
        if (next.IsComplete == isComplete)
            return Decision<GroupEvent>.Accept();
        var marked = new GroupEvent.NextRosterMarked(isComplete);
        return next.IsOverdue ? Decision<GroupEvent>.Accept([marked, .. TakeOver(group, next, context)]) : marked;
    }

    private static bool IsEmpty(NextTerm next) => !next.Seats.Values.Any(seat => seat.Counts);

    /// <summary>Whoever is suspended on that day comes off the roster, and the group's chair and staff are told.</summary>
    private static ImmutableArray<GroupEvent> TakeOver(Body.Founded group, NextTerm next, DecisionContext context)
    {
        var passedOver = next.Seats.Keys
            .Select(member => Departures.PassOverIfSuspended(new(member), $"were taken off the roster for {next.Name}", context))
            .OfType<GroupEvent.PassedOver>().ToList();
        var roster = next with { Seats = next.Seats.RemoveRange(passedOver.Select(one => one.Member.Value)) };
        return [.. passedOver, .. ReplaceMembers(group, roster)];
    }

    /// <summary>Appointments end and the roster takes their place. If it is empty, the members go on, so that no committee is.</summary>
    private static ImmutableArray<GroupEvent> ReplaceMembers(Body.Founded group, NextTerm next)
    {
        if (IsEmpty(next))
            return [new GroupEvent.TermBegun(next.Name, HeldOver: true)];
        var leaving = group.Seats.Where(seat => seat.Value.By is not null && !next.Seats.ContainsKey(seat.Key));
        var changed = next.Seats.Where(seat => group.Seats.GetValueOrDefault(seat.Key) != seat.Value);
        return
        [
            new GroupEvent.TermBegun(next.Name, HeldOver: false),
            .. leaving.Select(seat => new GroupEvent.SeatVacated(new(seat.Key))),
            .. changed.Select(Appointment),
        ];
    }

    /// <summary>Seats the new members whose appointers have a seat free. Officers and alternates wait for the whole roster.</summary>
    private static IEnumerable<GroupEvent> FillVacancies(Body.Founded group, NextTerm next, DecisionContext context)
    {
        var seats = group.Seats;
        foreach (var seat in next.Seats.Where(one => one.Value.Role == Role.Member && !group.Seats.ContainsKey(one.Key)))
        {
            if (context.GetFact<SuspendedFact>(new MemberId(seat.Key).Stream) is not null)
                continue;
            var allotted = GroupDecider.AllottedTo(seat.Value.By!.Value, group.Known.Kind, group.Allotments) ?? 0;
            var isFull = seats.Values.Count(held => held.Counts && held.By == seat.Value.By) >= allotted;
            if (isFull || GroupDecider.VacanciesIn(group.Allotments, seats) == 0)
                continue;
            seats = seats.Add(seat.Key, seat.Value);
            yield return Appointment(seat);
        }
    }

    private static GroupEvent Appointment(KeyValuePair<string, Held> seat) =>
        new GroupEvent.Appointed(new(seat.Key), seat.Value.Role, seat.Value.By!.Value, seat.Value.AlternateFor);
}
