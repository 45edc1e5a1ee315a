namespace CalCities.Collab.Kernel;

/// <summary>
/// The time since the start, added to the time of the start: it never goes back. Orleans files each new grain under the minute in which
/// it may be put away, and activates none while that minute lies before the last one that it has swept.
/// </summary>
internal sealed class SteadyClock : TimeProvider
{
    private readonly DateTimeOffset start = System.GetUtcNow();
    private readonly long since = System.GetTimestamp();

    public override DateTimeOffset GetUtcNow() => start + GetElapsedTime(since);
}
