using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Alerts;

/// <summary>The rules of alerts that ask officials to call their own legislators.</summary>
public static class CallRules
{
    /// <summary>Five talking points of two sentences each.</summary>
    public const int MaxPointsLength = 1_500;

    public const int MaxNoteLength = 500;

    /// <summary>Los Angeles lies in 15 Assembly districts.</summary>
    public const int MaxTargets = 30;

    internal const int MaxNameLength = 250;

    private static readonly Decision<AlertEvent> Unchanged = Decision<AlertEvent>.Accept();

    /// <summary>With a script everyone has someone to call, and without one nobody has.</summary>
    internal static Refusal? Validate(AlertCommand.Call call)
    {
        if (call.Script is not { } script)
            return call.Members.Any(asked => asked.Calls is not null) ? AlertRefusals.NobodyToCall : null;
        if (District.ChamberOf(script.Location) is null || !PlainText.Fits(script.Body, MaxNameLength) || !call.Members.All(HasTargets))
            return AlertRefusals.NobodyToCall;
        return Points(script.Points).Length > MaxPointsLength ? AlertRefusals.BadPoints : null;
    }

    internal static string Points(string typed) =>
        string.Join('\n', PlainText.Lines(typed).Split('\n').Select(PlainText.Line).Where(line => line.Length > 0));

    internal static Decision<AlertEvent> Reword(AlertView state, AlertCommand.Reword c, Actor.Person by)
    {
        if (state.Find(c.Alert) is not { End: null } alert)
            return AlertRefusals.NotOpen;
        var (ask, points) = (PlainText.Lines(c.Ask).Trim(), alert.Script is null ? "" : Points(c.Points));
        var subject = c.Subject is null ? alert.Subject ?? "" : PlainText.Line(c.Subject);
        if (!PlainText.Fits(ask, AlertDecider.MaxAskLength))
            return AlertRefusals.BadAsk;
        if (points.Length > MaxPointsLength)
            return AlertRefusals.BadPoints;
        if (subject.Length > AlertDecider.MaxSubjectLength)
            return AlertRefusals.SubjectTooLong;
        if ((subject, ask, points) == (alert.Subject ?? "", alert.Ask, alert.Script?.Points ?? ""))
            return Unchanged;
        if (Edits.WouldOverwrite(c.Replaces, alert.Wording(), Alert.WordingOf(subject, ask, points)))
            return Edits.SavedMeanwhile;
        return new AlertEvent.Reworded(c.Alert, ask, points, Byline.Of(by.Profile, GroupId.Board))
        {
            Subject = subject == (alert.Subject ?? "") ? null : subject,
        };
    }

    internal static Decision<AlertEvent> Report(AlertView state, AlertCommand.ReportCall c, Actor actor, DecisionContext context)
    {
        if (actor is not Actor.Person by || state.Find(c.Alert) is not { } alert
            || !alert.TargetsOf(by.Member).Any(target => target.Legislator == c.Legislator))
            return AlertRefusals.NotAsked;
        if (alert.End is not null)
            return AlertRefusals.NotOpen;
        var note = PlainText.Line(c.Note);
        if (note.Length > MaxNoteLength || !Enum.IsDefined(c.Heard))
            return AlertRefusals.BadReport;
        var before = alert.ReportOf(by.Member, c.Legislator);
        if (before is not null && (before.Heard, before.Note) == (c.Heard, note))
            return Unchanged;
        return new AlertEvent.CallReported(c.Alert, c.Legislator, c.Heard, note, Byline.Of(by.Profile, GroupId.Board))
        {
            Home = by.Profile.HomeId,
            // A note that is added later doesn't change what the call asked for.
            Own = before is null ? AlertDecider.OwnPositionOn(alert, context) : before.Own,
        };
    }

    internal static Decision<AlertEvent> TakeBack(AlertView state, AlertCommand.TakeBackCall c, Actor actor)
    {
        if (actor is not Actor.Person by || state.Find(c.Alert) is not { } alert || !alert.Asks(by.Member))
            return AlertRefusals.NotAsked;
        if (alert.End is not null)
            return AlertRefusals.NotOpen;
        if (alert.ReportOf(by.Member, c.Legislator) is null)
            return Unchanged;
        var isLast = alert.Reports.Count(report => report.Member == by.Member) == 1;
        return new AlertEvent.CallTakenBack(c.Alert, c.Legislator, isLast && alert.AnswerOf(by.Member) == AlertAnswer.Called);
    }

    /// <summary>
    /// The first vote on the bill in that body since the alert went out is its result. Members may change their votes afterward, so the
    /// same roll call can come again.
    /// </summary>
    internal static Decision<AlertEvent> NoteVote(AlertView state, RollCall call, DecisionContext context)
    {
        var events = ImmutableArray.CreateBuilder<AlertEvent>();
        var (legislature, chamber) = (LegislatureFact.In(context), District.ChamberOf(call.Location));
        foreach (var alert in state.Alerts.Where(alert => IsDecidedBy(alert, call)))
        {
            var targets = alert.Members.SelectMany(asked => asked.Calls ?? []).Select(target => target.Legislator).ToHashSet();
            var votes = from vote in call.Votes ?? []
                        let person = legislature.Named(context.To.Key[..8], chamber, vote.Name, call.Date)
                        where person is not null && targets.Contains(person.Id)
                        select new TargetVote(person.Id, vote.Ballot);
            var result = new CallResult(call.Date, call.Sequence, call.Ayes, call.Noes, call.Passed, [.. votes]);
            ImmutableArray<LegislatorId> changed = [.. targets.Where(one => result.VoteOf(one) != alert.Result?.VoteOf(one))];
            if (alert.Result is not { } before || !changed.IsEmpty || before with { Votes = result.Votes } != result)
                events.Add(new AlertEvent.Voted(alert.Id, result, changed));
            if (alert.End is null)
                events.Add(new AlertEvent.Ended(alert.Id, AlertEnd.Voted, null));
        }

        return Decision<AlertEvent>.Accept(events.ToImmutable());
    }

    /// <summary>A vote can end the bill, and that may end the alert first.</summary>
    private static bool IsDecidedBy(Alert alert, RollCall call) =>
        alert.Script?.Location == call.Location
        && alert.End is null or AlertEnd.Voted or AlertEnd.MeasureEnded or AlertEnd.Decided or AlertEnd.MovedOn
        && call.Kind == RollCallKind.OnTheBill && call.Date >= California.Day(alert.At)
        && (alert.Result is not { } result || (result.Day, result.Sequence) == (call.Date, call.Sequence));

    private static bool HasTargets(AskedMember asked) =>
        asked.Calls is { Length: > 0 and <= MaxTargets } calls
        && calls.All(one => one is not null && PlainText.Fits(one.Name, MaxNameLength));
}
