using System.Diagnostics;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Letters;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Alerts;

/// <summary>The rules of action alerts: nobody is asked to act but for a position that is in force and holds on the text as it stands.</summary>
public sealed class AlertDecider : IDecider<AlertView, AlertCommand, AlertEvent>
{
    /// <summary>A few short paragraphs with their links.</summary>
    public const int MaxAskLength = 2_000;

    /// <summary>Mail programs cut off longer subjects.</summary>
    public const int MaxSubjectLength = 120;

    /// <summary>Every official of every city.</summary>
    public const int MaxMembers = 5_000;

    /// <summary>A bill in its last week sees three.</summary>
    public const int MaxAlerts = 50;

    public static AlertView Initial => AlertView.Nothing;

    public static Decision<AlertEvent> Decide(AlertView state, AlertCommand command, DecisionContext context)
    {
        var bill = new BillId(context.To.Key);
        var league = context.GetFact<PositionFact>(PositionId.Of(bill).Stream);
        switch (command, context.Actor)
        {
            case (AlertCommand.Review or AlertCommand.NoteVote, not Actor.Policy):
                return AlertRefusals.OnlyTheHub;
            case (AlertCommand.NoteVote c, _):
                return CallRules.NoteVote(state, c.RollCall, context);
            case (AlertCommand.Review c, _):
                return AlertEndRules.Review(state, c, context);

            case (AlertCommand.ReportCall c, var caller):
                return CallRules.Report(state, c, caller, context);
            case (AlertCommand.TakeBackCall c, var caller):
                return CallRules.TakeBack(state, c, caller);
            case (AlertCommand.Answer c, var asked):
                return Answer(state, c.Alert, c.Done, asked, context);
            case (AlertCommand.TakeBackAnswer c, var asked):
                return Answer(state, c.Alert, done: null, asked, context);

            case (_, var actor) when actor is not Actor.Person || AlertRights.Call.Validate(Relations.Of(actor)) is not null:
                return AlertRefusals.OnlyStaff;
            case (AlertCommand.Withdraw c, Actor.Person by):
                return state.Find(c.Alert) is { End: null } ? new AlertEvent.Ended(c.Alert, AlertEnd.Withdrawn, Byline.Of(by.Profile, GroupId.Board)) : AlertRefusals.NotOpen;
            case (AlertCommand.Reword c, Actor.Person by):
                return CallRules.Reword(state, c, by);
            case (AlertCommand.SetDeadline c, Actor.Person by):
                return SetDeadline(state, c, by, context);
            case (AlertCommand.Call c, Actor.Person by):
                return Call(state, c, by, context, context.GetFact<BillFact>(bill.Stream), league);
            default:
                throw new UnreachableException($"No rule for {command.GetType().Name}.");
        }
    }

    /// <summary>Why no alert can go out on this measure now; null if one can.</summary>
    public static Refusal? Validate(BillFact? bill, PositionFact? league) =>
        bill is null || league is null ? AlertRefusals.NothingInForce
        : league.OnBallot.Length > 0 ? AlertRefusals.OnBallot
        : bill.HasEnded ? AlertRefusals.HasEnded
        : !PositionFact.Asks(league.Words.Position) ? AlertRefusals.NothingToAsk
        : league.IsDeclined ? AlertRefusals.Declined
        : !league.IsFreshOn(bill.Prints) ? AlertRefusals.Stale
        : null;

    private static Decision<AlertEvent> Call(AlertView state, AlertCommand.Call c, Actor.Person by, DecisionContext context, BillFact? bill, PositionFact? league)
    {
        if (Validate(bill, league) is { } obstacle)
            return obstacle;
        var (ask, subject) = (PlainText.Lines(c.Ask).Trim(), PlainText.Line(c.Subject));
        if (PlainText.IsBlank(ask) || ask.Length > MaxAskLength)
            return AlertRefusals.BadAsk;
        if (subject.Length > MaxSubjectLength)
            return AlertRefusals.SubjectTooLong;
        if (AlertEndRules.ValidateDue(c.Due, c.Hearing, context) is { } late)
            return late;
        if (c.Letter is { } letter && (c.Script is not null || !IsName(letter.Body) || !IsName(letter.To)))
            return AlertRefusals.BadLetter;
        if (!NamesPeople(c))
            return AlertRefusals.Nobody;
        if (state.Alerts.Length >= MaxAlerts)
            return AlertRefusals.TooMany;
        if (CallRules.Validate(c) is { } refusal)
            return refusal;
        if (state.Open.Any(alert => IsDoublePress(alert, c, context.Time)))
            return Decision<AlertEvent>.Accept();
        return new AlertEvent.Called(state.Alerts.Length + 1, bill!.Number, league!.Words, ask, c.Due, [.. c.To.Select(PlainText.Line)],
            c.Members, Byline.Of(by.Profile, GroupId.Board))
        {
            Script = c.Script is { } script ? script with { Points = CallRules.Points(script.Points) } : null,
            Subject = PlainText.IsBlank(subject) ? null : subject,
            Letter = c.Letter,
            Hearing = c.Hearing is { IsWellFormed: true } ? c.Hearing : null,
            Stage = bill.Stage,
        };
    }

