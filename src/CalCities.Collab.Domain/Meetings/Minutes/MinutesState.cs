using System.Collections.Immutable;

namespace CalCities.Collab.Meetings;

/// <summary>
/// A meeting's minutes as deciding needs them. Lines: the versions of the events that are written there and may be corrected; Corrected:
/// how a line reads that was; Approved: by which meeting, once one has.
/// </summary>
[GenerateSerializer, Immutable, Alias("meetings.state.minutes")]
public sealed record MinutesState(ImmutableSortedSet<long> Lines, ImmutableSortedDictionary<long, string> Corrected,
    ImmutableArray<DateTimeOffset> Corrections, Approval? Approved)
{
    public static MinutesState Draft { get; } = new([], ImmutableSortedDictionary<long, string>.Empty, [], null);

    /// <summary>Approved, with no corrections left to enter: they don't change anymore.</summary>
    public bool AreFinal => Approved is { AwaitsCorrections: false };
}

/// <summary>The vote of a later meeting that adopted the minutes, and when; Corrections: how many had been made by then.</summary>
[GenerateSerializer, Immutable, Alias("meetings.state.approval")]
public sealed record Approval(MeetingId In, int Vote, string Title, DateTimeOffset Adopted, int Corrections)
{
    /// <summary>The motion said so, or the clerk had corrected them before the vote.</summary>
    public bool IsAsCorrected => Corrections > 0 || WasMovedAsCorrected;

    [Id(5)]
    public bool WasMovedAsCorrected { get; init; }

    /// <summary>The clerk has yet to finish entering the corrections.</summary>
    [Id(6)]
    public bool AwaitsCorrections { get; init; }
}
