using CalCities.Collab.Kernel;
using CalCities.Collab.Members;

namespace CalCities.Collab.Meetings;

/// <summary>The view of someone who may not see how a vote stands: their own seat's ballot is left, and nobody's silence.</summary>
internal static class HiddenTally
{
    /// <summary>A view without its tally is made once for all who may see no more, not for each of a thousand viewers.</summary>
    private static readonly Memo<MeetingView, MeetingView> Blind = new();

    public static MeetingView Cut(MeetingView whole, MeetingSeat? own, bool keepsRoll)
    {
        var (session, view) = (whole.Session!, Blind.Get(whole, WithoutTally));
        if (keepsRoll)
            view = view with { LastStepForKeeper = whole.LastStep };
        if (keepsRoll && session.Vote is { } called)
        {
            // The room saw the hands, and the chair must see the count that closing will announce.
            var kept = Emptied(called) with { Unanswered = called.Unanswered, Hands = called.Hands };
            view = With(view with { AwaitedForKeeper = whole.Awaited }, kept);
        }

        if (own is null)
            return view;
        if (session.Vote is { } open && Teller.OnlyBreaksTies(session, open, own) && whole.IsTied)
            view = view with { IsTiedForChair = true };
        foreach (var hidden in MeetingSight.HiddenIn(session).Where(hidden => hidden.HasBallot(own.Holder)))
            view = WithOwn(view, hidden.Vote, own.Holder, whole.BallotOf(hidden.Vote, own.Holder)!);
        return view;
    }

    private static MeetingView WithoutTally(MeetingView whole) =>
        MeetingSight.HiddenIn(whole.State).Aggregate(whole, (view, hidden) => With(view, Emptied(hidden)) with
        {
            Hidden = view.Hidden.Add(hidden.Vote),
            Ballots = view.Ballots.Remove(hidden.Vote),
            Record = view.Record.RemoveAll(line => line.Vote == hidden.Vote && line.IsTally),
        });

    private static BallotBox Emptied(BallotBox vote) => vote with
    {
        Ballots = vote.Ballots.Clear(),
        Former = vote.Former.Clear(),
        Own = vote.Own.Clear(),
        Silent = vote.Silent.Clear(),
        Successors = [],
        Entered = [],
        Unanswered = [],
        Hands = null,
    };

    private static MeetingView WithOwn(MeetingView view, int number, MemberId seat, Ballot ballot)
    {
        var vote = view.Session!.Votes.OpenAs(number) ?? view.Session.Votes.ResultOf(number)!.Vote;
        var shown = With(view, vote with { Ballots = vote.Ballots.SetItem(seat.Value, ballot.Choice) });
        return shown with { Ballots = BallotsFold.With(view.Ballots, number, seat, ballot) };
    }

    /// <summary>With one vote changed, open or ended.</summary>
    private static MeetingView With(MeetingView view, BallotBox vote)
    {
        var votes = view.Session!.Votes;
        votes = votes.ResultOf(vote.Vote) is { } done ? votes.WithResult(done with { Vote = vote }) : votes with { Open = vote };
        return view with { State = new Meeting.Sitting(view.Plan!, view.Session with { Votes = votes }) };
    }
}
