using System.Collections.Immutable;
using CalCities.Collab.Members;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>
/// A closed vote counted again with one ballot corrected, by the same teller and on the roll as it was at the close. Voids: if the result
/// changes, that vote and then the later ones that rest on it. Items: what those votes were about.
/// </summary>
public sealed record Recount(Derivation Why, ImmutableArray<ItemOutcome> Apart, ImmutableArray<int> Voids, ImmutableArray<int> Items)
{
    /// <summary>Only for a seat that is <see cref="VoteDone.Correctable"/>.</summary>
    public static Recount Of(Session session, VoteDone done, MemberId seat, Choice choice)
    {
        var (then, vote) = (done.AtClose(session), done.Vote with { Ballots = done.Vote.Ballots.SetItem(seat.Value, choice) });
        var why = Teller.WhyOf(then, vote);
        var recount = new Recount(why, why.Outcome == VoteOutcome.Adopted ? Teller.Apart(then, vote) : [], Voids: [], Items: []);
        var isTheSame = why.Outcome == done.Why!.Outcome && !LeavesATieToBreak(then, done.Vote, vote)
            && recount.Apart.All(apart => apart.Why.Outcome == done.OutcomeOn(apart.Item));
        return isTheSame || done.Voided is not null ? recount : recount.Voiding(session, done);
    }

    /// <summary>The later votes that rest on this one.</summary>
    internal static IEnumerable<int> Resting(Session session, VoteDone done) =>
        new Recount(done.Why!, done.Apart, [], []).Voiding(session, done).Voids.Skip(1);

    /// <summary>A motion about when the body meets. No decision rests on one, and none of them rests on a decision.</summary>
    internal static bool IsAboutTime(VoteDone done) =>
        done.Motion.Kind is MotionKind.Recess or MotionKind.Adjourn or MotionKind.FixTimeToAdjourn;

    /// <summary>The chair votes only in a tie, and was not asked because the wrong ballot hid it.</summary>
    private static bool LeavesATieToBreak(Session then, BallotBox before, BallotBox after) => then.Taking.Any(seat =>
        Teller.HasNoTie(then, before, seat) && !Teller.HasNoTie(then, after, seat) && !after.HasBallot(seat.Holder));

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

    private Recount Voiding(Session session, VoteDone done)
    {
        List<VoteDone> voided = [done];
        if (IsAboutTime(done))
            return this with { Voids = [done.Vote.Vote] };
        var items = ItemsOf(session, done).ToHashSet();
        foreach (var later in Decisions.Since(session, done).Where(later => later.Voided is null && !IsAboutTime(later)))
        {
            var sharesAMotion = later.Motions.Any(motion => done.Motions.Any(pending => pending.Motion == motion.Motion));
            if (!sharesAMotion && !items.Overlaps(ItemsOf(session, later)))
                continue;
            voided.Add(later);
            items.UnionWith(ItemsOf(session, later));
        }

        return this with { Voids = [.. voided.Select(one => one.Vote.Vote)], Items = [.. items.Order()] };
    }
}
