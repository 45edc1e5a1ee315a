using CalCities.Collab.Demo.FirstPage;
using CalCities.Collab.Demo.Scenes;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Demo.Actors;

/// <summary>The live meeting goes from one roll call on a bill to the next. If a visitor presides, actors only move and vote.</summary>
internal static class MeetingCues
{
    /// <summary>A vote stays open this long after a visitor's ballot, so that she can correct it.</summary>
    private const int SecondsToChange = 15;

    /// <summary>A vote stays open this long for newcomers, unless a visitor has voted in it.</summary>
    private static readonly TimeSpan Shortest = TimeSpan.FromSeconds(45);

    /// <summary>After this, the chair no longer waits for a visitor's ballot, except on the story's tour.</summary>
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(90);

    /// <summary>Null while the actors wait.</summary>
    public static DemoCue? Next(MeetingView view, DemoMeeting script, DemoMoment moment)
    {
        // A visitor may have left it in recess.
        if (view.State is not Meeting.Sitting(var plan, { Phase: Phase.InSession, Roll.Presiding: { } chair } session))
            return moment.IsHurried ? End(view) : null;
        if (!plan.InTime)
            return End(view);
        var page = $"/meetings/{view.Meeting}";
        // The latest tour decides, since the page of an earlier one may still be open.
        var isChaired = !moment.IsHurried
            && (moment.Expected is { } tour ? tour == Tour.Chair : moment.Visitors.Contains(new(chair, page)));
        var item = ItemOf(script, plan.Find(session.Item ?? 0));
        if (session.Vote is { } vote)
        {
            bool Acts(MemberId seat) => moment.IsFree(seat) || (seat == chair && !isChaired);
            return Ballots(session, vote, item, Acts, moment.IsHurried ? int.MaxValue : moment.IsOpen(page) ? 4 : 1)
                ?? (isChaired ? null : Close(session, vote, chair, moment));
        }

        if (isChaired)
            return OfMembers(session, item, moment);
        if (session.Top is not { } motion)
            return WouldDistract(session, page, moment) ? null : CallNext(plan, session, script, chair, moment);
        if (!motion.IsTakenUp)
            return OfMembers(session, item, moment);
        if (moment.Expected == Tour.Story && item?.Bill == Story.Bill && !moment.IsOpen(page))
            return null;
        if (!moment.IsHurried && moment.IsOpen(page) && SpeakerCues.Next(session, chair, moment) is { } debate)
            return debate;
        return DemoCue.Of(chair, new MeetingCommand.OpenVote(motion.Motion, VoteMethod.RollCall), rest: 1) with
        {
            News = $"{plan.GroupName} is voting: {item?.Title}",
        };
    }

    /// <summary>Ends a meeting that everybody has left, or whose agenda came too late to be acted on.</summary>
    public static DemoCue? End(MeetingView view)
    {
        if (view is not { IsSitting: true, Session: { Roll.Presiding: { } chair } session })
            return null;
        List<(MemberId, ICommand)> acts = [];
        if (session.Vote is { } vote)
            acts.Add((chair, new MeetingCommand.VoidVote(vote.Vote, "The meeting ran out of time")));
        acts.AddRange(session.Business.Motions.Reverse()
            .Select(motion => (motion.Mover, (ICommand)new MeetingCommand.WithdrawMotion(motion.Motion))));
        return new([.. acts, (chair, new MeetingCommand.Adjourn())], Rest: 0);
    }

    /// <summary>A new vote would call a visitor who is checked in, and has gone on to something else.</summary>
    private static bool WouldDistract(Session session, string page, DemoMoment moment) =>
        !moment.IsHurried && !moment.IsOpen(DemoFront.Path)
        && (moment.Expected == Tour.Story || (!moment.IsOpen(page) && session.Taking.Any(seat => moment.IsVisitor(seat.Holder))));

    private static DemoItem? ItemOf(DemoMeeting script, AgendaItem? item) =>
        script.Items.FirstOrDefault(one => one.Bill == item?.Text.Bill);

