using System.Globalization;

namespace CalCities.Collab.Demo;

/// <summary>
/// Sets the clock before the cluster starts. A new demonstration begins on its own morning, while its bills' session is under way, and a
/// later start goes on from its last event. One that began on a real day keeps the real clock.
/// </summary>
/// <param name="wantsOwnDay">Only an empty database asks.</param>
internal sealed class DemoDay(DemoClock clock, LogQueries log, bool wantsOwnDay) : IHostedLifecycleService
{
    /// <summary>The id of the first command holds the day from which all dates count.</summary>
    public const string FirstCommand = "'first-day-'yyyy-MM-dd";

    /// <summary>A Wednesday, when Assembly Appropriations meets. No release is old enough to have begun on that day by itself.</summary>
    public static readonly DateTimeOffset FirstMorning = California.At(new(2026, 3, 11), new(9, 40));

    /// <summary>Null in an empty hub, and in one that an earlier version filled.</summary>
    public static async Task<DateOnly?> FirstDay(LogQueries log, CancellationToken cancel)
    {
        var id = await log.FirstCommand(Cast.Staff.Stream, cancel) ?? "";
        return DateOnly.TryParseExact(id.Split(':')[^1], FirstCommand, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
            ? day
            : null;
    }

    public async Task StartingAsync(CancellationToken cancellationToken)
    {
        var last = await log.LastTime(cancellationToken);
        if (last is null ? wantsOwnDay : await FirstDay(log, cancellationToken) == California.Day(FirstMorning))
            clock.GoOnFrom(last > FirstMorning ? last.Value : FirstMorning);
    }

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
