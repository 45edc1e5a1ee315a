namespace CalCities.Collab.Meetings.Preparing;

/// <summary>
/// The seat holders who were excused from a meeting, and those who sent regrets. It belongs to the plan, so it is there before the roll
/// is opened and outlasts a roll that is closed again. Someone who comes after all stays listed: <see cref="Turnouts"/> sorts that out.
/// </summary>
public sealed record Absences(ImmutableArray<MemberId> Excused, ImmutableArray<MemberId> Regrets)
{
    public static Absences None { get; } = new([], []);

    public ImmutableArray<Acceptance> Accepted { get; init; } = [];

    /// <summary>When those who hadn't answered the invitation were last asked to, since the meeting last changed.</summary>
    public DateTimeOffset? RemindedAt { get; init; }

    /// <summary>The discussions in which the members were asked for a stance, and when the rest were last reminded.</summary>
    public ImmutableArray<Threads.ThreadId> Discussions { get; init; } = [];

    public DateTimeOffset? RemindedOfStancesAt { get; init; }

    /// <summary>When bills were last put on the agenda with their discussions.</summary>
    public DateTimeOffset? AskedForStancesAt { get; init; }

    internal Absences After(Recorded<MeetingEvent> recorded) => recorded.Event switch
    {
        MeetingEvent.Excused e => NotComing(e.Seat) with { Excused = Excused.Add(e.Seat) },
        MeetingEvent.ExcuseUndone e => this with { Excused = Excused.Remove(e.Seat) },
        MeetingEvent.RegretsSent e => NotComing(e.Seat) with { Regrets = Regrets.Add(e.Seat) },
        MeetingEvent.RegretsTakenBack e => this with { Regrets = Regrets.Remove(e.Seat) },
        MeetingEvent.InvitationAccepted e => this with { Accepted = NotComing(e.Seat).Accepted.Add(new(e.Seat, e.Starts)) },
        MeetingEvent.AcceptanceTakenBack e => NotComing(e.Seat),
        MeetingEvent.AnswersRequested => this with { RemindedAt = recorded.Time },
        MeetingEvent.StancesRequested e => this with
        {
            Discussions = [.. Discussions.Union(e.Discussions).TakeLast(MeetingLimits.MaxItems)],
            RemindedOfStancesAt = e.IsReminder ? recorded.Time : RemindedOfStancesAt,
            AskedForStancesAt = e.IsReminder ? AskedForStancesAt : recorded.Time,
        },
        MeetingEvent.Rearranged => this with { RemindedAt = null },
        _ => throw MeetingFold.CannotFollow(recorded),
    };

    private Absences NotComing(MemberId seat) => this with { Accepted = Accepted.RemoveAll(one => one.Seat == seat) };
}

/// <summary>A seat's holder said that they will come to the meeting if it starts then.</summary>
public sealed record Acceptance(MemberId Seat, DateTimeOffset Starts);
