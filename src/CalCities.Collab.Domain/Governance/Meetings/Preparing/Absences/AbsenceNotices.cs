using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Notices;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Tells the chair of a member's regrets, and the member that they are excused.</summary>
public sealed class AbsenceNotices : INoticeRules<MeetingEvent, MeetingView>
{
    public static readonly NoticeType Regrets = new("regrets-sent", InboxKind.Meetings, NoticeType.AnyMember);
    public static readonly NoticeType Excused = new("absence-excused", InboxKind.Meetings, NoticeType.AnyMember);

    public static int Version => 3;

    public static IEnumerable<NoticeAction> When(Recorded<MeetingEvent> recorded, MeetingView view) => recorded.Event switch
    {
        MeetingEvent.RegretsSent e =>
        [
            new Notify(Audiences.ChairsOf(view.Plan!.Group),
                About(view, Regrets, e.Seat, $"{e.By.DisplayName} can’t attend “{view.Plan.Title}”. You can excuse the absence.")),
        ],
        MeetingEvent.Excused e =>
        [
            new Notify(Audience.Of(e.Seat), About(view, Excused, e.Seat, $"Your absence from “{view.Plan!.Title}” is excused."))
            {
                Claim = "excused",
            },
        ],
        MeetingEvent.RegretsTakenBack e => [new Retract(SubjectOf(view), KeyOf(Regrets, e.Seat))],
        MeetingEvent.ExcuseUndone e => [new Withdraw(SubjectOf(view), KeyOf(Excused, e.Seat))],
        MeetingEvent.Rearranged => new[] { Regrets, Excused }.Select(type => new Revise(SubjectOf(view), type.Name, Schedule(view))),
        _ => [],
    };

    private static Notice About(MeetingView view, NoticeType type, MemberId seat, string sentence) =>
        new(type, SubjectOf(view), view.Plan!.Title, sentence, $"/meetings/{view.Meeting}")
        {
            Excerpt = Schedule(view),
            Key = KeyOf(type, seat),
            Group = view.Plan.Group,
        };

    private static string Schedule(MeetingView view) => $"{view.Plan!.GroupName}, {California.Appointment(view.Plan.Starts)}";

    private static SubjectId SubjectOf(MeetingView view) => SubjectId.Of(view.Meeting.Stream);

    internal static string KeyOf(NoticeType type, MemberId seat) => $"{type.Name}/{seat.Value}";
}