    /// <summary>Null once all actors have voted. Others dissent in each vote, and the noes come in among the ayes.</summary>
    private static DemoCue? Ballots(Session session, BallotBox vote, DemoItem? item, Func<MemberId, bool> acts, int atOnce)
    {
        var seats = session.Taking.Select(seat => seat.Holder).Where(acts).Index().ToList();
        var dissent = seats.OrderBy(seat => seat.Item == session.Top?.Mover || seat.Item == session.Top?.Second)
            .ThenBy(seat => ((seat.Index * 17) + (vote.Vote * 11)) % 41).Select(seat => seat.Item).ToList();
        var (noes, abstentions) = (item?.No ?? 0, item?.Abstain ?? 0);
        ImmutableArray<(MemberId, ICommand)> ballots =
        [
            .. from seat in seats.Select(seat => seat.Item).Where(seat => !vote.HasAnswered(seat)).Take(atOnce)
               let place = dissent.IndexOf(seat)
               let choice = place < noes ? Choice.No : place < noes + abstentions ? Choice.Abstain : Choice.Yes
               select (seat, (ICommand)new MeetingCommand.Cast(vote.Vote, seat, choice, vote.Wording)),
        ];
        return ballots.IsEmpty || vote.Method != VoteMethod.RollCall ? null : new(ballots, Rest: 0);
    }

    private static DemoCue? Close(Session session, BallotBox vote, MemberId chair, DemoMoment moment)
    {
        if (vote.Method != VoteMethod.RollCall)
            return DemoCue.Of(chair, new MeetingCommand.VoidVote(vote.Vote, "The chair calls the roll instead"), rest: 1);
        var seats = session.Taking.Select(seat => seat.Holder).ToLookup(vote.HasAnswered);
        var isAwaited = seats[false].Any(seat => moment.IsVisitor(seat) || moment.Expected?.Persona == seat.Value);
        if (moment.Expected == Tour.Story && seats[false].Contains(new(Tour.Story.Persona)))
            return null;
        var staysOpen = isAwaited ? Longest : seats[true].Any(seat => seat != chair && moment.IsVisitor(seat)) ? TimeSpan.Zero : Shortest;
        if (!moment.IsHurried && (moment.Now - vote.Opened < staysOpen || moment.Now < moment.LastBallot.AddSeconds(SecondsToChange)))
            return null;
        return seats[false].Any()
            ? DemoCue.Of(chair, new MeetingCommand.MarkAllSilent(vote.Vote, [.. seats[false]]), rest: 1)
            : DemoCue.Of(chair, new MeetingCommand.CloseVote(vote.Vote), rest: 12);
    }

    /// <summary>Members move what is due once the chair has heard the public, and second what is moved.</summary>
    private static DemoCue? OfMembers(Session session, DemoItem? item, DemoMoment moment)
    {
        if (Movers(session, moment) is not [var mover, var second, ..])
            return null;
        if (session.Top is { } motion)
        {
            var seconder = motion.Mover == second ? mover : second;
            return motion.IsTakenUp ? null : DemoCue.Of(seconder, new MeetingCommand.SecondMotion(motion.Motion, seconder), rest: 1);
        }

        var isDue = session.Business is { Stage: >= Stage.Motion } or { Stage: not Stage.PublicComment, Up.IsCommentHeard: true };
        return isDue && item?.Words is { } words && !WasVotedOn(session, session.Item ?? 0)
            ? DemoCue.Of(mover, new MeetingCommand.MakeMotion(mover, MotionKind.Main, words), rest: 2)
            : null;
    }

    private static DemoCue? CallNext(MeetingPlan plan, Session session, DemoMeeting script, MemberId chair, DemoMoment moment)
    {
        var called = plan.Items.FirstOrDefault(one => !WasVotedOn(session, one.Item) && !session.Business.IsFinished(one.Item)
            && ItemOf(script, one)?.Words is not null && (moment.Wanted ?? one.Text.Bill) == one.Text.Bill);
        if (called is null)
            return DemoCue.Of(chair, new MeetingCommand.Adjourn(), rest: 0) with { News = $"{plan.GroupName} has adjourned" };
        if (Movers(session, moment, called.Item) is not [var mover, var second, ..])
            return null;
        (MemberId, ICommand)[] call = called.Item == session.Item ? [] : [(chair, new MeetingCommand.CallItem(called.Item))];
        return new(
        [
            .. call,
            (chair, new MeetingCommand.OpenStage(Stage.PublicComment)),
            (chair, new MeetingCommand.OpenStage(Stage.Motion)),
            (mover, new MeetingCommand.MakeMotion(mover, MotionKind.Main, ItemOf(script, called)!.Words!)),
            (second, new MeetingCommand.SecondMotion(session.Business.LastMotion + 1, second)),
        ], Rest: 3)
        {
            News = $"{plan.GroupName} is about to vote: {called.Text.Title}",
        };
    }

    private static bool WasVotedOn(Session session, int item) => session.Results.Any(done => done.Stands && done.Motion.IsOn(item));

    private static List<MemberId> Movers(Session session, DemoMoment moment, int? item = null) =>
        [.. session.Taking.Select(seat => seat.Holder).Where(moment.IsFree).Skip((item ?? session.Item ?? 0) * 2)];
}
