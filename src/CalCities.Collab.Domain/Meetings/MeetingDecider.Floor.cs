using System.Collections.Immutable;
using System.Diagnostics;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>Motions and points of order. What is in order, the body's rules of order say (<see cref="Parliamentarian"/>); what the floor is afterwards, <see cref="Course"/>.</summary>
public sealed partial class MeetingDecider
{
    private static Decision<MeetingEvent> MakeMotion(Meeting.Sitting m, MeetingCommand.MakeMotion c, Actor.Person by)
    {
        var session = m.Session;
        if (TakesPart(m, c.Seat, by, MeetingRights.Move, Voting.Move.Make(c.Kind)) is { } refusal)
            return refusal;
        if (session.Power == GroupPower.Shares && c.Kind is not (MotionKind.Adjourn or MotionKind.Recess or MotionKind.FixTimeToAdjourn))
            return MeetingRefusals.VotesOnNothing;
        if (session.Power == GroupPower.Discusses && c.Words.Position is not null)
            return MeetingRefusals.TakesNoPositions;
        // It would be on the item by which the calendar was called, and those recused from that one would vote on it.
        if (c.Kind == MotionKind.Main && session.Floor.Item is { Kind: ItemKind.Consent } && Covered(m, c.Kind).IsEmpty)
            return MeetingRefusals.CalendarDecided;
        if (c.Kind == MotionKind.Main && session.Floor.Item is { Kind: ItemKind.Consent } && c.Words.Position is not null)
            return MeetingRefusals.CalendarAsItIs;
        if (Parliamentarian.AgainstPosition(session, Voting.Move.Make(c.Kind), c.Words) is { } decided)
            return decided.Refusal;
        var words = Parliamentarian.SaysItself(c.Kind) && PlainText.IsBlank(PlainText.Line(c.Words.Text)) ? c.Words with { Text = Sentence(Parliamentarian.RulesOf(session)[c.Kind].Name) } : c.Words;
        return Cleaned(words) is not { } clean ? MeetingRefusals.BadWords
            : ApprovesOthers(m, c.Kind, clean) ? MeetingRefusals.NotTheseMinutes
            : Seconded(m, new MeetingEvent.Moved(session.LastMotion + 1, session.Item, c.Seat, c.Kind, Approving(session, c.Kind, clean), Parliamentarian.RulesOf(session)[c.Kind].NeedsSecond, Covered(m, c.Kind)), c.SecondedBy, by);
    }

    private static Decision<MeetingEvent> Nominate(Meeting.Sitting m, MeetingCommand.Nominate c, Actor.Person by)
    {
        var name = PlainText.Line(c.Name);
        return TakesPart(m, c.Seat, by, MeetingRights.Move, Voting.Move.Of(Act.Nominate)) is { } refusal ? refusal
            : IsBlank(name, MaxNameLength) ? MeetingRefusals.BadName
            : m.Session.Nominees.Contains(name, StringComparer.OrdinalIgnoreCase) ? Decision<MeetingEvent>.Accept()
            : m.Session.Nominees.Length >= MaxNominees ? MeetingRefusals.TooManyNominees
            : new MeetingEvent.Nominated(c.Seat, name);
    }

    /// <summary>A motion with its second, if one came with it and is needed: both, or neither.</summary>
    private static Decision<MeetingEvent> Seconded(Meeting.Sitting m, MeetingEvent.Moved moved, MemberId? second, Actor.Person by) =>
        second is not { } seat || !moved.NeedsSecond ? moved
        : SecondMotion(m with { Session = Moved(m.Session, moved) }, new MeetingCommand.SecondMotion(moved.Motion, seat), by) is { Refusal: { } refusal } ? refusal
        : Decision<MeetingEvent>.Accept([moved, new MeetingEvent.Seconded(moved.Motion, seat)]);

    private static string Sentence(string name) => char.ToUpperInvariant(name[0]) + name[1..];

    /// <summary>The consent calendar is adopted in one vote, by whichever of its items it was called.</summary>
    private static ImmutableArray<int> Covered(Meeting.Sitting m, MotionKind kind) =>
        kind == MotionKind.Main && m.Session.Floor.Item is { Kind: ItemKind.Consent } ? [.. m.Plan.OnCalendar(m.Session).Select(item => item.Item)] : [];

