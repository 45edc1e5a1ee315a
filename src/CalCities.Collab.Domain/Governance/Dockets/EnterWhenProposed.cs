using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Dockets;

/// <summary>A motion that the chair sends from a thread waits for her group's next agenda, until she takes it off.</summary>
public sealed class EnterWhenProposed : IPolicy<ThreadEvent, DocketCommand>
{
    public static string Name => "enter-docket-when-proposed";

    public static ImmutableArray<PolicyCommand<DocketCommand>> When(Recorded<ThreadEvent> recorded)
    {
        var thread = new ThreadId(recorded.Stream.Key);
        return recorded.Event switch
        {
            ThreadEvent.SentToAgenda e => [new(DocketId.Of(e.Group).Stream, Enter(thread, e))],
            ThreadEvent.TakenOffAgenda e => [new(DocketId.Of(e.Group).Stream, Withdraw(thread, e))],
            _ => [],
        };
    }

    private static DocketCommand.Enter Enter(ThreadId thread, ThreadEvent.SentToAgenda e)
    {
        var motion = new DebatedMotion(thread, e.Proposal, e.Version, e.Title, e.Words);
        return new(motion.Source(), motion.AsItem(e.Bill));
    }

    private static DocketCommand.Withdraw Withdraw(ThreadId thread, ThreadEvent.TakenOffAgenda e) =>
        new(DebatedMotion.SourceOf(thread, e.Proposal), new(ItemKind.Action, e.Title, e.Bill, null, []));
}
