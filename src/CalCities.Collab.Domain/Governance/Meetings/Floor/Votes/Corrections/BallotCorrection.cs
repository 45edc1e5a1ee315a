namespace CalCities.Collab.Meetings.Floor;

/// <summary>A ballot that was corrected after the close. Member and Name: whose it is, as they sat in the seat then.</summary>
public sealed record BallotCorrection(
    MemberId Seat, MemberId Member, string Name, Choice Was, Choice Choice, string Reason, Byline By, DateTimeOffset At);
