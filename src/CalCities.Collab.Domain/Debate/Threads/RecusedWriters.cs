using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Threads;

/// <summary>A member who is recused from an item takes no part in its discussions, by any way in, until the item is finished.</summary>
public static class RecusedWriters
{
    /// <summary>She can still take back what she said before.</summary>
    internal static Refusal? Validate(DiscussionThread state, ThreadCommand command, Actor.Person by, DecisionContext context)
    {
        if (command.TakesBack)
            return null;
        var startedFor = state is DiscussionThread.Unopened
            ? (command as ThreadCommand.Open)?.ForItem
            : ThreadDecider.BookOf(state).About.StartedFor;
        var writer = by.Member;
        var hers = from known in context.Facts
                   from item in (known.Fact as MeetingSessionFact)?.Recusals ?? []
                   where item.Members.Contains(writer)
                   select (Meeting: known.Stream, Item: item);
        foreach (var (meeting, item) in hers)
        {
            if (Covers(meeting, item, new(context.To.Key), Subjects(state, command), startedFor))
                return ThreadRefusals.Recused(item.Title);
        }

        return null;
    }

    /// <summary>What this member would be told if she posted now, as far as one meeting is concerned; null if she may.</summary>
    public static Refusal? ValidateWriter(MemberId writer, ThreadId id, ThreadFact thread, StreamId meeting, MeetingSessionFact room)
    {
        var hers = room.Recusals.Where(item => item.Members.Contains(writer));
        var covering = hers.FirstOrDefault(item => Covers(meeting, item, id, [(thread.Group, thread.Bill)], thread.StartedFor));
        return covering is null ? null : ThreadRefusals.Recused(covering.Title);
    }

    private static bool Covers(
        StreamId meeting, ItemRecusals item, ThreadId thread, (GroupId Group, BillId? Bill)[] subjects, AgendaPlace? startedFor)
    {
        var isOnItsBill = item.Bill is not null && subjects.Contains((item.Group, item.Bill));
        var wasStartedForIt = startedFor?.Meeting.Stream == meeting && startedFor?.Item == item.Item;
        return isOnItsBill || wasStartedForIt || item.Threads.Contains(thread);
    }

    /// <summary>The thread's group and bill before the command and after it, so that she can't move her words to the item.</summary>
    private static (GroupId Group, BillId? Bill)[] Subjects(DiscussionThread state, ThreadCommand command)
    {
        if (command is ThreadCommand.Open open)
            return [(open.Group, open.Bill)];
        var about = ThreadDecider.BookOf(state).About;
        return command switch
        {
            ThreadCommand.SetBill c => [(about.Group, about.Bill), (about.Group, c.Bill)],
            ThreadCommand.Move c => [(about.Group, about.Bill), (c.Group, about.Bill)],
            _ => [(about.Group, about.Bill)],
        };
    }
}
