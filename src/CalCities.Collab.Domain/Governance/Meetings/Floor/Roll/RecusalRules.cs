using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Who has an interest in an item names it, and takes no part.</summary>
internal static class RecusalRules
{
    public static Decision<MeetingEvent> Recuse(MeetingContext context, MeetingCommand.Recuse c)
    {
        if (AttendanceRules.NotSeated(context, c.Seat) is { } refusal)
            return refusal;
        if (context.Plan.Find(c.Item) is not { } item)
            return MeetingRefusals.NoSuchItem;
        if (context.Business.IsFinished(c.Item))
            return MeetingRefusals.ItemDone;
        if (context.Roll.IsRecused(c.Seat, c.Item))
            return Decision<MeetingEvent>.Accept();
        if (Cleaned.Reason(c.Interest) is not { } interest)
            return MeetingRefusals.BadReason;
        var isUp = context.Session.Item == c.Item
            || (context.Business.IsOnCalendar && context.Plan.OnCalendar(context.Session).Contains(item));
        return new MeetingEvent.Recused(c.Seat, c.Item, interest, IsLate: isUp && !context.Business.AsksRecusals);
    }

    /// <summary>It was a mistake, or the interest proved none. Ballots that the recusal has marked count as they were cast.</summary>
    public static Decision<MeetingEvent> TakeBackRecusal(MeetingContext context, MeetingCommand.TakeBackRecusal c)
    {
        if (context.LacksForPerson(MeetingRights.Attend, c.Member) is { } refusal)
            return refusal;
        if (context.Roll.RecusalOf(c.Member, c.Item) is not { } recusal)
            return Decision<MeetingEvent>.Accept();
        if (context.Session.Stands(recusal, c.Item))
            return MeetingRefusals.RecusalStands;
        return new MeetingEvent.RecusalTakenBack(c.Member, c.Item);
    }

    /// <summary>A recusal holds from when it is recorded until its item is finished, even while its member is out of the room.</summary>
    public static ImmutableArray<ItemRecusals> InForce(Meeting meeting)
    {
        if (meeting is not Meeting.Sitting(var plan, var session) || session.Roll.Recusals.IsEmpty)
            return [];
        return
        [
            .. from item in plan.Items
               where !session.Business.IsFinished(item.Item)
               let members = RecusedFrom(session, item.Item)
               where !members.IsEmpty
               select new ItemRecusals(plan.Group, item.Item, item.Text.Title, item.Text.Bill, ThreadsOf(plan, item), members),
        ];
    }

    /// <summary>One motion on several items is one matter, so a recusal from any of them holds for the one that is up.</summary>
    private static ImmutableArray<MemberId> RecusedFrom(Session session, int item)
    {
        var members = session.Roll.Recusals.Where(theirs => theirs.Value.ContainsKey(item)).Select(theirs => new MemberId(theirs.Key));
        if (session.Item != item)
            return [.. members];
        var alsoOut = session.Roll.Recusals.Keys.Select(key => new MemberId(key))
            .Where(member => session.Roll.SeatOf(member) is { } seat && session.IsOut(seat));
        return [.. members.Union(alsoOut)];
    }

    private static ImmutableArray<ThreadId> ThreadsOf(MeetingPlan plan, AgendaItem item)
    {
        ImmutableArray<ThreadId> ofMotions = [.. item.Text.Motions().Select(motion => motion.Thread)];
        return plan.DiscussionOf(item.Item) is { } recorded ? ofMotions.Add(recorded) : ofMotions;
    }
}
