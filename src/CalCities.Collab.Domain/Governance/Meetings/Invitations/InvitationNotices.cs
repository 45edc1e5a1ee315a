using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.Notices;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Meetings;

/// <summary>Invites a body's seats to its meetings, and reminds them.</summary>
public sealed class InvitationNotices : INoticeRules<MeetingEvent, MeetingView>
{
    public static readonly NoticeType Invited = new("meeting-invitation", InboxKind.Meetings, HasSeat)
    {
        StandsAlone = true,
        IsEmailOnly = true,
        IsForCalendar = true,
    };

    public static readonly NoticeType Reminded = Invited with { Name = "meeting-reminder" };

    public static readonly NoticeType AskedToAnswer = new("meeting-answer-requested", InboxKind.Meetings, Votes) { IsForCalendar = true };

    private const string Key = "invitation";

    public static int Version => 1;

    public static IEnumerable<NoticeAction> When(Recorded<MeetingEvent> recorded, MeetingView view)
    {
        if (view.Plan is not { } plan)
            return [];
        var (subject, seats) = (SubjectId.Of(view.Meeting.Stream), Audiences.UnmutedSeatsOf(plan.Group));
        return recorded.Event switch
        {
            MeetingEvent.Scheduled => [Invite(seats)],
            // Everyone else gets the change with its notice. Whoever made it has a calendar too.
            MeetingEvent.Rearranged or MeetingEvent.Cancelled =>
                [new Expire(subject, Key), Invite(Audience.Of(recorded.Actor.Member).Among(seats))],
            MeetingEvent.ReminderSent => [Remind(Reminded, plan.Absences.Regrets, $"“{plan.Title}” is coming up.")],
            MeetingEvent.AnswersRequested =>
            [
                Remind(AskedToAnswer, plan.Absences.Accepted.Select(one => one.Seat).Concat(plan.Absences.Regrets)
                    .Concat(plan.Absences.Excused).Where(seat => plan.AnswerOf(seat) != Rsvp.Undecided),
                    $"Are you coming to “{plan.Title}”? Let the chair know."),
            ],
            _ => [],
        };

        Tell Invite(Audience to) => new(to, About(Invited, $"You are invited to “{plan.Title}”.")) { IncludesActor = true };

        Tell Remind(NoticeType type, IEnumerable<MemberId> except, string sentence) =>
            new(seats.Except(Audience.Of(except)), About(type, sentence));

        Notice About(NoticeType type, string sentence) => new(type, subject, plan.Title, sentence, $"/meetings/{view.Meeting}")
        {
            Excerpt = $"{plan.GroupName}, {California.Appointment(plan.Starts)}",
            Key = Key,
            Group = plan.Group,
            Due = plan.Starts,
        };
    }

    private static bool HasSeat(Standing standing, Notice notice) =>
        notice.Group is { } group && standing.RoleIn(group) is not null;

    private static bool Votes(Standing standing, Notice notice) => notice.Group is { } group && AbsenceRights.Votes(standing, group);
}