    private static Decision<MeetingEvent> SecondMotion(Meeting.Sitting m, MeetingCommand.SecondMotion c, Actor.Person by) =>
        m.Session.Top is { } top && top.Motion == c.Motion && top.Second == c.Seat ? Decision<MeetingEvent>.Accept()
        : TakesPart(m, c.Seat, by, MeetingRights.Move, Voting.Move.Of(Act.Second)) is { } refusal ? refusal
        : m.Session.Top?.Motion != c.Motion ? MeetingRefusals.NotLastMotion
        : new MeetingEvent.Seconded(c.Motion, c.Seat);

    private static Decision<MeetingEvent> SettleSecond(Meeting.Sitting m, MeetingCommand.SettleSecond c, Actor.Person by) =>
        Preside(m, by, Voting.Move.Of(c.GoesOn ? Act.GoOnWithoutSecond : Act.DeclareNoSecond)) is { } refusal ? refusal
        : m.Session.Top?.Motion != c.Motion ? MeetingRefusals.NotLastMotion
        : c.GoesOn ? new MeetingEvent.TakenUpWithoutSecond(c.Motion) : new MeetingEvent.DiedForWantOfSecond(c.Motion);

    private static Decision<MeetingEvent> WithdrawMotion(Meeting.Sitting m, MeetingCommand.WithdrawMotion c, Actor.Person by) =>
        Reworded(m, c.Motion, by, Act.Withdraw) is { } refusal ? refusal : new MeetingEvent.MotionWithdrawn(c.Motion);

    private static Decision<MeetingEvent> AmendFriendly(Meeting.Sitting m, MeetingCommand.AmendFriendly c, Actor.Person by) =>
        Reworded(m, c.Motion, by, Act.OfferFriendlyAmendment) is { } refusal ? refusal
        : Cleaned(c.Words with { Approves = m.Session.Top!.Words.Approves }) is not { } words ? MeetingRefusals.BadWords
        : words == m.Session.Top!.Words ? Decision<MeetingEvent>.Accept()
        : Parliamentarian.AgainstPosition(m.Session, Voting.Move.Of(Act.OfferFriendlyAmendment), words) is { } decided ? decided.Refusal
        : new MeetingEvent.AmendedByConsent(c.Motion, words);

    /// <summary>Why this person may not take back or reword this motion now, if so: it is its mover's, the clerk and the one who presides enter it for them.</summary>
    private static Refusal? Reworded(Meeting.Sitting m, int number, Actor.Person by, Act act)
    {
        var motion = m.Session.Motions.FirstOrDefault(pending => pending.Motion == number);
        var mover = motion is null ? null : m.Session.FindEver(motion.Mover);
        return MeetingRights.TakeBack.Against(MeetingRights.To(by, m.Plan.Group, mover, m.Session)) is { } refusal ? refusal
            : motion is null ? MeetingRefusals.NoSuchMotion
            : m.Session.Top != motion ? MeetingRefusals.NotLastMotion
            : Parliamentarian.Against(m.Session, by.Member, mover, Voting.Move.Of(act))?.Refusal;
    }

    private static Decision<MeetingEvent> RaisePoint(Meeting.Sitting m, MeetingCommand.RaisePoint c, Actor.Person by) =>
        TakesPart(m, c.Seat, by, MeetingRights.TakePart, Voting.Move.Of(Act.RaisePointOfOrder)) is { } refusal ? refusal
        : Reason(c.Words) is not { } words ? MeetingRefusals.BadReason
        : new MeetingEvent.PointRaised(c.Seat, words);

    private static Decision<MeetingEvent> RuleOnPoint(Meeting.Sitting m, MeetingCommand.RuleOnPoint c, Actor.Person by) =>
        Preside(m, by, Voting.Move.Of(Act.RuleOnPoint)) is { } refusal ? refusal
        : Reason(c.Reason) is not { } reason ? MeetingRefusals.BadReason
        : new MeetingEvent.PointRuledOn(c.IsWellTaken, reason, Line(m, by));

