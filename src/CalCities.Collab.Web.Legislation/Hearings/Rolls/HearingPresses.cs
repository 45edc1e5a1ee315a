using CalCities.Collab.Live.Presses;

namespace CalCities.Collab.Hearings.Rolls;

/// <summary>The commands that a reporter's browser queues for a hearing: a legislator's vote, and the result of the roll.</summary>
internal sealed class HearingPresses(ICommandDispatcher dispatcher) : PressTarget<HearingCommand, HearingEvent>(dispatcher)
{
    protected override IAggregateId<HearingCommand, HearingEvent> IdOf(StreamId stream) => new HearingId(stream.Key);

    protected override HearingCommand? Accept(HearingCommand command, PressKnowledge knew) =>
        command is HearingCommand.MarkVote or HearingCommand.ReportRoll ? command : null;
}
