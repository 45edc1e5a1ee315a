using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Record;

/// <summary>The steps as a correction wants them. <see cref="JournalReplay"/> works out what follows for the others.</summary>
internal sealed class JournalEdit(List<Recorded<MeetingEvent>> steps)
{
    public List<Recorded<MeetingEvent>> Steps => steps;

    /// <inheritdoc cref="MeetingEvent.RecordCorrected.What" />
    public string What { get; set; } = "";

    /// <inheritdoc cref="MeetingEvent.RecordCorrected.Members" />
    public List<MemberId> Members { get; } = [];

    /// <inheritdoc cref="MeetingEvent.RecordCorrected.DaysMoved" />
    public int DaysMoved { get; set; }

    /// <summary>
    /// The proposer's own ballots in the roll calls that she entered. She typed them like the others, so she may correct them too.
    /// </summary>
    public IReadOnlySet<(int Vote, MemberId Seat)> TypedByProposer { get; init; } = new HashSet<(int, MemberId)>();

    public int? Voids { get; set; }

    /// <summary>What the chair really declared in a voice vote.</summary>
    public (int Vote, VoteOutcome Outcome)? Declared { get; set; }

    /// <summary>A step that must be in the record afterward, and what to say if it doesn't fit.</summary>
    public (MeetingEvent Step, Refusal Otherwise)? Needs { get; set; }

    /// <summary>-1 if there is no such line.</summary>
    public int PlaceOf(long line) => Journal.StepAt(steps, line) is { } step ? steps.LastIndexOf(step) : -1;

    public void Replace(int place, MeetingEvent step) => steps[place] = steps[place] with { Event = step };

    /// <summary>The new step joins the line of the one after it.</summary>
    public void Insert(int place, MeetingEvent step, MemberId by, DateTimeOffset? at)
    {
        var line = steps[Math.Min(place, steps.Count - 1)];
        steps.Insert(place, line with { Actor = new(by, null), Time = at ?? line.Time, Event = step });
    }
}
