using Microsoft.Extensions.DependencyInjection.Extensions;

namespace CalCities.Collab.Demo;

/// <summary>
/// The hub's clock in a demonstration, which may have its own day. While that is filled, it shows a time in the past. Timers run as usual.
/// </summary>
public sealed class DemoClock(TimeProvider real) : TimeProvider, IRewindableClock
{
    private const long Present = 0;

    /// <summary>Orleans times its own work by the real clock, also while the hub's is in the past.</summary>
    private static readonly string[] OrleansClocks =
    [
        TimeProviderNames.Grains, TimeProviderNames.Messaging, TimeProviderNames.SystemTimers, TimeProviderNames.Membership,
        TimeProviderNames.GrainDirectory,
    ];

    private long shownTicks = Present;

    /// <summary>From the machine's clock to this one's present; null where they are the same. Set before anything else starts.</summary>
    private TimeSpan? offset;

    public bool HasOwnDay => offset is not null;

    public TimeProvider Machine => real;

    public override long TimestampFrequency => real.TimestampFrequency;

    public bool IsInThePast => Volatile.Read(ref shownTicks) != Present;

    /// <summary>Makes it a host's clock.</summary>
    public void AddTo(IServiceCollection services)
    {
        services.RemoveAll<TimeProvider>().AddSingleton<TimeProvider>(this).AddSingleton(this);
        foreach (var name in OrleansClocks)
            services.AddKeyedSingleton(name, System);
    }

    /// <summary>Makes this time the present, from which the clock runs on.</summary>
    public void GoOnFrom(DateTimeOffset time) => offset = time - real.GetUtcNow();

    /// <summary>Stands still at this time. One that has yet to come is the present.</summary>
    public void StepTo(DateTimeOffset time) => Volatile.Write(ref shownTicks, time < PresentTime() ? time.UtcTicks : Present);

    public void ReturnToPresent() => Volatile.Write(ref shownTicks, Present);

    public override DateTimeOffset GetUtcNow() =>
        Volatile.Read(ref shownTicks) is not Present and var ticks ? new(ticks, TimeSpan.Zero) : PresentTime();

    public override long GetTimestamp() => real.GetTimestamp();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        real.CreateTimer(callback, state, dueTime, period);

    private DateTimeOffset PresentTime() => real.GetUtcNow() + (offset ?? TimeSpan.Zero);
}
