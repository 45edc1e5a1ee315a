using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Notices;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Asks the officers who did not enter it to confirm a record from paper, for as long as it waits.</summary>
public sealed class LateRecordNotices : INoticeRules<MeetingEvent, MeetingView>
{
    public static readonly NoticeType ToConfirm =
        new("late-record-to-confirm", InboxKind.Meetings, MeetingNotices.Changed.MayRead) { StandsAlone = true };

    private const string Key = "late-record";

    public static int Version => 1;

    public static IEnumerable<NoticeAction> When(Recorded<MeetingEvent> recorded, MeetingView view) => recorded.Event switch
    {
        MeetingEvent.LateRecordSubmitted e => [Ask(view.Meeting, view.Plan!, e)],
        MeetingEvent.LateRecordBegun or MeetingEvent.LateAttendanceListed or MeetingEvent.LateItemEntered or MeetingEvent.LateItemRemoved
            or MeetingEvent.LateRecordDiscarded or MeetingEvent.LateRecordConfirmed =>
            [new NoticeAction.Retract(SubjectId.Of(view.Meeting.Stream), Key)],
        _ => [],
    };

    private static NoticeAction.Notify Ask(MeetingId meeting, MeetingPlan plan, MeetingEvent.LateRecordSubmitted submitted)
    {
        var record = plan.LateRecord!;
        var sentence = $"{record.EnteredBy()} entered “{plan.Title}” from paper. Read the record and confirm it.";
        var notice = new Notice(ToConfirm, SubjectId.Of(meeting.Stream), plan.Title, sentence, $"/meetings/{meeting}/paper");
        var officers = Audiences.ChairsOf(plan.Group).Plus(Audience.Of(record.Officer)).Plus(Audience.Of(submitted.Secretary))
            .Except(Audience.Of(record.Authors));
        return new(officers, notice with { Key = Key, Group = plan.Group });
    }
}
