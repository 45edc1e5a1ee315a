namespace CalCities.Collab.Testing;

/// <summary>The test clock, some time later. Its timers are real, since a silo lives by them.</summary>
public sealed class LaterClock : TestClock
{
    public TimeSpan Later { get; set; }

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Later;
}
