namespace CalCities.Collab.Inbox;

/// <summary>What a member can choose to hear of by mail, and how.</summary>
[GenerateSerializer, Alias("inbox.kind")]
public enum InboxKind
{
    Meetings = 0,
    Results = 1,
    Mentions = 2,
    Replies = 3,
    Threads = 4,
    Bills = 5,
    Seats = 6,
    Outcomes = 7,
    Alerts = 8,
    Applications = 9,
    /// <summary>Work for staff and chairs: a report to confirm, a position to check.</summary>
    Reviews = 10,
    Letters = 11,
    Searches = 12,
    HearingResults = 13,
}
