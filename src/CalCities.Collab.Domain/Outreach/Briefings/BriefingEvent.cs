namespace CalCities.Collab.Briefings;

/// <summary>Everything that can have happened to a briefing. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record BriefingEvent
{
    /// <summary>Moves: its title, time or length is another than before, so calendars must follow.</summary>
    [Kind("briefings.announced.v1")]
    public sealed record Announced(BriefingPlan Plan, bool Moves) : BriefingEvent;

    /// <summary>Registrations that named the partner, or answered the question, now go by its new wording.</summary>
    [Kind("briefings.renamed.v1")]
    public sealed record Renamed(PlanPart Part, string From, string To) : BriefingEvent;

    [Kind("briefings.called-off.v1")]
    public sealed record CalledOff(string Reason) : BriefingEvent;

    /// <summary>Without a place they wait, in the order of these events.</summary>
    [Kind("briefings.registered.v1")]
    public sealed record Registered(AttendeeId Attendee, Particulars Particulars, bool HasPlace) : BriefingEvent;

    [Kind("briefings.described.v1")]
    public sealed record Described(AttendeeId Attendee, Particulars Particulars) : BriefingEvent;

    [Kind("briefings.canceled.v1")]
    public sealed record Canceled(AttendeeId Attendee) : BriefingEvent;

    /// <summary>Canceled by the hub for as long as the member is suspended.</summary>
    [Kind("briefings.released.v1")]
    public sealed record Released(AttendeeId Attendee) : BriefingEvent;

    [Kind("briefings.moved-up.v1")]
    public sealed record MovedUp(AttendeeId Attendee) : BriefingEvent;

    [Kind("briefings.reached.v1")]
    public sealed record Reached(Milestone Milestone) : BriefingEvent;

    [Kind("briefings.moderator-set.v1")]
    public sealed record ModeratorSet(AttendeeId Attendee, bool Moderates) : BriefingEvent;

    [Kind("briefings.asked.v1")]
    public sealed record Asked(AttendeeId Attendee, string Words) : BriefingEvent;

    [Kind("briefings.voted-up.v1")]
    public sealed record VotedUp(AttendeeId Attendee, int Question) : BriefingEvent;

    [Kind("briefings.handled.v1")]
    public sealed record Handled(int Question, string Topic, string Answer, bool IsHidden) : BriefingEvent;

    [Kind("briefings.poll-added.v1")]
    public sealed record PollAdded(string Words, ImmutableArray<string> Choices) : BriefingEvent;

    [Kind("briefings.poll-edited.v1")]
    public sealed record PollEdited(int Poll, string Words, ImmutableArray<string> Choices) : BriefingEvent;

    [Kind("briefings.poll-removed.v1")]
    public sealed record PollRemoved(int Poll) : BriefingEvent;

    [Kind("briefings.poll-set.v1")]
    public sealed record PollSet(int Poll, bool IsOpen) : BriefingEvent;

    [Kind("briefings.poll-answered.v1")]
    public sealed record PollAnswered(AttendeeId Attendee, int Poll, int Choice) : BriefingEvent;

    [Kind("briefings.floor-given.v1")]
    public sealed record FloorGiven(string Speaker) : BriefingEvent;

    [Kind("briefings.shared.v1")]
    public sealed record Shared(SharedLink Link) : BriefingEvent;

    [Kind("briefings.unshared.v1")]
    public sealed record Unshared(string Address) : BriefingEvent;

    /// <summary>Minute: since 1970. Each is counted once for a person, however many pages they have open.</summary>
    [Kind("briefings.attended.v1")]
    public sealed record Attended(long Minute, ImmutableArray<AttendeeId> Attendees) : BriefingEvent;

    /// <summary>The hub was away for these minutes, the last of which is named. They count for those who waited for it.</summary>
    [Kind("briefings.outage-credited.v1")]
    public sealed record OutageCredited(int Minutes, long LastMinute, ImmutableArray<AttendeeId> Attendees) : BriefingEvent;

    [Kind("briefings.minutes-corrected.v1")]
    public sealed record MinutesCorrected(AttendeeId Attendee, int Minutes) : BriefingEvent;

    [Kind("briefings.polls-corrected.v1")]
    public sealed record PollsCorrected(AttendeeId Attendee, int Polls) : BriefingEvent;

    [Kind("briefings.certificate-issued.v1")]
    public sealed record CertificateIssued(AttendeeId Attendee, string Number) : BriefingEvent;

    [Kind("briefings.ended.v1")]
    public sealed record Ended : BriefingEvent;

    /// <summary>Only the first is emailed.</summary>
    [Kind("briefings.recap-published.v1")]
    public sealed record RecapPublished(Recap Recap, bool IsFirst) : BriefingEvent;
}

public enum Milestone
{
    RegistrationCloses = 0,
    DayBefore = 1,
    HourBefore = 2,
}

/// <summary>Summary: Markdown. Recording: a link, or empty.</summary>
public sealed record Recap(string Summary, string Recording);
