using CalCities.Collab.Live.Presses;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>
/// The commands that a browser queues for a meeting: a member's ballot or objection, and the entries of whoever calls the roll.
/// Each names its vote, so however late it is, it can't count in another.
/// </summary>
internal sealed class MeetingPresses(ICommandDispatcher dispatcher) : PressTarget<MeetingCommand, MeetingEvent>(dispatcher)
{
    protected override IAggregateId<MeetingCommand, MeetingEvent> IdOf(StreamId stream) => MeetingId.Of(stream);

    protected override MeetingCommand? Accept(MeetingCommand command, PressKnowledge knew) => command switch
    {
        MeetingCommand.Cast ballot => ballot with { KnownAtPress = knew, IsOwn = true },
        MeetingCommand.Object objection => objection with { IsOwn = true },
        MeetingCommand.EnterBallot entry => entry with { KnownAtPress = knew },
        MeetingCommand.TakeOutBallot or MeetingCommand.CallAgain or MeetingCommand.MarkSilent or MeetingCommand.TakeBackSilence => command,
        _ => null,
    };
}
