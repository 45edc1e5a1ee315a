namespace CalCities.Collab.Meetings;

public closed partial record MeetingCommand
{
    /// <summary>A second person agrees, by their own press, to void the vote as proposed. That voids it.</summary>
    [Kind("meetings.agree-to-void")]
    public sealed record AgreeToVoid(int Vote) : MeetingCommand;
}
