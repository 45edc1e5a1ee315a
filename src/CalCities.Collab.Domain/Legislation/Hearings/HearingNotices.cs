using System.Globalization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Notices;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Hearings;

/// <summary>Tells of reports from the hearing room, and of letters that are due soon.</summary>
public sealed class HearingNotices : INoticeRules<HearingEvent, HearingView>
{
    public static readonly NoticeType Next =
        new("bill-is-next", InboxKind.Bills, NoticeType.AnyMember) { IsPushed = true, IsFleeting = true };

    public static readonly NoticeType ReportWaits =
        new("report-waits", InboxKind.Reviews, (Profile profile, Notice _) => HearingRights.MayManage(profile))
        {
            Counted = (count, title) => $"{count} reports from the {title} are waiting for you to confirm them.",
        };

    public static readonly NoticeType ReportLost = new("report-lost", InboxKind.Bills, NoticeType.AnyMember) { StandsAlone = true };

    public static readonly NoticeType LetterDue = new("letter-due", InboxKind.Letters, NoticeType.AnyMember);

    public static int Version => 3;

    public static IEnumerable<NoticeAction> When(Recorded<HearingEvent> recorded, HearingView view)
    {
        var (hearing, subject) = (new HearingId(recorded.Stream.Key), SubjectId.Of(recorded.Stream));
        var decided = view.Bills.Where(bill => bill.LatestNews is { Outcome: not null } told && told.Version == recorded.Version);
        IEnumerable<NoticeAction> actions = recorded.Event switch
        {
            HearingEvent.Reported { IsConfirmed: false } e => [AskStaff(hearing, view, e), .. NotifyNext(hearing, view, e)],
            HearingEvent.Reported e => [.. StopAsking(hearing, view.Find(e.Bill)!), .. NotifyNext(hearing, view, e)],
            HearingEvent.ResultsReported e => e.Results.SelectMany(result => Settle(hearing, view, result.Bill)),
            HearingEvent.RecordTaken e => [.. Settle(hearing, view, e.Bill), .. NotifyOverruled(hearing, view, view.Find(e.Bill)!)],
            HearingEvent.Confirmed e =>
                [new Retract(subject, ReportKey(hearing, view, e.Entry)), .. StopAsking(hearing, view.BillWithReport(e.Entry))],
            HearingEvent.Struck e =>
            [
                new Retract(subject, ReportKey(hearing, view, e.Entry)), .. UndoNext(hearing, view, view.BillWithReport(e.Entry)),
                .. NotifyStruck(hearing, view, e),
            ],
            HearingEvent.LettersDueSoon e => e.Bills.Select((bill, item) => Remind(hearing, view, e, view.Find(bill)!, item)),
            HearingEvent.LetterReminderSet when view.Reminder is { WasEverSent: true } =>
                view.Bills.Select(bill => new Withdraw(SubjectOf(bill.Bill), ReminderKey(hearing))),
            // The bill's own notice says that it won't be heard.
            HearingEvent.Listed e =>
                StopReminding(hearing, view, e.Bills.Where(bill => bill.Now != HearingStatus.Set).Select(bill => bill.Bill)),
            _ => [],
        };
        return actions.Concat(StopReminding(hearing, view, decided.Select(bill => bill.Bill)));
    }

    private static Notify AskStaff(HearingId hearing, HearingView view, HearingEvent.Reported e)
    {
        var (number, title) = (view.Find(e.Bill)!.Number, TitleOf(hearing, view));
        var sentence = $"{e.By.DisplayName} reported on {number} from the {title}, and is waiting for you to confirm it.";
        var notice = new Notice(ReportWaits, SubjectId.Of(hearing.Stream), title, sentence, $"/hearings/{hearing}");
        return new(Audiences.Staff, notice with { Excerpt = $"{number}: {e.Moment.InWords()}", Key = ReportKey(hearing, view, e.Entry) });
    }

    private static NoticeAction[] NotifyStruck(HearingId hearing, HearingView view, HearingEvent.Struck e)
    {
        var bill = view.BillWithReport(e.Entry);
        var entry = bill.Reports.First(one => one.Number == e.Entry);
        var sentence = $"{e.By.DisplayName} took back the result that you reported on {bill.Number}.";
        return BillHeard.IsResult(entry.Moment.Kind) ? [NotifyReporter(hearing, view, entry, sentence)] : [];
    }

    private static NoticeAction[] NotifyOverruled(HearingId hearing, HearingView view, BillHeard bill)
    {
        var entry = bill.Reports.LastOrDefault(one => one.TakenBackBy is null && BillHeard.IsResult(one.Moment.Kind));
        if (entry is null || bill.OverruledOutcome() is null)
            return [];
        return [NotifyReporter(hearing, view, entry,
            $"The official result on {bill.Number} differs from yours: {bill.Outcome!.InWords()}.")];
    }

