namespace CalCities.Collab.Meetings.Record;

/// <summary>
/// A line of the record in words, at the time of its event, as it was first written. Vote: the vote that it belongs to; IsTally: it tells
/// how an open one stands.
/// </summary>
public sealed record RecordLine(long Version, DateTimeOffset At, int? Item, int? Vote, bool IsTally, string Text)
{
    /// <summary>A later correction or undo replaced what it says.</summary>
    public bool IsSuperseded { get; init; }

    /// <summary>How the clerk set it right, the last time last.</summary>
    public ImmutableList<Correction> Corrections { get; init; } = [];

    /// <summary>As it reads now.</summary>
    public string Reads => Corrections is [.., var last] ? last.Words : Text;

    internal RecordLine With(MeetingEvent.LineCorrected corrected, DateTimeOffset at) =>
        this with { Corrections = Corrections.Add(new Correction(corrected.Words, corrected.Reason, corrected.By, at)) };
}

/// <summary>Other words for a line of the minutes: who set them, when, and why.</summary>
public sealed record Correction(string Words, string Reason, Byline By, DateTimeOffset At);
