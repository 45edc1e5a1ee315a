using System.Globalization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Notices;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Alerts;

/// <summary>Tells whoever an action alert asks, until the alert ends; and those who called, how their legislator voted.</summary>
public sealed class AlertNotices : INoticeRules<AlertEvent, AlertView>
{
    public static readonly NoticeType Called = new("action-alert", InboxKind.Alerts, NoticeType.AnyMember) { CoversWholeLog = true };

    public static readonly NoticeType Voted = new("legislator-voted", InboxKind.Alerts, NoticeType.AnyMember) { StandsAlone = true };

    public static int Version => 6;

    public static IEnumerable<NoticeAction> When(Recorded<AlertEvent> recorded, AlertView view)
    {
        var subject = SubjectId.Of(recorded.Stream);
        return recorded.Event switch
        {
            AlertEvent.Called e => Call(subject, view.Number, view.Find(e.Alert)!),
            AlertEvent.DeadlineSet e => NotifyDeadline(subject, view.Number, view.Find(e.Alert)!),
            AlertEvent.Answered e when recorded.Actor.Member is { } member => Answer(subject, view.Find(e.Alert)!, member),
            AlertEvent.AnswerTakenBack e when recorded.Actor.Member is { } member => [new Leave(SendersOf(view.Find(e.Alert)!, member))],
            AlertEvent.CallReported e when recorded.Actor.Member is { } member => Answer(subject, view.Find(e.Alert)!, member),
            AlertEvent.Voted e => NotifyCallers(new(recorded.Stream.Key), subject, view, e),
            AlertEvent.Ended e when view.Find(e.Alert) is { } alert => [new Retract(subject, KeyOf(alert)), new Leave(AskedBy(alert))],
            AlertEvent.Reopened e when view.Find(e.Alert) is { } alert => [new Restore(subject, DeadlineKeyOf(alert)), JoinAsked(alert)],
            _ => [],
        };
    }

    public static string UsualSubject(string number, RequestKind kind) => kind switch
    {
        RequestKind.Letter => $"The league asks your city for a letter on {number}.",
        RequestKind.Call => $"The league asks you to call your legislators about {number}.",
        _ => $"The league asks you to act on {number} and report back.",
    };

    /// <summary>The alert that a notice of the type <see cref="Called"/> tells of.</summary>
    public static Alert? AlertOf(Notice notice, AlertView view) =>
        view.Alerts.FirstOrDefault(alert => notice.Key.StartsWith($"{KeyOf(alert)}/", StringComparison.Ordinal));

    /// <summary>Whether a notice of the type <see cref="Called"/> tells of a changed deadline, and not of the alert itself.</summary>
    public static bool IsNewDeadline(Notice notice) => notice.Sentence == NewDeadline(notice.Title);

    /// <summary>
    /// A notice has none of staff's words, since a reader's city may hold another position, and these rules can't know that. The email,
    /// to-do and page are written for each reader.
    /// </summary>
    private static Notice NoticeOf(SubjectId subject, string number, Alert alert) =>
        new(Called, subject, number, UsualSubject(number, alert.Request.Kind), $"/alerts/{alert.Request.Bill}")
        {
            Excerpt = Alert.InWords(alert.Due, alert.Script is null ? "Open it to see what to do." : "Open it to see what to say."),
            Key = DeadlineKeyOf(alert),
            Due = alert.Due,
        };

    private static string NewDeadline(string number) => $"The deadline of the league’s request on {number} has changed.";

    private static NoticeAction[] Call(SubjectId subject, string number, Alert alert)
    {
        var notice = NoticeOf(subject, number, alert);
        if (alert.Script is null)
            return [JoinAsked(alert), new Notify(AskedBy(alert), notice)];
        var tells = alert.Members.GroupBy(one => NamesOf(one.Calls!.Value), one => one.Member, StringComparer.Ordinal).Select(callers =>
            new Notify(Audience.Of(callers), notice with { Sentence = $"The league asks you to call {callers.Key} about {number}." }));
        return [JoinAsked(alert), .. tells];
    }

