using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Notices;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Invites a body's seats to its meetings, and reminds them.</summary>
public sealed class InvitationNotices : INoticeRules<MeetingEvent, MeetingView>
{
    public static readonly NoticeType Invited = new("meeting-invitation", InboxKind.Meetings, HasSeat)
    {
        StandsAlone = true,
        IsEmailOnly = true,
        IsForCalendar = true,
        CalendarEffect = CalendarEffect.AddsOrUpdates,
    };

    public static readonly NoticeType Uninvited = Invited with
    {
        Name = "meeting-invitation-withdrawn",
        MayRead = (profile, notice) => !HasSeat(profile, notice),
        CalendarEffect = CalendarEffect.Uninvites,
    };

    public static readonly NoticeType Reminded = Invited with { Name = "meeting-reminder", CalendarEffect = CalendarEffect.None };

    public static readonly NoticeType AskedToAnswer = new("meeting-answer-requested", InboxKind.Meetings, Votes) { IsForCalendar = true };

    private const string Key = "invitation", AnswerKey = $"{Key}/answer";

    /// <summary>Quiet hours can hold a cancellation this long, and its reader's seat may end meanwhile.</summary>
    private static readonly TimeSpan LongestWait = TimeSpan.FromDays(1);

    public static int Version => 3;

    public static IEnumerable<NoticeAction> When(Recorded<MeetingEvent> recorded, MeetingView view)
    {
        if (view.Plan is not { } plan)
            return [];
        var (subject, seats) = (SubjectId.Of(view.Meeting.Stream), Audiences.UnmutedSeatsOf(plan.Group));
        return recorded.Event switch
        {
            MeetingEvent.Scheduled => [Invite(seats), .. SaveUntil(plan.Starts, plan.Starts)],
            MeetingEvent.Rearranged => [.. Update(), .. SaveUntil(plan.Starts, plan.Starts)],
            MeetingEvent.Cancelled => [.. Update(), .. SaveUntil(recorded.Time, recorded.Time + LongestWait)],
            MeetingEvent.Adjourned => SaveUntil(recorded.Time, recorded.Time),
            MeetingEvent.ReminderSent => [Remind(Reminded, plan.Absences.Regrets, $"“{plan.Title}” is coming up.")],
            MeetingEvent.InvitationAccepted e => [new Done(subject, AnswerKey, e.Seat)],
            MeetingEvent.RegretsSent e => [new Done(subject, AnswerKey, e.Seat)],
            MeetingEvent.AnswersRequested =>
            [
                Remind(AskedToAnswer, plan.Absences.Accepted.Select(one => one.Seat).Concat(plan.Absences.Regrets)
                    .Concat(plan.Absences.Excused).Where(seat => plan.AnswerOf(seat) != Rsvp.Undecided),
                    $"Are you coming to “{plan.Title}”? Let the chair know."),
            ],
            _ => [],
        };

        Notice Invitation() => About(Invited, $"You are invited to “{plan.Title}”.");

        Notify Invite(Audience to) => new(to, Invitation()) { IncludesActor = true };

        // The notice of a change reaches neither whoever made it nor those who accepted and then muted the group.
        NoticeAction[] Update()
        {
            var muted = Audience.Of(plan.Absences.Accepted.Select(one => one.Seat)).Among(Audiences.SeatsOf(plan.Group)).Except(seats);
            return
            [
                new Expire(subject, Key) { Except = Uninvited },
                Invite(Audience.Of(recorded.Actor.Member).Among(seats)),
                Invite(plan.Absences.Accepted.IsEmpty ? Audience.Nobody : muted) with { OnlyWith = Uninvited },
            ];
        }

        NoticeAction[] SaveUntil(DateTimeOffset invites, DateTimeOffset uninvites) =>
        [
            new Save(InvitationsOf(plan.Group), Invitation(), invites),
            new Save(WithdrawalsOf(plan.Group), About(Uninvited, $"Your invitation to “{plan.Title}” is withdrawn."), uninvites),
        ];

        Notify Remind(NoticeType type, IEnumerable<MemberId> except, string sentence) =>
            new(seats.Except(Audience.Of(except)), About(type, sentence));

        Notice About(NoticeType type, string sentence) => new(type, subject, plan.Title, sentence, $"/meetings/{view.Meeting}")
        {
            Excerpt = $"{plan.GroupName}, {California.Appointment(plan.Starts)}",
            Key = type == AskedToAnswer ? AnswerKey : Key,
            Group = plan.Group,
            Due = plan.Starts,
        };
    }

    /// <summary>Invites to each of the group's coming meetings.</summary>
    internal static NotifySaved InviteToAll(Audience to, GroupId group) => new(to, InvitationsOf(group)) { OnlyWith = Uninvited };

    internal static NotifySaved UninviteFromAll(Audience to, GroupId group) => new(to, WithdrawalsOf(group)) { OnlyWith = Uninvited };

    private static string InvitationsOf(GroupId group) => $"invitations/{group}";

    private static string WithdrawalsOf(GroupId group) => $"withdrawals/{group}";

    private static bool HasSeat(Profile profile, Notice notice) =>
        notice.Group is { } group && profile.RoleIn(group) is not null;

    private static bool Votes(Profile profile, Notice notice) => notice.Group is { } group && AbsenceRights.Votes(profile, group);
}
