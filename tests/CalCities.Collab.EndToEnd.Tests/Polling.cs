using System.Diagnostics;

namespace CalCities.Collab;

/// <summary>Looks again and again, as a proxy does.</summary>
internal static class Polling
{
    private static readonly TimeSpan Every = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan Limit = Effort.Patience;

    /// <summary>Waits until something holds, and tells in the test's output how long that took.</summary>
    public static async Task Until(string what, Func<Task<bool>> holds, int slowness = 1)
    {
        var since = Stopwatch.StartNew();
        using var poll = new PeriodicTimer(Every);
        while (!await holds() && await poll.WaitForNextTickAsync())
            Assert.True(since.Elapsed < slowness * Limit, $"Not within {slowness * Limit}: {what}.");
        TestContext.Current.TestOutputHelper?.WriteLine($"After {since.Elapsed.TotalSeconds:N1} s: {what}.");
    }

    /// <summary>Checks something for as long as a fault is to last.</summary>
    public static async Task Throughout(TimeSpan time, Func<Task> check)
    {
        var since = Stopwatch.StartNew();
        using var poll = new PeriodicTimer(Every);
        while (since.Elapsed < time && await poll.WaitForNextTickAsync())
            await check();
    }
}
