using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Notices;

namespace CalCities.Collab.Meetings.Record;

/// <summary>After a meeting, tells each member what others recorded in their name, and again if that changes.</summary>
public sealed class StatementNotices : INoticeRules<MeetingEvent, MeetingView>
{
    /// <summary>It is about the member, so muting the group or its emails doesn't stop it.</summary>
    public static readonly NoticeType Statement =
        new("meeting-statement", InboxKind.Mentions, MeetingNotices.Result.MayRead) { StandsAlone = true };

    public static int Version => 1;

    public static string AddressOf(MeetingId meeting) => $"/meetings/{meeting}/statement";

    public static IEnumerable<NoticeAction> When(Recorded<MeetingEvent> recorded, MeetingView view)
    {
        var members = recorded.Event switch
        {
            MeetingEvent.Adjourned or MeetingEvent.LateRecordEnded or MeetingEvent.StatementsDue => view.Statements.Keys,

            // Those whom a correction names get its own notice.
            MeetingEvent.RecordCorrected e when view.State is Meeting.Adjourned => view.Statements.Keys.Except(e.Members),
            _ => [],
        };
        return members.OrderBy(member => member.Value, StringComparer.Ordinal).Select(member => Notify(view, member));
    }

    private static NoticeAction.Notify Notify(MeetingView view, MemberId member)
    {
        var plan = view.Plan!;
        var entries = string.Join(' ', view.StatementOf(member).OrderBy(entry => entry.Vote is null).Select(entry => entry.Text));
        var sentence = $"Check what others recorded in your name in “{plan.Title}”.";
        var notice = new Notice(Statement, SubjectId.Of(view.Meeting.Stream), plan.Title, sentence, AddressOf(view.Meeting))
        {
            Excerpt = Notice.Shorten(entries),
            Key = $"statement/{member}",
            Group = plan.Group,
        };
        return new(Audience.Of(member), notice) { Item = 4, IncludesActor = true, Claim = entries, IsUpdate = true };
    }
}