    /// <summary>The software never overrules the body: what its rules of order refuse, the chair may rule in order, with a reason and subject to appeal.</summary>
    private static Decision<MeetingEvent> RuleInOrder(Meeting.Sitting m, MeetingCommand.RuleInOrder c, Actor.Person by) =>
        Preside(m, by) is { } refusal ? refusal
        : m.Session.Floor.Session != SessionPhase.InSession || m.Session.Vote is not null || m.Session.Point is not null || !Voting.Move.All.Contains(c.Move) ? MeetingRefusals.NotNow
        : (Parliamentarian.Against(m.Session, c.Move) ?? Parliamentarian.AgainstPosition(m.Session, c.Move)) is not { } against ? Decision<MeetingEvent>.Accept()
        : !against.Yields ? against.Refusal
        : Reason(c.Reason) is not { } reason ? MeetingRefusals.BadReason
        : c.Move.Motion is { } kind ? new MeetingEvent.RuledInOrder(kind, reason, Line(m, by))
        : new MeetingEvent.ActRuledInOrder(c.Move.Act, reason, Line(m, by));

    private static Session PutInOrder(Session session, Move move, string reason) => session with
    {
        Floor = session.Floor with { RuledInOrder = session.Floor.RuledInOrder.Add(move), Ruled = true },
        Ruling = Ruled(session, new ChairsRuling(Parliamentarian.RulesOf(session).NameOf(move), true, reason) { PutInOrder = move }),
    };

    /// <summary>The ruling that can be appealed from: while an appeal is pending, the one that it is from.</summary>
    private static ChairsRuling? Ruled(Session session, ChairsRuling last) => session.Motions.Any(motion => motion.Kind == MotionKind.Appeal) ? session.Ruling : last;

    private static Session FoldFloor(Session session, Recorded<MeetingEvent> recorded) =>
        recorded.Event switch
        {
            MeetingEvent.Moved e => Pending(Moved(session, e), e.Motion, motion => motion with { MovedBy = Said(session, e.Seat, recorded.Actor) }),
            MeetingEvent.Seconded e => Pending(After(session, Voting.Move.Of(Act.Second)), e.Motion, motion => motion with { Second = e.Seat, SecondedBy = Said(session, e.Seat, recorded.Actor) }),
            MeetingEvent.TakenUpWithoutSecond => After(session, Voting.Move.Of(Act.GoOnWithoutSecond)),
            MeetingEvent.DiedForWantOfSecond => Gone(After(session, Voting.Move.Of(Act.DeclareNoSecond))),
            MeetingEvent.MotionWithdrawn => Gone(After(session, Voting.Move.Of(Act.Withdraw))),
            MeetingEvent.AmendedByConsent e => Pending(After(session, Voting.Move.Of(Act.OfferFriendlyAmendment)), e.Motion, motion => motion with { Words = e.Words, Wording = motion.Wording + 1 }),
            MeetingEvent.PointRaised e => After(session, Voting.Move.Of(Act.RaisePointOfOrder)) with { Point = new RaisedPoint(e.Seat, e.Words) { Entered = session.EntryOf(e.Seat, recorded.Actor) } },
            MeetingEvent.PointRuledOn e => After(session, Voting.Move.Of(Act.RuleOnPoint)) with
            {
                Point = null,
                Ruling = Ruled(session, new ChairsRuling(session.Point!.Words, e.IsWellTaken, e.Reason)),
                // Nobody could object meanwhile: the window for objections begins anew.
                Vote = session.Vote is { } vote ? vote with { Waited = recorded.Time - vote.Opened, WaitsSince = vote.WaitsSince is null ? null : recorded.Time } : null,
            },
            MeetingEvent.RuledInOrder e => PutInOrder(session, Voting.Move.Make(e.Kind), e.Reason),
            MeetingEvent.ActRuledInOrder e => PutInOrder(session, Voting.Move.Of(e.Act), e.Reason),
            MeetingEvent.NominationsOpened => After(session, Voting.Move.Of(Act.OpenNominations)) with { Nominees = [] },
            MeetingEvent.Nominated e => session with { Nominees = session.Nominees.Add(e.Name) },
            MeetingEvent.NominationsClosed => After(session, Voting.Move.Of(Act.CloseNominations)),

            MeetingEvent.VoteOpened e => After(Spoke(session, recorded.Time), Voting.Move.Of(e.Method switch { VoteMethod.RollCall => Act.OpenRollCall, VoteMethod.HandCount => Act.OpenHandCount, _ => Act.AskConsent })) with
            {
                LastVote = e.Vote,
                Speech = null,
                Stage = Stage.Vote,
                AsksRecusals = false,
                Vote = new BallotBox(e.Vote, e.Motion, e.Method, e.Rule, ImmutableSortedDictionary.Create<string, Choice>(StringComparer.Ordinal),
                    ImmutableSortedDictionary.Create<string, Silence>(StringComparer.Ordinal), null, session.Top!.Wording, recorded.Time)
                { TakenOnPaper = e.TakenOnPaper },
            },
            MeetingEvent.Voted e => Open(session, vote => Voted(vote, e, vote.TakenOnPaper is null && session.EntryOf(e.Seat, recorded.Actor) == EnteredBy.Themselves)),
            MeetingEvent.Objected => Open(After(session, Voting.Move.Of(Act.ObjectToConsent)), vote => vote with { Method = VoteMethod.RollCall, WaitsSince = null }),
            MeetingEvent.MoreTimeAsked e => Open(session, vote => vote with { WaitsSince = vote.WaitsSince ?? recorded.Time, AskedForTime = vote.AskedForTime.Add(e.Seat) }),
            MeetingEvent.WindowRanOn => Open(session, vote => vote with { Waited = vote.Waited + (recorded.Time - vote.WaitsSince!.Value), WaitsSince = null }),
            MeetingEvent.ReminderSet e => Open(session, vote => vote with { RemindAt = e.At }),
            MeetingEvent.DidNotAnswer e => Open(session, vote => vote with { Unanswered = vote.Unanswered.Add(e.Seat) }),
            MeetingEvent.BallotTakenOut e => Open(session, vote => vote with { Ballots = vote.Ballots.Remove(e.Seat.Value), Former = vote.Former.Remove(e.Seat.Value), Entered = vote.Entered.Remove(e.Seat) }),
            MeetingEvent.MarkedSilent e => Open(session, vote => vote with { Silent = vote.Silent.SetItem(e.Seat.Value, e.Silence) }),
            MeetingEvent.AllMarkedSilent e => Open(session, vote =>
                vote with { Silent = vote.Silent.SetItems(e.Seats.Select(seat => KeyValuePair.Create(seat.Value, Silence.NotVoting))) }),
            MeetingEvent.SilenceTakenBack e => Open(session, vote => vote.Silent.ContainsKey(e.Seat.Value)
                ? vote with { Silent = vote.Silent.Remove(e.Seat.Value) }
                : vote with { Unanswered = vote.Unanswered.Remove(e.Seat) }),
            MeetingEvent.HandsEntered e => Open(session, vote => vote with { Hands = new CountedHands(e.Yes, e.No, e.Abstain) }),
            MeetingEvent.VoteClosed e => Closed(session, e),
            MeetingEvent.VoteVoided e => Voided(session, e),

            _ => throw new UnreachableException($"{recorded.Event.GetType().Name} can't follow in a meeting under way."),
        };

