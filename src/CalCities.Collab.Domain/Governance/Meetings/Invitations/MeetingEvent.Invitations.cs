using CalCities.Collab.Members;

namespace CalCities.Collab.Meetings;

public abstract partial record MeetingEvent
{
    /// <summary>It counts for as long as the meeting starts then.</summary>
    [GenerateSerializer, Immutable, Alias("meetings.invitation-accepted.v1")]
    public sealed record InvitationAccepted(MemberId Seat, DateTimeOffset Starts) : MeetingEvent;

    [GenerateSerializer, Immutable, Alias("meetings.acceptance-taken-back.v1")]
    public sealed record AcceptanceTakenBack(MemberId Seat) : MeetingEvent;

    /// <summary>Those who haven't answered were asked to.</summary>
    [GenerateSerializer, Immutable, Alias("meetings.answers-requested.v1")]
    public sealed record AnswersRequested : MeetingEvent;

    /// <summary>The meeting is near, and its members are reminded of it.</summary>
    [GenerateSerializer, Immutable, Alias("meetings.reminder-sent.v1")]
    public sealed record ReminderSent : MeetingEvent;
}
