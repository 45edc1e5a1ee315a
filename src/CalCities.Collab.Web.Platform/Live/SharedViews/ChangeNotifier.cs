namespace CalCities.Collab.Live.SharedViews;

/// <summary>
/// Tells a shared view's subscribers that it has changed: at most twenty times a second, never twice at once, and a few pages at a
/// time, so that a ballot or a key never waits behind thousands of renderings.
/// </summary>
internal sealed class ChangeNotifier : IDisposable
{
    /// <summary>A shorter interval would make no difference to a reader, and each round renders every page.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);

    private const int PagesInATurn = 16;

    /// <summary>Pages render on half of the processors. The other half sends what was rendered, and takes commands.</summary>
    private static readonly ParallelOptions HalfTheProcessors =
        new() { MaxDegreeOfParallelism = Math.Max(1, Environment.ProcessorCount / 2) };

    private readonly Lock gate = new();
    private readonly TimeProvider clock;
    private readonly Func<ISubscriber[]> subscribers;
    private readonly ITimer timer;
    private long lastBegun;
    private bool isDue;
    private bool isUnderWay;
    private bool isDisposed;

    public ChangeNotifier(TimeProvider clock, Func<ISubscriber[]> subscribers)
    {
        this.clock = clock;
        this.subscribers = subscribers;

        // The last round is dated a minute back, so that the first one need not wait.
        lastBegun = clock.GetTimestamp() - (60 * clock.TimestampFrequency);
        timer = clock.CreateTimer(_ => Begin(), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
    }

    public void Notify()
    {
        lock (gate)
        {
            if (isDue)
                return;
            isDue = true;
            Schedule();
        }
    }

    public void Dispose()
    {
        lock (gate)
            isDisposed = true;
        timer.Dispose();
    }

    private void Schedule()
    {
        if (isUnderWay || isDisposed || !isDue)
            return;
        var wait = Interval - clock.GetElapsedTime(lastBegun);
        if (wait > TimeSpan.Zero)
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
            lastBegun = clock.GetTimestamp();
            isUnderWay = true;
            isDue = false;
        }

        ThreadPool.UnsafeQueueUserWorkItem(static notifier => _ = notifier.NotifyAll(), this, preferLocal: false);
    }

    private async Task NotifyAll()
    {
        try
        {
            var batches = subscribers().Chunk(PagesInATurn);
            await Parallel.ForEachAsync(batches, HalfTheProcessors, static async (batch, _) =>
            {
                foreach (var subscriber in batch)
                    subscriber.Changed();

                // Other work on the thread pool, such as a ballot, gets its turn between two batches.
                await Task.Yield();
            });
        }
        finally
        {
            lock (gate)
            {
                isUnderWay = false;
                Schedule();
            }
        }
    }
}