    private static NoticeAction[] NotifyDeadline(SubjectId subject, string number, Alert alert)
    {
        var notice = NoticeOf(subject, number, alert) with { Sentence = NewDeadline(number) };
        return [new Retract(subject, KeyOf(alert)), new Notify(AskedBy(alert), notice)];
    }

    /// <summary>A letter is the whole city's answer.</summary>
    private static NoticeAction[] Answer(SubjectId subject, Alert alert, MemberId member)
    {
        NoticeAction[] own = [new Done(subject, KeyOf(alert), member), new Leave(SendersOf(alert, member))];
        if (alert.Answers[member.Value] is not { Done: AlertAnswer.LetterSent, City: { } city })
            return own;
        var officials = Audiences.OfficialsOf(city);
        var ended = LetterRequests.End(alert.Request.Bill, alert.Request.Body, officials);
        return [.. own, new Join(SendersOf(alert, member), officials.Link()), .. ended];
    }

    private static Join JoinAsked(Alert alert) => new(AskedBy(alert), Audience.Of(alert.Members.Select(one => one.Member)));

    private static Audience.Named AskedBy(Alert alert) => Audiences.AskedToActOn(alert.Request.Bill).Below(Number(alert.Id));

    private static Audience.Named SendersOf(Alert alert, MemberId member) =>
        Audiences.SendersOn(alert.Request.Bill).Below($"{alert.Request.Body ?? "any"}/alert-{Number(alert.Id)}/{member}");

    private static string NamesOf(ImmutableArray<CallTarget> targets) => targets switch
    {
        [var only] => only.Name,
        [var first, var second] => $"{first.Name} and {second.Name}",
        _ => string.Create(CultureInfo.InvariantCulture, $"{targets.Length} of your city’s legislators"),
    };

    private static IEnumerable<NoticeAction> NotifyCallers(BillId bill, SubjectId subject, AlertView view, AlertEvent.Voted e)
    {
        var alert = view.Find(e.Alert)!;
        var outcome = e.Result.Passed switch { true => "It passed", false => "It failed", null => "The vote was" };
        var excerpt = string.Create(CultureInfo.InvariantCulture, $"{outcome} {e.Result.Ayes} to {e.Result.Noes}. Thank you for calling.");
        foreach (var (item, legislator) in e.Changed.Index())
        {
            var key = $"vote/{Number(e.Alert)}/{legislator}";
            var callers = alert.Reports.Where(report => report.Legislator == legislator).Select(report => report.Member).ToList();
            if (callers.Count == 0 || e.Result.VoteOf(legislator) is not { } ballot)
            {
                yield return new Withdraw(subject, key);
                continue;
            }

            var name = alert.TargetsOf(callers[0]).First(target => target.Legislator == legislator).Name;
            var sentence = $"{name} {TargetVote.InWords(ballot)} on {view.Number}.";
            var notice = new Notice(Voted, subject, view.Number, sentence, $"/alerts/{bill}");
            notice = notice with { Excerpt = excerpt, Key = key };
            yield return new Notify(Audience.Of(callers), notice) { Item = item, Claim = sentence, IsUpdate = true };
        }
    }

    private static string KeyOf(Alert alert) =>
        alert.Letter is { } letter ? $"{LetterRequests.KeyOf(letter.Body)}/{Number(alert.Id)}" : Number(alert.Id);

    /// <summary>Each deadline has a notice of its own, and only the latest comes back when the alert opens again.</summary>
    private static string DeadlineKeyOf(Alert alert) =>
        string.Create(CultureInfo.InvariantCulture, $"{KeyOf(alert)}/{alert.Due.ToUnixTimeSeconds()}");

    private static string Number(int alert) => alert.ToString(CultureInfo.InvariantCulture);
}
