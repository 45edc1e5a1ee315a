using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Threads;

/// <summary>A member who is recused from an item takes no part in its discussions, by any way in, until the item is finished.</summary>
internal static class RecusedWriters
{
    /// <summary>She can still take back what she said before.</summary>
    public static Refusal? Validate(DiscussionThread state, ThreadCommand command, Actor.Person by, DecisionContext context)
    {
        if (command.TakesBack)
            return null;
        var startedFor = state is DiscussionThread.Unopened
            ? (command as ThreadCommand.Open)?.ForItem
            : ThreadDecider.BookOf(state).About.StartedFor;
        var writer = by.Member;
        var hers = from known in context.Facts
                   from item in (known.Fact as RoomFact)?.Recusals ?? []
                   where item.Members.Contains(writer)
                   select (Meeting: known.Stream, Item: item);
        foreach (var (meeting, item) in hers)
        {
            var isOnItsBill = item.Bill is not null && Subjects(state, command).Contains((item.Group, item.Bill));
            var wasStartedForIt = startedFor?.Meeting.Stream == meeting && startedFor?.Item == item.Item;
            if (isOnItsBill || wasStartedForIt || item.Threads.Contains(new ThreadId(context.To.Key)))
                return ThreadRefusals.Recused(item.Title);
        }

        return null;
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
