namespace CalCities.Collab.Design;

public enum TrackMark
{
    Open,
    Done,
    Now,
    Skipped,
    Ended,
}

/// <summary>One step of a <see cref="Track"/>. Empty lines are left out.</summary>
public sealed record TrackStep(string Name, TrackMark Mark, params string?[] Lines)
{
    /// <summary>The mark in words, where the lines don't say it.</summary>
    public string? Spoken { get; init; }

    public bool IsCurrent { get; init; }
}
