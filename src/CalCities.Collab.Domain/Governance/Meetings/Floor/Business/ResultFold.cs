using System.Diagnostics;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>What the result of a vote does to the business, and how voiding it takes that back.</summary>
internal static class ResultFold
{
    public static Business Closed(Session before, MeetingEvent.VoteClosed e)
    {
        var business = before.Business with { BeforeVote = new(before.Business.Up, before.Business.Leeway) };
        if (!e.Why.IsDecided)
            return business;
        if (Decisions.Decides(before, VoteDone.Of(before, e)))
            business = business with { Finished = business.Finished.Union(before.Top!.AlsoOn) };
        if (before.Top!.Kind == MotionKind.Appeal)
            business = business with { Leeway = business.Leeway with { MayAppeal = false } };
        return e.Why.Outcome == VoteOutcome.Adopted ? Adopted(business.WithoutTop(), before, e) : business.WithoutTop();
    }

    /// <summary>The last vote that was closed is void.</summary>
    public static Business Voided(Session before)
    {
        var done = before.Results[^1];
        var business = AsWhenPut(before.Business, done);
        if (done.PutsOff is { } back)
            business = business with { Finished = business.Finished.Remove(back) };
        if (done is { Motion.Kind: MotionKind.Appeal, IsAdopted: true })
            business = Reversed(business);
        var standsAgain = Decisions.ReopenedBy(before, done);
        business = business with { Finished = business.Finished.Except(done.Motion.AlsoOn).Union(standsAgain?.Motion.AlsoOn ?? []) };
        if (standsAgain is { IsAdopted: true })
            return business with { Finished = business.Finished.Union(standsAgain.Settles) };
        return business with { Finished = business.Finished.Except(done.Motion.Covers) };
    }

    /// <summary>Rest: the business without the motion that was adopted.</summary>
    private static Business Adopted(Business rest, Session before, MeetingEvent.VoteClosed e)
    {
        var motion = before.Top!;
        return motion.Kind switch
        {
            _ when Parliamentarian.Disposes(before, motion.Kind) =>
                rest with { Motions = [], Finished = rest.Finished.Union(VoteDone.Of(before, e).Settles) },
            MotionKind.Substitute => rest with { Motions = [rest.Motions[0].Reworded(motion.Words)] },
            MotionKind.Amend => rest.WithTop(below => below.Reworded(motion.Words)),
            MotionKind.CallTheQuestion => rest.WithTop(below => below with { IsDebateClosed = true }),
            _ when motion.EndsItem => rest.Cleared() with { BeforeVote = rest.BeforeVote },
            MotionKind.Adjourn => rest.Cleared(),
            MotionKind.CloseNominations => rest with { Leeway = rest.Leeway with { TakesNominations = false } },
            MotionKind.SuspendRules => rest with { Leeway = rest.Leeway with { AreRulesSuspended = true } },
            MotionKind.OffAgenda or MotionKind.Emergency => rest.WithItem(item => item with { IsFound = true }),
            MotionKind.Appeal => Reversed(rest.Ruling?.PutInOrder is { } allowed ? rest.Spent(allowed) : rest),
            MotionKind.Reconsider => Reconsidered(rest, before, e),
            MotionKind.Recess or MotionKind.FixTimeToAdjourn or MotionKind.LimitDebate => rest,
            _ => throw new UnreachableException($"Nothing follows from {motion.Kind}."),
        };
    }

    /// <summary>The motions are pending as they were before the vote. In older logs of a body under Rosenberg's Rules, none is.</summary>
    private static Business Reconsidered(Business rest, Session before, MeetingEvent.VoteClosed e)
    {
        if (Decisions.Last(before) is not { Motion: var decided, Motions: var pending })
            return rest;
        var again = decided.Reworded(decided.Words).Reopened() with { Covers = decided.Covers.RemoveRange(e.Pulled ?? []) };
        var returns = e.ReturnsMotion || before.Rules.Order == RulesOfOrder.RobertSmallBoard;
        return rest with
        {
            Motions = returns ? [.. pending[..^1].Select(below => below.Reopened()), again] : [],
            Finished = rest.Finished.Except(again.Covers).Except(again.AlsoOn),
        };
    }

    private static Business Reversed(Business business) =>
        business.Ruling is { } ruling ? business with { Ruling = ruling with { IsWellTaken = !ruling.IsWellTaken } } : business;

    private static Business AsWhenPut(Business business, VoteDone done)
    {
        if (business.BeforeVote is { } put)
            return business with { Up = put.Up, Leeway = put.Leeway, Motions = done.Motions, BeforeVote = null };
        // In older logs a motion could be withdrawn or reworded between a vote and its voiding.
        var up = done.PutsOff is { } item ? business.Earlier[item] : business.Up;
        return business with { Up = up, Motions = [.. done.Motions.Select(motion => motion.Reopened())] };
    }
}
