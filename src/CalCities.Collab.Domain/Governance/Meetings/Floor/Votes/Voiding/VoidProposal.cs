namespace CalCities.Collab.Meetings.Floor;

/// <summary>A request to void a vote, which waits for someone other than this member.</summary>
public sealed record VoidProposal(int Vote, string Reason, MemberId? Member, Byline By)
{
    /// <summary>Null if there is none, or if the vote was closed or other business began after it.</summary>
    public static VoidProposal? WaitingIn(Session session)
    {
        if (session.Votes.VoidProposal is not { } proposal || proposal.Vote != session.Votes.LastVote)
            return null;
        var canStillBeVoided = session.Vote is not null || (session.Business.BeforeVote is not null && session.Results[^1].Voided is null);
        return canStillBeVoided ? proposal : null;
    }
}
