using CalCities.Collab.Live.Presses;

namespace CalCities.Collab.Threads;

/// <summary>The commands that a discussion's buttons queue in the browser. A press can arrive twice, so none of them toggles.</summary>
internal sealed class ThreadPresses(ICommandDispatcher dispatcher) : PressTarget<ThreadCommand, ThreadEvent>(dispatcher)
{
    protected override IAggregateId<ThreadCommand, ThreadEvent> IdOf(StreamId stream) => new ThreadId(stream.Key);

    protected override ThreadCommand? Accept(ThreadCommand command, PressKnowledge knew) =>
        HasButton(command) ? command with { KnownAtPress = knew } : null;

    private static bool HasButton(ThreadCommand command) => command
        is ThreadCommand.SetStance
        or ThreadCommand.Agree
        or ThreadCommand.TakeBackAgreement
        or ThreadCommand.Sound
        or ThreadCommand.Pick
        or ThreadCommand.MarkAnswer
        or ThreadCommand.UnmarkAnswer
        or ThreadCommand.Withdraw
        or ThreadCommand.Pin
        or ThreadCommand.Unpin
        or ThreadCommand.Unhide;
}
