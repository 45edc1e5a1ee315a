using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>Motions are made, seconded, reworded and withdrawn. Which is in order when, the <see cref="Parliamentarian"/> says.</summary>
internal static class MotionRules
{
    public static Decision<MeetingEvent> MakeMotion(MeetingContext context, MeetingCommand.MakeMotion c)
    {
        var session = context.Session;
        if (c.Kind == MotionKind.Main && TakesSubstituteForNewMotion(session))
            return MakeMotion(context, c with { Kind = MotionKind.Substitute });
        if (context.SeatMayNot(c.Seat, MeetingRights.Move, Move.Make(c.Kind)) is { } refusal)
            return refusal;
        if (!Parliamentarian.VotesOn(session, c.Kind))
            return MeetingRefusals.VotesOnNothing;
        if (c.Words.Position is not null && !Parliamentarian.TakesPositions(session))
            return MeetingRefusals.TakesNoPositions;

        if (c.Words.Policy is not null && !PolicyMotionRules.Allows(session, ItemUp(context), c.Kind))
            return PolicyMotionRules.NotHere;
        var movesCalendar = c.Kind == MotionKind.Main && context.Business.IsOnCalendar;
        ImmutableArray<int> covers = movesCalendar ? [.. context.Plan.OnCalendar(session).Select(item => item.Item)] : [];
        if (movesCalendar && covers.IsEmpty)
            return MeetingRefusals.CalendarDecided;
        if (movesCalendar && c.Words.Position is not null)
            return MeetingRefusals.CalendarAsItIs;
        if (movesCalendar && !OperativeWords.MeanTheWholeCalendar(c.Words.Text, covers.Select(context.Plan.NumberOf)))
            return OperativeWords.CalendarWithException;
        if (ConsentItems.ValidateCalendar(context, covers) is { } recommendsNothing)
            return recommendsNothing;
        if (JoinedItems.For(context, c) is not { } alsoOn)
            return JoinedItems.NotAlike;
        var (onResolution, notMoved) = c.Words.Resolution is { } asked ? ResolutionMotionRules.Worded(context, c.Kind, asked) : default;
        if (notMoved is not null)
            return notMoved;
        if (Parliamentarian.ValidatePosition(session, Move.Make(c.Kind), onResolution ?? c.Words) is { } decided)
            return decided.Refusal;
        var to = ReferralRules.DestinationOf(context, c);
        if (to is null && c.Kind is MotionKind.Refer or MotionKind.Postpone)
            return c.Kind == MotionKind.Refer ? MeetingRefusals.NoSuchBody : MeetingRefusals.NoSuchLaterMeeting;
        if (ReferralRules.Validate(context, to) is { } misdirected)
            return misdirected;
        var typed = to is null
            ? JoinedItems.Worded(context.Plan, alsoOn, WordsOf(context, c))
            : ReferralRules.WordsOf(context, to, c.Words.Text);
        if ((onResolution ?? Cleaned.Words(typed)) is not { } words)
            return PolicyChange.WithOwnLimit(MeetingRefusals.BadWords, c.Words);
        if (ApprovesOtherMinutes(context, c.Kind, words))
            return MeetingRefusals.NotTheseMinutes;
        if (c.Kind == MotionKind.Amend && words.HasConditionOf(session.Top!.Words))
            return OperativeWords.ConditionLeftOver;
        if (ValidateAgreement(context, c.Kind, words) is { } inDoubt)
            return inDoubt;

        var (number, needsSecond) = (context.Meeting.Journal.LastMotion + 1, Parliamentarian.RulesOf(session)[c.Kind].NeedsSecond);
        var moved = new MeetingEvent.Moved(number, session.Item, c.Seat, c.Kind, words, needsSecond, covers)
        {
            To = to,
            AlsoOn = alsoOn.IsEmpty ? null : alsoOn,
        };
        return needsSecond && c.SecondedBy is { } seconder ? context.Then(moved, next => SecondMotion(next, new(number, seconder))) : moved;
    }

    public static Decision<MeetingEvent> SecondMotion(MeetingContext context, MeetingCommand.SecondMotion c)
    {
        if (context.Session.Top is { } top && (top.Motion, top.Second) == (c.Motion, c.Seat))
            return Decision<MeetingEvent>.Accept();
        if (context.SeatMayNot(c.Seat, MeetingRights.Move, Move.Of(Act.Second)) is { } refusal)
            return refusal;
        if (context.Session.Top?.Motion != c.Motion)
            return MeetingRefusals.NotLastMotion;
        return new MeetingEvent.Seconded(c.Motion, c.Seat);
    }

    public static Decision<MeetingEvent> SettleSecond(MeetingContext context, MeetingCommand.SettleSecond c)
    {
        var act = c.GoesOn ? Act.GoOnWithoutSecond : Act.DeclareNoSecond;
        if (context.ChairMayNot(act) is { } refusal)
            return refusal;
        if (context.Session.Top?.Motion != c.Motion)
            return MeetingRefusals.NotLastMotion;
        return c.GoesOn ? new MeetingEvent.TakenUpWithoutSecond(c.Motion) : new MeetingEvent.DiedForWantOfSecond(c.Motion);
    }

