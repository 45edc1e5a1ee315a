namespace CalCities.Collab.Live.SharedViews;

/// <summary>A query's unfiltered result, and a position of the log that it includes.</summary>
internal sealed record QuerySnapshot<T>(T? Result, long Position) where T : class;

/// <summary>A query of an index, run once for all pages of this host, and again when <see cref="IndexFeed"/> reports a change.</summary>
internal sealed class SharedQuery<T>(LiveTopics topics, object key, string topic, Func<CancellationToken, Task<T>> query)
    : SharedView(topics, key), ISharedQuery
    where T : class
{
    public static readonly TimeSpan QueryEvery = TimeSpan.FromMilliseconds(250);

    private int isDue = 1;
    private long lastQuery = -1;
    private ITimer? postponed;

    public string Topic => topic;
    public QuerySnapshot<T> Now { get; private set; } = new(null, -1);
    public IndexFeed Feed { get; private set; } = null!;

    protected override bool IsWorthKeeping => false;

    /// <summary>The feed's state has changed, which pages show as the list's.</summary>
    public void Changed() => NotifySubscribers();

    /// <summary>Runs the query again. A costly one is postponed for as long as its result asks.</summary>
    public void Invalidate()
    {
        lock (Gate)
        {
            if (Now.Result is ICostlyList costly && costly.Rest - Clock.GetElapsedTime(lastQuery) is { Ticks: > 0 } left)
                postponed ??= Clock.CreateTimer(_ => RunIfPostponed(), null, left, Timeout.InfiniteTimeSpan);
            else
                RunSoon();
        }
    }

    public void RunIfPostponed()
    {
        lock (Gate)
        {
            if (postponed is null)
                return;
            postponed.Dispose();
            postponed = null;
            RunSoon();
        }
    }

    /// <summary>Waits until the result includes a position; false if that takes too long.</summary>
    public async Task<bool> Reach(long position, TimeSpan atMost, CancellationToken cancel)
    {
        var since = Clock.GetTimestamp();
        if (!await Feed.Reach(topic, position, atMost, cancel))
            return false;
        if (Now.Position < position)
            RunSoon();
        return await WaitUntil(() => Now.Position >= position, atMost - Clock.GetElapsedTime(since), cancel);
    }

    protected override void Start() => Feed = Topics.Join(IndexFeed.Key, () => new IndexFeed(Topics), this);

    protected override async Task Update(bool renew)
    {
        await Feed.Ready.WaitAsync(Stopping);
        // After a failure the query is still due.
        if (Interlocked.Exchange(ref isDue, 0) == 0 && State == LiveState.Live)
            return;
        if (lastQuery >= 0 && QueryEvery - Clock.GetElapsedTime(lastQuery) is { Ticks: > 0 } wait)
            await Task.Delay(wait, Clock, Stopping);
        lastQuery = Clock.GetTimestamp();
        var position = Feed.Reached(topic);
        Now = new(await query(Stopping), position);
        NotifySubscribers();
    }

    protected override Task End()
    {
        postponed?.Dispose();
        Feed.Leave(this);
        return Task.CompletedTask;
    }

    private void RunSoon()
    {
        Interlocked.Exchange(ref isDue, 1);
        Wake();
    }
}
