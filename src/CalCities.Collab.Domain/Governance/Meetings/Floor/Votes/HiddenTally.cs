using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Record;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>The view of someone who may not see how a vote stands: their own seat's ballot is left, and nobody's silence.</summary>
internal static class HiddenTally
{
    /// <summary>A view without its tally is made once for all who may see no more, not for each of a thousand viewers.</summary>
    private static readonly Memo<MeetingView, MeetingView> Blind = new(), WithTurnout = new(), Sealed = new();

    public static MeetingView Cut(MeetingView whole, MeetingSeat? own, bool keepsRoll)
    {
        var session = whole.Session!;
        var view = own is null && !keepsRoll ? Blind.Get(whole, WithoutTally) : WithTurnout.Get(whole, WithOnlyTurnout);
        if (keepsRoll)
            view = view with { LastStepForChairOrClerk = whole.LastStep };
        if (keepsRoll && session.Vote is { } called)
        {
            // The room saw the hands, and the chair must see the count that closing will announce.
            var kept = Emptied(called) with { Unanswered = called.Unanswered, Hands = called.Hands };
            view = With(view with { AwaitedForChairOrClerk = whole.Awaited }, kept);
        }

        if (own is null)
            return view;
        if (session.Vote is { } open && Teller.OnlyBreaksTies(session, open, own) && whole.IsTied)
            view = view with { IsTiedForChair = true };
        var vote = session.Vote!;
        return vote.HasBallot(own.Holder) ? WithOwn(view, whole, own.Holder) : view;
    }

    /// <summary>The votes that were voided while their tally was hidden.</summary>
    public static IEnumerable<BallotBox> VoidedIn(Session? session) => session is null or { Rules.Tally: TallyPolicy.Live }
        ? []
        : session.Results.Where(WasVoidedWhileOpen).Select(done => done.Vote);

    /// <summary>It was never counted, so it has no result.</summary>
    private static bool WasVoidedWhileOpen(VoteDone done) => done.Why is null;

    /// <summary>
    /// Without the ballots of those votes. Minutes that a body approved as a log of every ballot keep their words, for members only.
    /// </summary>
    public static MeetingView WithoutVoided(MeetingView whole, bool isForPublic = false)
    {
        if (whole.Unannounced.IsEmpty && !VoidedIn(whole.Session).Any())
            return whole;
        return whole.Plan!.Minutes.AreTheLog && !isForPublic ? whole : Sealed.Get(whole, Seal);
    }

    /// <summary>Members still see what they cast themselves in such a vote. It is on no roll.</summary>
    public static MeetingView WithOwnVoided(MeetingView seen, MeetingView whole, MemberId member)
    {
        foreach (var vote in VoidedIn(whole.Session).Select(voided => voided.Vote).Where(seen.Hidden.Contains))
        {
            if (whole.CastBy(member, vote) is { } own)
                seen = seen with { Ballots = BallotsFold.With(seen.Ballots, vote, own.CastBy.Holder, own) };
        }

        return seen;
    }

    /// <summary>An event without what it says of those ballots; null if it says nothing else.</summary>
    public static Recorded<MeetingEvent>? Told(MeetingView whole, Recorded<MeetingEvent> recorded)
    {
        if (IsSealed(whole, recorded.Version))
            return null;
        return whole.Unannounced.Redacted(recorded.Event) is { } redacted ? recorded with { Event = redacted } : recorded;
    }

    /// <summary>The open vote's ballots are not: who sees those is up to the body's rule.</summary>
    private static bool IsSealed(MeetingView whole, long version) =>
        whole.Unannounced.Contains(version) && (whole.Session?.Vote is null || version < whole.Opened);

    private static MeetingView Seal(MeetingView whole) =>
        VoidedIn(whole.Session).Aggregate(whole, Without) with { Record = whole.Record.RemoveAll(line => IsSealed(whole, line.Version)) };

    private static MeetingView WithOnlyTurnout(MeetingView whole) =>
        Blind.Get(whole, WithoutTally) with { Turnout = VoteTurnout.Of(whole.Session!) };

    private static MeetingView WithoutTally(MeetingView whole)
    {
        var view = Without(WithoutVoided(whole), whole.Session!.Vote!);
        view = With(view, view.Session!.Votes with { Histories = ByMember<ChoiceHistory>.None });
        return view with
        {
            State = view.State with { Journal = Journal.Empty },
            Checkpoints = Checkpoints<MeetingView>.None,
            Record = view.Record.RemoveAll(line => whole.Unannounced.Contains(line.Version)),
        };
    }

    private static MeetingView Without(MeetingView view, BallotBox vote) =>
        With(view, Emptied(vote)) with { Hidden = view.Hidden.Add(vote.Vote), Ballots = view.Ballots.Remove(vote.Vote) };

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

    private static MeetingView WithOwn(MeetingView view, MeetingView whole, MemberId seat)
    {
        var (votes, vote) = (view.Session!.Votes, view.Session.Vote!);
        var ballot = whole.BallotOf(vote.Vote, seat)!;
        var shown = With(view, votes with
        {
            Open = vote with { Ballots = vote.Ballots.SetItem(seat.Value, ballot.Choice) },
            Histories = votes.Histories.SetItem(seat.Value, whole.Session!.Votes.HistoryOf(seat)),
        });
        return shown with { Ballots = BallotsFold.With(view.Ballots, vote.Vote, seat, ballot) };
    }

    /// <summary>With one vote changed, open or ended.</summary>
    private static MeetingView With(MeetingView view, BallotBox vote)
    {
        var votes = view.Session!.Votes;
        return With(view, votes.ResultOf(vote.Vote) is { } done ? votes.WithResult(done with { Vote = vote }) : votes with { Open = vote });
    }

    private static MeetingView With(MeetingView view, Votes votes)
    {
        var session = view.Session! with { Votes = votes };
        return view.State is Meeting.Adjourned ended
            ? view with { State = ended with { Session = session } }
            : view with { State = (Meeting.Sitting)view.State with { Session = session } };
    }
}
