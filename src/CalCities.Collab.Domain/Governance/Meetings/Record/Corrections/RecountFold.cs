using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Record;

/// <summary>A vote gets its true count. The business that followed its announcement stays as it went.</summary>
internal static class RecountFold
{
    public static Votes After(Session before, MeetingEvent.VoteCorrected e)
    {
        var was = before.Votes.ResultOf(e.Vote)!;
        var isOverturned = was.IsOverturned || !JournalReplay.HaveSameOutcome(was, e.Why, e.Apart);
        var done = was with { Why = e.Why, Apart = e.Apart, IsOverturned = isOverturned };
        var votes = before.Votes.WithResult(done);
        if (done is not { Voided: null, Motion: { Kind: MotionKind.Reconsider, Item: { } item } } || done.IsAdopted == was.IsAdopted)
            return votes;

        // A second decision stands as it was taken, so the first one stays reconsidered.
        var decisions = before.Results.Where(other => other.Motion.IsOn(item) && Decisions.Decides(before, other)).ToList();
        if (decisions is not [.., var last] || last.Vote.Vote > e.Vote)
            return votes;
        return votes.WithResult(last with { IsReconsidered = done.IsAdopted });
    }
}
