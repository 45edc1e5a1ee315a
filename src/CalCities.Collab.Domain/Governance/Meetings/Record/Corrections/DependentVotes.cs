using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Finds the later votes that rest on a vote: those on the same motions or items, and those that rest on them in turn.</summary>
internal static class DependentVotes
{
    public static IEnumerable<int> Of(Session session, VoteDone done)
    {
        if (IsAboutTime(done))
            yield break;
        var items = ItemsOf(session, done).ToHashSet();
        foreach (var later in Decisions.Since(session, done).Where(later => later.Voided is null && !IsAboutTime(later)))
        {
            var sharesAMotion = later.Motions.Any(motion => done.Motions.Any(pending => pending.Motion == motion.Motion));
            if (!sharesAMotion && !items.Overlaps(ItemsOf(session, later)))
                continue;
            items.UnionWith(ItemsOf(session, later));
            yield return later.Vote.Vote;
        }
    }

    /// <summary>A motion about when the body meets. No decision rests on one, and none of them rests on a decision.</summary>
    private static bool IsAboutTime(VoteDone done) =>
        done.Motion.Kind is MotionKind.Recess or MotionKind.Adjourn or MotionKind.FixTimeToAdjourn;

    /// <summary>The items of the consent calendar that it was about, or its own item.</summary>
    private static IEnumerable<int> ItemsOf(Session session, VoteDone done)
    {
        if (done.Motions.FirstOrDefault(motion => !motion.Covers.IsEmpty) is { } calendar)
            return calendar.Covers;
        if (done.Motion.Item is not { } item)
            return done is { IsAdopted: true, Motion.Kind: MotionKind.SuspendRules } ? Barred(session, done) : [];
        var reconsidersCalendar = done.BusinessAtClose!.IsOnCalendar && done.BusinessAtClose.IsPending(MotionKind.Reconsider);
        var decided = Before(session, done).LastOrDefault(earlier => !earlier.Motion.Covers.IsEmpty && earlier.Motion.IsOn(item));
        return reconsidersCalendar && decided is not null ? decided.Motion.Covers : [item, .. done.Motions[0].AlsoOn];
    }

    /// <summary>The items that the body had sent on or declined, which it can call again only with the rules suspended.</summary>
    private static IEnumerable<int> Barred(Session session, VoteDone done) =>
        from earlier in Before(session, done)
        where earlier is { PutsOff: not null, Motion.Kind: not MotionKind.Table }
        select earlier.PutsOff!.Value;

    private static IEnumerable<VoteDone> Before(Session session, VoteDone done) =>
        session.Results.Where(earlier => earlier.Vote.Vote < done.Vote.Vote && earlier.Voided is null);
}