    public static Decision<MeetingEvent> WithdrawMotion(MeetingContext context, MeetingCommand.WithdrawMotion c)
    {
        if (MoverMayNot(context, c.Motion, Act.Withdraw) is { } refusal)
            return refusal;
        return new MeetingEvent.MotionWithdrawn(c.Motion);
    }

    public static Decision<MeetingEvent> AmendFriendly(MeetingContext context, MeetingCommand.AmendFriendly c)
    {
        if (MoverMayNot(context, c.Motion, Act.OfferFriendlyAmendment) is { } refusal)
            return refusal;
        var motion = context.Session.Top!;
        var (onResolution, notMoved) = c.Words?.Resolution is { } asked
            ? ResolutionMotionRules.Worded(context, motion.Kind, asked)
            : default;
        if (notMoved is not null)
            return notMoved;
        if ((onResolution ?? Cleaned.Words(c.Words is null ? null : OperativeWords.Of(ItemUp(context), c.Words))) is not { } words)
            return PolicyChange.WithOwnLimit(MeetingRefusals.BadWords, c.Words);
        if (words == motion.Words)
            return Decision<MeetingEvent>.Accept();
        if (words.Position is not null && !Parliamentarian.TakesPositions(context.Session))
            return MeetingRefusals.TakesNoPositions;
        if (words.Policy is not null && !PolicyMotionRules.Allows(context.Session, ItemUp(context), motion.Kind))
            return PolicyMotionRules.NotHere;
        if (ApprovesOtherMinutes(context, motion.Kind, words))
            return MeetingRefusals.NotTheseMinutes;
        if (words.HasConditionOf(motion.Words))
            return OperativeWords.ConditionLeftOver;
        if (ValidateAgreement(context, motion.Kind, words) is { } inDoubt)
            return inDoubt;
        if (Parliamentarian.ValidatePosition(context.Session, Move.Of(Act.OfferFriendlyAmendment), words) is { } decided)
            return decided.Refusal;
        return new MeetingEvent.AmendedByConsent(c.Motion, words);
    }

    /// <summary>A motion that says itself may come without words. New words never inherit an effect: they carry their own.</summary>
    private static MotionWords WordsOf(MeetingContext context, MeetingCommand.MakeMotion c)
    {
        if (c.Kind == MotionKind.Main && context.Business.IsOnCalendar)
            return OperativeWords.AdoptCalendar with { Approves = c.Words.Approves, AsCorrected = c.Words.AsCorrected };
        if (Parliamentarian.SaysItself(c.Kind) && PlainText.IsBlank(PlainText.Line(c.Words.Text)))
            return c.Words with { Text = MotionEffects.Sentence(Parliamentarian.RulesOf(context.Session)[c.Kind].Name) };
        return OperativeWords.Of(ItemUp(context), c.Words);
    }

    private static Refusal? ValidateAgreement(MeetingContext context, MotionKind kind, MotionWords words)
    {
        var couldTakeOne = kind is MotionKind.Main or MotionKind.Amend or MotionKind.Substitute && !context.Business.IsOnCalendar
            && ItemUp(context)?.Bill is not null && Parliamentarian.TakesPositions(context.Session);
        return StatedPosition.Validate(words, couldTakeOne);
    }

    private static ItemText? ItemUp(MeetingContext context) => context.Session.Item is { } item ? context.Plan.Find(item)?.Text : null;

    /// <summary>Rosenberg's Rules allow a new motion after a reconsideration. It competes with the one that came back.</summary>
    private static bool TakesSubstituteForNewMotion(Session session) =>
        Parliamentarian.RulesOf(session).SubstituteDisposes && session.Top is { Covers.IsEmpty: true } top
        && session.Results.Any(done => done.IsReconsidered && done.Motion.Motion == top.Motion);

    /// <summary>Only a motion of substance approves minutes, and only those that its item is about.</summary>
    private static bool ApprovesOtherMinutes(MeetingContext context, MotionKind kind, MotionWords words)
    {
        if (words.Approves is null)
            return words.AsCorrected;
        var isOfSubstance = kind is MotionKind.Main or MotionKind.Amend or MotionKind.Substitute;
        return !isOfSubstance || MinutesRules.MinutesOf(context.Plan, context.Session.Item) != words.Approves;
    }

    /// <summary>A motion is its mover's to take back or reword; the clerk and the one who presides enter it for them.</summary>
    private static Refusal? MoverMayNot(MeetingContext context, int number, Act act)
    {
        var motion = context.Business.Motions.FirstOrDefault(pending => pending.Motion == number);
        var mover = motion is null ? null : context.Roll.FindEver(motion.Mover);
        if (context.LacksForSeat(MeetingRights.TakeBack, mover) is { } refusal)
            return refusal;
        if (motion is null)
            return MeetingRefusals.NoSuchMotion;
        if (motion != context.Session.Top)
            return MeetingRefusals.NotLastMotion;
        return context.OutOfOrder(mover, Move.Of(act));
    }
}
