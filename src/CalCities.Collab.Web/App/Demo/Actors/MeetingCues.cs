using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Demo;

/// <summary>The live meeting goes from one roll call to the next. A vote opens only while somebody has its page open.</summary>
internal static class MeetingCues
{
    /// <summary>Seconds between the last actor's ballot and the result, in which a visitor can check in and vote.</summary>
    private const int LastCall = 30;

    /// <summary>Null while the actors wait for a visitor.</summary>
    public static DemoCue? Next(MeetingView view, DemoMoment moment)
    {
        if (view.State is not Meeting.Sitting(var plan, { Phase: Phase.InSession, Roll.Presiding: { } chair } session))
            return null;
        if (!plan.InTime)
            return End(view);
        if (session.Vote is { } vote)
        {
            var waiting = Waiting(session, vote);
            if (waiting.Any(moment.IsFree))
                return Ballots(vote, [.. waiting.Where(moment.IsFree)]);
            if (waiting.Any(moment.IsVisitor))
                return null;
        }
        else if (session.Top is not null && !moment.IsOpen($"/meetings/{view.Meeting}"))
        {
            return null;
        }

        return moment.IsVisitor(chair) ? null : OfChair(plan, session, chair, moment);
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

    private static DemoCue Ballots(BallotBox vote, List<MemberId> actors)
    {
        var ballots = actors.Take(2).Select((seat, place) =>
            (seat, (ICommand)new MeetingCommand.Cast(vote.Vote, seat, ChoiceOf(actors.Count - place + vote.Vote), vote.Wording)));
        return new([.. ballots], Rest: actors.Count <= 2 ? LastCall : 0);

        static Choice ChoiceOf(int turn) => turn % 6 == 0 ? Choice.No : turn % 17 == 0 ? Choice.Abstain : Choice.Yes;
    }

    private static DemoCue? OfChair(MeetingPlan plan, Session session, MemberId chair, DemoMoment moment)
    {
        if (session.Vote is { } vote)
        {
            return Waiting(session, vote) is { IsEmpty: false } gone
                ? DemoCue.Of(chair, new MeetingCommand.MarkAllSilent(vote.Vote, gone), rest: 1)
                : DemoCue.Of(chair, new MeetingCommand.CloseVote(vote.Vote), rest: 8);
        }

        if (session.Top is { } motion)
        {
            return DemoCue.Of(chair, new MeetingCommand.OpenVote(motion.Motion, VoteMethod.RollCall), rest: 1) with
            {
                News = $"{plan.GroupName} is voting: {plan.Find(session.Item ?? 0)?.Text.Title}",
            };
        }

        var called = plan.Items.FirstOrDefault(item => !session.Business.IsFinished(item.Item) && item.Item != session.Item);
        if (called is not { Text.Recommends: { } words })
            return DemoCue.Of(chair, new MeetingCommand.Adjourn(), rest: 60) with { News = $"{plan.GroupName} has adjourned" };
        var members = session.Taking.Select(seat => seat.Holder).Where(seat => seat != chair && moment.IsFree(seat)).Skip(called.Item * 2);
        return members.ToList() is not [var mover, var second, ..] ? null : new(
        [
            (chair, new MeetingCommand.CallItem(called.Item)),
            (chair, new MeetingCommand.OpenStage(Stage.PublicComment)),
            (chair, new MeetingCommand.MakeMotion(mover, MotionKind.Main, words) { SecondedBy = second }),
        ], Rest: 4)
        {
            News = $"{plan.GroupName} is about to vote: {called.Text.Title}",
        };
    }

    private static ImmutableArray<MemberId> Waiting(Session session, BallotBox vote) =>
        [.. session.Taking.Select(seat => seat.Holder).Where(seat => !vote.HasAnswered(seat))];
}
