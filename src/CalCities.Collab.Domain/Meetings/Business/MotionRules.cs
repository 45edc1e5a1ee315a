using System.Collections.Immutable;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>Motions are made, seconded, reworded and withdrawn. Which is in order when, the <see cref="Parliamentarian"/> says.</summary>
internal static class MotionRules
{
    public static Decision<MeetingEvent> MakeMotion(Turn turn, MeetingCommand.MakeMotion c)
    {
        var session = turn.Session;
        if (turn.SeatMayNot(c.Seat, MeetingRights.Move, Move.Make(c.Kind)) is { } refusal)
            return refusal;
        var isAboutTheMeeting = c.Kind is MotionKind.Adjourn or MotionKind.Recess or MotionKind.FixTimeToAdjourn;
        if (session.Power == GroupPower.Shares && !isAboutTheMeeting)
            return MeetingRefusals.VotesOnNothing;
        if (session.Power == GroupPower.Discusses && c.Words.Position is not null)
            return MeetingRefusals.TakesNoPositions;

        var movesCalendar = c.Kind == MotionKind.Main && turn.Business.IsOnCalendar;
        ImmutableArray<int> covers = movesCalendar ? [.. turn.Plan.OnCalendar(session).Select(item => item.Item)] : [];
        if (movesCalendar && covers.IsEmpty)
            return MeetingRefusals.CalendarDecided;
        if (movesCalendar && c.Words.Position is not null)
            return MeetingRefusals.CalendarAsItIs;
        if (Parliamentarian.AgainstPosition(session, Move.Make(c.Kind), c.Words) is { } decided)
            return decided.Refusal;
        if (Cleaned.Words(WordsOf(session, c)) is not { } words)
            return MeetingRefusals.BadWords;
        if (ApprovesOtherMinutes(turn, c))
            return MeetingRefusals.NotTheseMinutes;

        var needsSecond = Parliamentarian.RulesOf(session)[c.Kind].NeedsSecond;
        var moved = new MeetingEvent.Moved(turn.Business.LastMotion + 1, session.Item, c.Seat, c.Kind, words, needsSecond, covers);
        return needsSecond && c.SecondedBy is { } seconder ? WithSecond(turn, moved, seconder) : moved;
    }

    public static Decision<MeetingEvent> SecondMotion(Turn turn, MeetingCommand.SecondMotion c)
    {
        if (turn.Session.Top is { } top && (top.Motion, top.Second) == (c.Motion, c.Seat))
            return Decision<MeetingEvent>.Accept();
        if (turn.SeatMayNot(c.Seat, MeetingRights.Move, Move.Of(Act.Second)) is { } refusal)
            return refusal;
        if (turn.Session.Top?.Motion != c.Motion)
            return MeetingRefusals.NotLastMotion;
        return new MeetingEvent.Seconded(c.Motion, c.Seat);
    }

    public static Decision<MeetingEvent> SettleSecond(Turn turn, MeetingCommand.SettleSecond c)
    {
        var act = c.GoesOn ? Act.GoOnWithoutSecond : Act.DeclareNoSecond;
        if (turn.ChairMayNot(act) is { } refusal)
            return refusal;
        if (turn.Session.Top?.Motion != c.Motion)
            return MeetingRefusals.NotLastMotion;
        return c.GoesOn ? new MeetingEvent.TakenUpWithoutSecond(c.Motion) : new MeetingEvent.DiedForWantOfSecond(c.Motion);
    }

    public static Decision<MeetingEvent> WithdrawMotion(Turn turn, MeetingCommand.WithdrawMotion c)
    {
        if (MoverMayNot(turn, c.Motion, Act.Withdraw) is { } refusal)
            return refusal;
        return new MeetingEvent.MotionWithdrawn(c.Motion);
    }

    public static Decision<MeetingEvent> AmendFriendly(Turn turn, MeetingCommand.AmendFriendly c)
    {
        if (MoverMayNot(turn, c.Motion, Act.OfferFriendlyAmendment) is { } refusal)
            return refusal;
        var before = turn.Session.Top!.Words;
        if (Cleaned.Words(c.Words with { Approves = before.Approves }) is not { } words)
            return MeetingRefusals.BadWords;
        if (words == before)
            return Decision<MeetingEvent>.Accept();
        if (Parliamentarian.AgainstPosition(turn.Session, Move.Of(Act.OfferFriendlyAmendment), words) is { } decided)
            return decided.Refusal;
        return new MeetingEvent.AmendedByConsent(c.Motion, words);
    }

    /// <summary>An amendment approves the minutes that its motion did; a motion that says itself may come without words.</summary>
    private static MotionWords WordsOf(Session session, MeetingCommand.MakeMotion c)
    {
        if (c.Kind == MotionKind.Amend)
            return c.Words with { Approves = session.Top?.Words.Approves };
        if (Parliamentarian.SaysItself(c.Kind) && PlainText.IsBlank(PlainText.Line(c.Words.Text)))
            return c.Words with { Text = MotionText.Sentence(Parliamentarian.RulesOf(session)[c.Kind].Name) };
        return c.Words;
    }

    /// <summary>Only a motion of substance approves minutes, and only those that its item is about.</summary>
    private static bool ApprovesOtherMinutes(Turn turn, MeetingCommand.MakeMotion c) => c switch
    {
        { Words.Approves: null } or { Kind: MotionKind.Amend } => false,
        { Kind: MotionKind.Main or MotionKind.Substitute } => MinutesRules.MinutesOf(turn.Plan, turn.Session.Item) != c.Words.Approves,
        _ => true,
    };

    /// <summary>Both are recorded, or neither.</summary>
    private static Decision<MeetingEvent> WithSecond(Turn turn, MeetingEvent.Moved moved, MemberId seconder)
    {
        var seconded = SecondMotion(turn.After(BusinessFold.Moved(turn.Session, moved, turn.By.NameInLog)), new(moved.Motion, seconder));
        if (seconded.Refusal is { } refusal)
            return refusal;
        return Decision<MeetingEvent>.Accept([moved, .. seconded.Events]);
    }

    /// <summary>A motion is its mover's to take back or reword; the clerk and the one who presides enter it for them.</summary>
    private static Refusal? MoverMayNot(Turn turn, int number, Act act)
    {
        var motion = turn.Business.Motions.FirstOrDefault(pending => pending.Motion == number);
        var mover = motion is null ? null : turn.Roll.FindEver(motion.Mover);
        if (turn.LacksForSeat(MeetingRights.TakeBack, mover) is { } refusal)
            return refusal;
        if (motion is null)
            return MeetingRefusals.NoSuchMotion;
        if (motion != turn.Session.Top)
            return MeetingRefusals.NotLastMotion;
        return turn.OutOfOrder(mover, Move.Of(act));
    }
}
