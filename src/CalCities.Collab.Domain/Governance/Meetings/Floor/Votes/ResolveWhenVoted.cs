using CalCities.Collab.Positions;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>What a body decides on a measure becomes its word on the measure's position: a committee's recommendation, the Board's decision, or that nothing is recommended. What was decided on paper counts from then, however late it is entered.</summary>
public sealed class ResolveWhenVoted : IPolicy<MeetingEvent, PositionCommand>
{
    public static string Name => "resolve-position-when-voted";

    public static ImmutableArray<PolicyCommand<PositionCommand>> When(Recorded<MeetingEvent> recorded) =>
        recorded.Event is not MeetingEvent.Resolved e ? []
        :
        [
            .. from decided in e.On
               let motion = new BodyMotion(e.Group, e.GroupName, e.Power, new(recorded.Stream.Key), e.Motion, decided.Item, e.Vote)
               let resolve = new PositionCommand.Resolve(motion, decided.Words, decided.Standing, decided.TakenOnPaper ?? recorded.Time)
               select new PolicyCommand<PositionCommand>(
                   PositionId.Of(decided.Bill).Stream, resolve with { IsRedated = decided.IsRedated, IsFromPaper = decided.IsFromPaper }),
        ];
}
