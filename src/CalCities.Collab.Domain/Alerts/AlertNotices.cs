using System.Globalization;
using CalCities.Collab.Bills;
using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel;
using CalCities.Collab.Notices;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Alerts;

/// <summary>Tells whoever an action alert asks, until the alert ends.</summary>
public sealed class AlertNotices : INoticeRules<AlertEvent>
{
    public static readonly NoticeType Called = new("action-alert", InboxKind.Alerts, NoticeType.AnyMember) { CoversWholeLog = true };

    public static int Version => 1;

    public static IEnumerable<NoticeAction> When(Recorded<AlertEvent> recorded)
    {
        var (bill, subject) = (new BillId(recorded.Stream.Key), SubjectId.Of(recorded.Stream));
        return recorded.Event switch
        {
            AlertEvent.Called e => Call(bill, subject, e),
            AlertEvent.Ended e => [new Retract(subject, KeyOf(e.Alert)), new Leave(Audiences.AskedToActOn(bill).Below(KeyOf(e.Alert)))],
            _ => [],
        };
    }

    private static NoticeAction[] Call(BillId bill, SubjectId subject, AlertEvent.Called e)
    {
        var asked = Audiences.AskedToActOn(bill).Below(KeyOf(e.Alert));
        var sentence = $"The league asks you to act on {e.Number} and report back.";
        var notice = new Notice(Called, subject, e.Number, sentence, $"/alerts/{bill}");
        return
        [
            new Join(asked, Audience.Of(e.Members.Select(one => one.Member))),
            new Tell(asked, notice with { Excerpt = e.InWords, Key = KeyOf(e.Alert), Due = e.Due }),
        ];
    }

    private static string KeyOf(int alert) => alert.ToString(CultureInfo.InvariantCulture);
}
