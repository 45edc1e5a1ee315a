using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>The roll is opened with the group's seats, and follows them while the meeting sits.</summary>
internal static class RollRules
{
    public static Decision<MeetingEvent> OpenRoll(MeetingContext context, MeetingCommand.OpenRoll c)
    {
        if (context.Meeting.HasBegun)
            return MeetingRefusals.BegunAlready;
        if (context.LacksInGroup(MeetingRights.KeepRoll) is { } refusal)
            return refusal;
        if (c.Group != context.Plan.Group)
            return MeetingRefusals.OfAnotherGroup;
        if (context.Decision.GetFact<GroupFact>(c.Group.Stream) is not { HasEnded: false } group)
            return MeetingRefusals.NoSuchGroup;
        var (seats, alternates, vacancies) = GroupSeats.Of(group);
        return new MeetingEvent.RollOpened(seats, alternates, vacancies, group.Rules, group.Power, context.Byline)
        {
            Group = c.Group,
            MinutesForm = MinutesForms.OfNewRoll,
            League = LetterheadFact.In(context.Decision)?.League,
            BallotMeasuresNeed = group.Power == GroupPower.Decides ? group.Rules.ForBallotMeasures() : null,
        };
    }

    public static Decision<MeetingEvent> CloseRoll(MeetingContext context)
    {
        if (context.Lacks(MeetingRights.KeepRoll) is { } refusal)
            return refusal;
        if (context.Meeting is Meeting.Sitting { HasDoneBusiness: true })
            return MeetingRefusals.BusinessDone;
        return new MeetingEvent.RollClosed(context.Plan.Group, context.Byline);
    }

    public static Decision<MeetingEvent> ReviseRoll(Meeting meeting, DecisionContext context)
    {
        if (meeting is not Meeting.Sitting(var plan, { Roll: var roll }) || context.GetFact<GroupFact>(plan.Group.Stream) is not { } body)
            return Decision<MeetingEvent>.Accept();
        var now = GroupSeats.Of(body);
        var vacated = roll.Seats.Values.Select(seat => seat.Holder).Except(now.Seats.Select(seat => seat.Holder)).ToImmutableArray();
        var changed = now.Seats.RemoveAll(seat => seat.ReadsAs(roll.Find(seat.Holder)?.Seat));
        if (vacated.IsEmpty && changed.IsEmpty && now.Vacancies == roll.Vacancies && now.Alternates.SequenceEqual(roll.Alternates))
            return Decision<MeetingEvent>.Accept();
        var emptied = from seat in now.Seats
                      where roll.Find(seat.Holder) is { IsOccupied: true, Occupant: { } sits } && !now.Names(sits, seat)
                      select seat.Holder;
        ImmutableArray<RenamedSeat> renamed =
        [
            .. from before in vacated.Select(holder => roll.Find(holder)!)
               where before is { IsOccupied: true, Seat.By.IsCity: true }
               from seat in changed
               where seat.By == before.Seat.By && roll.Find(seat.Holder) is null && now.Names(before.Occupant!.Value, seat)
               select new RenamedSeat(before.Holder, seat.Holder),
        ];
        return new MeetingEvent.RollRevised(vacated, changed, [.. emptied], now.Alternates, now.Vacancies)
        {
            Renamed = renamed.IsEmpty ? null : renamed,
        };
    }
}