    /// <summary>A null answer takes theirs back.</summary>
    private static Decision<AlertEvent> Answer(AlertView state, int id, AlertAnswer? done, Actor actor, DecisionContext context)
    {
        if (actor is not Actor.Person by || state.Find(id) is not { } alert
            || !AlertRights.Answer.Allows(AlertRights.To(by.Profile, by.Member, [alert])))
            return AlertRefusals.NotAsked;
        var byline = Byline.Of(by.Profile, GroupId.Board);
        if (done is null && alert.AnswerOf(by.Member) is null)
            return Decision<AlertEvent>.Accept();
        // A wrong answer is in the city's record, so it can still be taken back after the end.
        if (done is not { } answer)
            return new AlertEvent.AnswerTakenBack(id, byline) { Home = by.Profile.HomeId };
        if (!Enum.IsDefined(answer) || alert.End is not null)
            return AlertRefusals.NotOpen;
        if (alert.AnswerOf(by.Member) == answer)
            return Decision<AlertEvent>.Accept();

        // A city's position stays its secret until it acts for it.
        var own = answer == AlertAnswer.Cannot ? null : OwnPositionOn(alert, context);
        return new AlertEvent.Answered(id, answer, byline) { Home = by.Profile.HomeId, Own = own };
    }

    /// <summary>The position of the actor's city, if it is not the one that the alert speaks for.</summary>
    internal static MotionWords? OwnPositionOn(Alert alert, DecisionContext context)
    {
        var prints = context.GetFact<BillFact>(alert.Request.Bill.Stream)?.Prints ?? [];
        return context.GetFact<OwnPositionFact>(context.To)?.Own.IfDifferent(alert.Words, prints);
    }

    private static bool IsName(string? text) => text is not null && PlainText.Fits(text, CallRules.MaxNameLength);

    private static bool NamesPeople(AlertCommand.Call c) => !c.Members.IsDefaultOrEmpty && !c.To.IsDefaultOrEmpty
        && c.Members.Length <= MaxMembers && c.Members.DistinctBy(member => member.Member).Count() == c.Members.Length;

    private static Decision<AlertEvent> SetDeadline(AlertView state, AlertCommand.SetDeadline c, Actor.Person by, DecisionContext context)
    {
        if (state.Find(c.Alert) is not { End: null } alert)
            return AlertRefusals.NotOpen;
        if (c.Due == alert.Due)
            return Decision<AlertEvent>.Accept();
        if (AlertEndRules.ValidateDue(c.Due, c.Hearing, context) is { } refusal)
            return refusal;
        if (Edits.WouldOverwrite(c.Replaces, California.DateAndTime(alert.Due), California.DateAndTime(c.Due)))
            return Edits.SavedMeanwhile;
        return new AlertEvent.DeadlineSet(c.Alert, c.Due, Byline.Of(by.Profile, GroupId.Board));
    }

    /// <summary>A second press can arrive after the first is recorded. Later, the same alert is meant as a reminder.</summary>
    private static bool IsDoublePress(Alert earlier, AlertCommand.Call c, DateTimeOffset now) =>
        now - earlier.At < TimeSpan.FromMinutes(1) && (earlier.Ask, earlier.Due) == (PlainText.Lines(c.Ask).Trim(), c.Due)
        && (earlier.Subject ?? "", earlier.Letter) == (PlainText.Line(c.Subject), c.Letter)
        && earlier.Script == (c.Script is { } script ? script with { Points = CallRules.Points(script.Points) } : null)
        && earlier.Members.Select(asked => asked.Member).SequenceEqual(c.Members.Select(asked => asked.Member))
        && c.Members.All(asked => earlier.TargetsOf(asked.Member).SequenceEqual(asked.Calls ?? []));

    public static AlertView Fold(AlertView state, Recorded<AlertEvent> recorded) => AlertView.Fold(state, recorded);
}
