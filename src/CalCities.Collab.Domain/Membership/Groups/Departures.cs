namespace CalCities.Collab.Groups;

/// <summary>What someone held in a group when they left office. Null for no seat.</summary>
public sealed record FormerSeats(Held? Seat, Held? NextSeat, bool WasSecretary)
{
    /// <summary>The others who were chairs then, in this term or the next. They don't count as successors.</summary>
    public ImmutableArray<MemberId> OtherChairs { get; init; } = [];

    /// <summary>What they would hold now that the next term has begun.</summary>
    internal FormerSeats InNextTerm(bool heldOver)
    {
        if (heldOver)
            return this with { NextSeat = null };
        var additional = Seat is { By: null } ? Seat : null;
        return this with { Seat = NextSeat ?? additional, NextSeat = null };
    }
}

/// <summary>How seats end when their holder leaves, and come back if that was a mistake. A suspended account gains none.</summary>
internal static class Departures
{
    /// <summary>A suspended member keeps a seat, and can be relieved of an office in it, so that a successor can take that.</summary>
    public static Refusal? ValidateGaining(MemberId member, Held? before, Role role, DecisionContext context)
    {
        var keepsOrStepsDown = before is not null && (before.Role == role || (before.Counts && role == Role.Member));
        return keepsOrStepsDown || context.GetFact<SuspendedFact>(member.Stream) is null ? null : GroupRefusals.AccountSuspended;
    }

    /// <summary>Null unless the account is suspended.</summary>
    /// <param name="what">Follows the name: "was not seated for the term 2026–27".</param>
    public static GroupEvent.PassedOver? PassOverIfSuspended(MemberId member, string what, DecisionContext context) =>
        context.GetFact<SuspendedFact>(member.Stream) is { } account
            ? new(member, $"The account of {account.DisplayName} is suspended, so they {what}.")
            : null;

    public static ImmutableArray<GroupEvent> Vacate(Body.Founded group, MemberId member, DecisionContext context)
    {
        var vacated = new GroupEvent.SeatVacated(member);
        var by = group.Seats[member.Value].By;
        if (by?.AsCity() is not { } city)
            return [vacated];
        var others = group.Seats.Remove(member.Value).Values.Where(seat => seat.By == by).ToList();
        if (others.Exists(seat => seat.Counts))
            return [vacated];
        var name = context.GetFact<MemberFact>(member.Stream)?.Profile.City ?? context.GetFact<SuspendedFact>(member.Stream)?.City;
        var hasAlternate = others.Exists(seat => seat.Role is Role.Alternate or Role.SeatedAlternate);
        return [vacated, new GroupEvent.DelegateMissing(city, name ?? city.Value, hasAlternate)];
    }

    public static Decision<GroupEvent> End(Body.Founded group, MemberId member, DecisionContext context)
    {
        var seat = group.Seats.GetValueOrDefault(member.Value);
        var nextSeat = group.Next?.Seats.GetValueOrDefault(member.Value);
        List<GroupEvent> events = [];
        if (seat is not null)
            events.AddRange(Vacate(group, member, context));
        if (nextSeat is not null)
            events.Add(new GroupEvent.NextVacated(member));
        if (events.Count == 0)
            return Decision<GroupEvent>.Accept();
        var otherChairs = ChairsIn(group.Seats).Union(group.Next is { } next ? ChairsIn(next.Seats) : []).Except([member]);
        var held = new FormerSeats(seat, nextSeat, group.Known.Secretary == member) { OtherChairs = [.. otherChairs] };
        events.Add(new GroupEvent.MemberDeparted(member, held));
        return Decision<GroupEvent>.Accept([.. events]);
    }

    /// <summary>Nobody who has been given the seat or office meanwhile loses it. Staff are told instead.</summary>
    public static Decision<GroupEvent> Restore(Body.Founded group, GroupCommand.RestoreSeats c)
    {
        if (group.Departed.GetValueOrDefault(c.Member) is not { } former)
            return Decision<GroupEvent>.Accept();
        List<GroupEvent> events = [];
        if (former.Seat is { } seat && !group.Seats.ContainsKey(c.Member.Value))
            events.AddRange(GiveBack(group, c, seat, isNext: false));
        var isSeated = events.Exists(happened => happened is not GroupEvent.PassedOver);
        if (former.WasSecretary && isSeated && group.Known.Secretary is null)
            events.Add(new GroupEvent.SecretaryNamed(c.Member, null));
        else if (former.WasSecretary && isSeated)
            events.Add(NotBack(c, "the office of secretary"));
        if (former.NextSeat is { } nextSeat && group.Next?.Seats.ContainsKey(c.Member.Value) == false)
            events.AddRange(GiveBack(group, c, nextSeat, isNext: true));
        return Decision<GroupEvent>.Accept([.. events]);
    }

    private static ImmutableArray<GroupEvent> GiveBack(Body.Founded group, GroupCommand.RestoreSeats c, Held seat, bool isNext)
    {
        var roster = isNext ? group.Next!.Seats : group.Seats;
        if (!IsFree(group, roster, seat))
            return [NotBack(c, isNext ? "their seat for the next term" : "their seat")];
        var hasSuccessor = seat.Role == Role.Chair && ChairsIn(roster).Except(group.Departed[c.Member].OtherChairs).Any();
        var role = hasSuccessor ? Role.Member : seat.Role;
        GroupEvent seated = seat.By switch
        {
            null => new GroupEvent.SeatFilled(c.Member, role),
            { } by when isNext => new GroupEvent.NextAppointed(c.Member, role, by, seat.AlternateFor),
            { } by => new GroupEvent.Appointed(c.Member, role, by, seat.AlternateFor),
        };
        return hasSuccessor ? [seated, NotBack(c, "the office of chair")] : [seated];
    }

    private static bool IsFree(Body.Founded group, ImmutableSortedDictionary<string, Held> roster, Held seat)
    {
        if (seat.By is not { } by)
            return true;
        var allotted = GroupDecider.AllottedTo(by, group.Known.Kind, group.Allotments) ?? 0;
        var holders = roster.Where(other => other.Value.Counts && other.Value.By == by).Select(other => new MemberId(other.Key)).ToList();
        if (seat.Counts)
            return holders.Count < allotted && GroupDecider.VacanciesIn(group.Allotments, roster) > 0;

        // A city names its delegation whole, so a new delegate has new alternates.
        var hasNewDelegation = by.IsCity && holders.Exists(holder => holder != seat.AlternateFor);
        return allotted > 0 && !hasNewDelegation;
    }

    private static IEnumerable<MemberId> ChairsIn(ImmutableSortedDictionary<string, Held> roster) =>
        roster.Where(seat => seat.Value.Role == Role.Chair).Select(seat => new MemberId(seat.Key));

    private static GroupEvent.PassedOver NotBack(GroupCommand.RestoreSeats c, string what) =>
        new(c.Member, $"{c.DisplayName} had not left office, but didn’t get back {what}, since the roster has changed.");
}
