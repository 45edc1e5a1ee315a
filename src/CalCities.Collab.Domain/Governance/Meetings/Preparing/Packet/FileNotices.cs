using CalCities.Collab.Inbox;
using CalCities.Collab.Notices;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Tells a body of files that come after its agenda was posted, once a day at most.</summary>
public sealed class FileNotices : INoticeRules<MeetingEvent, MeetingView>
{
    public static readonly NoticeType FileAdded =
        new("packet-file-added", InboxKind.Meetings, MeetingNotices.Changed.MayRead) { IsForCalendar = true };

    internal const string Key = "files";

    public static int Version => 1;

    /// <summary>It doesn't name the file, which may have been uploaded by mistake.</summary>
    public static IEnumerable<NoticeAction> When(Recorded<MeetingEvent> recorded, MeetingView view)
    {
        var changed = (recorded.Event as MeetingEvent.FileAttached)?.Item ?? (recorded.Event as MeetingEvent.FileReplaced)?.Item;
        if (changed is not { } item || view.Plan is not { Revision: > 0 } plan)
            return [];
        var sentence = $"The packet for “{plan.Title}” has a new file. Download it again.";
        var excerpt = FormattableString.Invariant($"Item {plan.NumberOf(item)}: {plan.Find(item)!.Text.Title}");
        var key = FormattableString.Invariant($"{Key}/{California.Day(recorded.Time):o}");
        var tell = MeetingNotices.NotifyBody(view, FileAdded, sentence, excerpt, key);
        return [tell with { Notice = tell.Notice with { Address = $"/meetings/{view.Meeting}/packet" }, Once = new() }];
    }
}
