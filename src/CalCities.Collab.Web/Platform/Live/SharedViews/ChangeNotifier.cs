namespace CalCities.Collab.Live;

/// <summary>
/// Tells a topic's pages that it has changed: at most twenty times a second, never twice at once, and a few pages at a time, so that a
/// ballot or a key never waits behind thousands of renderings.
/// </summary>
internal sealed class Telling : IDisposable
{
    /// <summary>Faster than this no reader sees a difference, and each telling renders every page.</summary>
    public static readonly TimeSpan Every = TimeSpan.FromMilliseconds(50);

    private const int PagesInATurn = 16;

    /// <summary>The other half sends what was rendered, and takes commands.</summary>
    private static readonly ParallelOptions HalfTheProcessors =
        new() { MaxDegreeOfParallelism = Math.Max(1, Environment.ProcessorCount / 2) };

    private readonly Lock gate = new();
    private readonly TimeProvider clock;
    private readonly Func<IWatcher[]> watchers;
    private readonly ITimer timer;
    private long lastBegun;
    private bool isDue;
    private bool isUnderWay;
    private bool isDisposed;

    public Telling(TimeProvider clock, Func<IWatcher[]> watchers)
    {
        (this.clock, this.watchers) = (clock, watchers);
        lastBegun = clock.GetTimestamp() - (60 * clock.TimestampFrequency);
        timer = clock.CreateTimer(_ => Begin(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    public void Ask()
    {
        lock (gate)
        {
            if (isDue)
                return;
            isDue = true;
            Plan();
        }
    }

    public void Dispose()
    {
        lock (gate)
            isDisposed = true;
        timer.Dispose();
    }

    private void Plan()
    {
        if (isUnderWay || isDisposed || !isDue)
            return;
        if (Every - clock.GetElapsedTime(lastBegun) is { Ticks: > 0 } wait)
            timer.Change(wait, Timeout.InfiniteTimeSpan);
        else
            Begin();
    }

    private void Begin()
    {
        lock (gate)
        {
            if (isUnderWay || !isDue)
                return;
            (isUnderWay, isDue, lastBegun) = (true, false, clock.GetTimestamp());
        }

        ThreadPool.UnsafeQueueUserWorkItem(static telling => _ = telling.TellAll(), this, preferLocal: false);
    }

    private async Task TellAll()
    {
        try
        {
            await Parallel.ForEachAsync(watchers().Chunk(PagesInATurn), HalfTheProcessors, static async (some, _) =>
            {
                foreach (var watcher in some)
                    watcher.Changed();
                await Task.Yield();
            });
        }
        finally
        {
            lock (gate)
            {
                isUnderWay = false;
                Plan();
            }
        }
    }
}