    private static Notify NotifyReporter(HearingId hearing, HearingView view, HearingReport entry, string sentence)
    {
        var notice = new Notice(ReportLost, SubjectId.Of(hearing.Stream), TitleOf(hearing, view), sentence, $"/hearings/{hearing}")
        {
            Excerpt = $"You reported: {entry.Moment.InWords()}",
            Key = FormattableString.Invariant($"lost/{hearing}/{entry.Number}"),
        };
        return new(Audience.Of(entry.Who), notice) { Once = new() };
    }

    /// <summary>A bill that comes up is no longer next. Followers of the one after it are told, without waiting for staff.</summary>
    private static IEnumerable<NoticeAction> NotifyNext(HearingId hearing, HearingView view, HearingEvent.Reported e)
    {
        var bill = view.Find(e.Bill)!;
        if (bill.Reports.Count(entry => entry.TakenBackBy is null) == 1)
            yield return new Retract(SubjectOf(e.Bill), NextKey(hearing));
        if (bill.OpeningReportNumber != e.Entry || view.Waiting().FirstOrDefault() is not { } next)
            yield break;
        var sentence = $"{next.Number} is next at the {TitleOf(hearing, view)}.";
        var notice = new Notice(Next, SubjectOf(next.Bill), next.Number, sentence, $"/hearings/{hearing}")
        {
            Excerpt = $"{bill.Number} is up now. Committees sometimes take bills out of order.",
            Key = NextKey(hearing),
        };
        yield return new Notify(Audiences.FollowersOf(next.Bill.Stream), notice) { Item = 1, Once = new() };
    }

    /// <summary>The bill had not come up after all, so the one after it was not next.</summary>
    private static IEnumerable<NoticeAction> UndoNext(HearingId hearing, HearingView view, BillHeard bill) => bill.LastReport is null
        ? view.Waiting().SkipWhile(one => one != bill).Skip(1).Take(1).Select(after => new Retract(SubjectOf(after.Bill), NextKey(hearing)))
        : [];

    private static string NextKey(HearingId hearing) => $"next/{hearing}";

    /// <summary>Once a result is settled, earlier reports on the bill no longer need staff.</summary>
    private static NoticeAction[] StopAsking(HearingId hearing, BillHeard bill) =>
        bill.HasSettledResult ? [new Retract(SubjectId.Of(hearing.Stream), ReportsKey(hearing, bill.Bill))] : [];

    /// <summary>A result that comes without the bill's having been up also ends its being next.</summary>
    private static NoticeAction[] Settle(HearingId hearing, HearingView view, BillId bill) =>
        view.Bills.Any(one => one.OpeningReportNumber is not null)
        ? [.. StopAsking(hearing, view.Find(bill)!), new Retract(SubjectOf(bill), NextKey(hearing))]
        : StopAsking(hearing, view.Find(bill)!);

    private static Notify Remind(HearingId hearing, HearingView view, HearingEvent.LettersDueSoon e, BillHeard bill, int item)
    {
        var interested = Audiences.FollowersOf(bill.Bill.Stream).Plus(Audiences.AskedToActOn(bill.Bill)).Among(Audiences.CityOfficials);
        var haveSent = Audiences.SendersOn(bill.Bill).Below(hearing.Committee).Linked();
        var sentence = $"Letters on {bill.Number} are due soon. Your city can still send one.";
        var caution = e.IsEstimate ? " This deadline is an estimate, so check the committee’s page." : "";
        var notice = new Notice(LetterDue, SubjectOf(bill.Bill), bill.Number, sentence, $"/letters/{bill.Bill}")
        {
            Excerpt = $"Due {California.Appointment(e.Due)}, for the {TitleOf(hearing, view)}.{caution}",
            Key = ReminderKey(hearing),
            Due = e.Due,
        };
        return new(interested.Except(haveSent), notice) { Item = item, IncludesActor = true, Claim = California.Appointment(e.Due) };
    }

    private static IEnumerable<NoticeAction> StopReminding(HearingId hearing, HearingView view, IEnumerable<BillId> bills) =>
        view.Reminder is { WasEverSent: true } ? bills.Select(bill => new Retract(SubjectOf(bill), ReminderKey(hearing))) : [];

    /// <summary>"January 14 Assembly Local Government hearing".</summary>
    internal static string TitleOf(HearingId hearing, HearingView view)
    {
        var namesHouse = view.Committee.StartsWith(hearing.House, StringComparison.Ordinal);
        var body = namesHouse ? view.Committee : $"{hearing.House} {view.Committee}";
        var meeting = hearing.IsFloor ? $"{hearing.House} floor session" : $"{body.TrimEnd()} hearing";
        return string.Create(CultureInfo.InvariantCulture, $"{hearing.Day:MMMM d} {meeting}");
    }

    private static SubjectId SubjectOf(BillId bill) => SubjectId.Of(bill.Stream);

    private static string ReportsKey(HearingId hearing, BillId bill) => $"report/{hearing}/{bill}";

    private static string ReportKey(HearingId hearing, HearingView view, int entry) =>
        FormattableString.Invariant($"{ReportsKey(hearing, view.BillWithReport(entry).Bill)}/{entry}");

    private static string ReminderKey(HearingId hearing) => $"{NoticeKeys.LetterRemindersFor(hearing.Committee)}/{hearing}";
}