    private static string Said(Session session, MemberId seat, ActorName by) => session.Find(seat)!.Called + MotionText.Of(session.EntryOf(seat, by));

    private static Session Moved(Session session, MeetingEvent.Moved e) => After(session, Voting.Move.Make(e.Kind)) with
    {
        LastMotion = e.Motion,
        Motions = session.Motions.Add(new StatedMotion(e.Motion, e.Item, e.Seat, e.Kind, e.Words, 1, null, e.Covers)),
        Stage = session.Stage < Stage.Debate ? Stage.Debate : session.Stage,
    };

    private static Session After(Session session, Move move) => session with { Floor = Course.After(Parliamentarian.RulesOf(session), session.Floor, move) };

    private static Session Gone(Session session) => session with { Motions = session.Motions.RemoveAt(session.Motions.Length - 1) };

    private static Session Pending(Session session, int number, Func<StatedMotion, StatedMotion> change) =>
        session with { Motions = [.. session.Motions.Select(motion => motion.Motion == number ? change(motion) : motion)] };

    /// <summary>What is entered for a member as they had cast it themselves is theirs.</summary>
    private static BallotBox Voted(BallotBox vote, MeetingEvent.Voted e, bool themselves)
    {
        var own = themselves ? vote.Own.SetItem(e.Seat.Value, e.Choice) : vote.Own;
        return vote with
        {
            Ballots = vote.Ballots.SetItem(e.Seat.Value, e.Choice),
            Former = vote.Former.Remove(e.Seat.Value),
            Silent = vote.Silent.Remove(e.Seat.Value),
            Entered = own.TryGetValue(e.Seat.Value, out var cast) && cast == e.Choice ? vote.Entered.Remove(e.Seat) : vote.Entered.Add(e.Seat),
            Own = own,
        };
    }

    private static Session Open(Session session, Func<BallotBox, BallotBox> change) => session with { Vote = change(session.Vote!) };
}
