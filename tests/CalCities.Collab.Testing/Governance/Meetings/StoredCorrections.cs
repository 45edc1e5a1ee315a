using CalCities.Collab.Meetings.Floor;

namespace CalCities.Collab.Meetings;

/// <summary>Stored meetings can hold a clerk's correction of one ballot, which no command records any more.</summary>
public static class StoredCorrections
{
    public static readonly Byline Clerk = new("Committee Clerk", null, null, Duty.Clerk);

    /// <summary>A ballot of vote 1 was entered as Yes, and is No.</summary>
    /// <param name="right">The vote as it would have ended with that ballot.</param>
    public static MeetingEvent ToNo(MemberId seat, VoteDone right) =>
        new MeetingEvent.BallotCorrected(1, seat, Choice.Yes, Choice.No, "Misheard", right.Why!, right.Apart, Clerk);

    /// <summary>What came before a correction that changed the result of vote 1, once other business had begun.</summary>
    public static IEnumerable<MeetingEvent> Voiding(int lastVote, params int[] items) =>
    [
        .. Enumerable.Range(1, lastVote).Reverse().Select(vote => new MeetingEvent.VoteVoided(vote, "Miscounted", Clerk) { IsLate = true }),
        new MeetingEvent.BusinessReopened(1, [.. items]),
    ];
}
