namespace CalCities.Collab.Meetings;

public closed partial record MeetingEvent
{
    /// <summary>Someone who has seen the count asks to void the vote. It goes on, or stands, until a second person agrees.</summary>
    [Kind("meetings.void-proposed.v1")]
    public sealed record VoidProposed(int Vote, string Reason, Byline By) : OfFloor;
}
