namespace CalCities.Collab.Live.SharedViews;

/// <summary>What has changed in the indexes, followed once for all lists of this host.</summary>
internal sealed class IndexFeed(LiveTopics topics) : SharedView(topics, Key), IIndexFollower
{
    public const string Key = "indexes";

    private static readonly TimeSpan FirstAsk = TimeSpan.FromMilliseconds(25);
    private static readonly TimeSpan LongestAsk = TimeSpan.FromMilliseconds(250);

    private IIndexFollower? reference;
    private long noticed;
    private volatile FeedReached reached = new(0, 0, 0, []);

    protected override bool IsWorthKeeping => State == LiveState.Live;

    /// <summary>A position that a topic's index is known to have reached.</summary>
    public long Reached(string topic) => reached.Of(IndexOf(topic));

    Task IIndexFollower.Changed(ImmutableArray<string> changed, long after, FeedReached now)
    {
        bool gap;
        FeedReached before;
        lock (Gate)
        {
            if (now.Progress <= noticed)
                return Task.CompletedTask;
            gap = after > noticed;
            noticed = now.Progress;
            before = reached;
            Learn(now);
        }

        // A list whose index has caught up stops saying that it is updating, even if none of its rows changed.
        QueryAgain(topic => gap || changed.Contains(topic, StringComparer.Ordinal)
            || (!before.Lagging.IsEmpty && before.IsLagging(IndexOf(topic)) && !now.IsLagging(IndexOf(topic))));
        return Task.CompletedTask;
    }

    Task IIndexFollower.Left()
    {
        Renew();
        return Task.CompletedTask;
    }

    /// <summary>Waits until a topic's index has reached a position, asking the runner itself if no hint says so.</summary>
    public async Task<bool> Reach(string topic, long position, TimeSpan atMost, CancellationToken cancel)
    {
        var since = Clock.GetTimestamp();
        for (var pause = FirstAsk; Reached(topic) < position; pause = pause * 2 < LongestAsk ? pause * 2 : LongestAsk)
        {
            if (Clock.GetElapsedTime(since) >= atMost)
                return false;
            await Task.Delay(pause, Clock, cancel);
            try
            {
                var answer = await Source.Feed.Reached().WaitAsync(atMost, Clock, cancel);
                lock (Gate)
                    Learn(answer);
            }
            catch (Exception failure) when (failure is not OperationCanceledException) // Asked again until the time is up.
            {
                Logger.LogDebug(failure, "The feed's runner doesn't answer.");
            }
        }

        return true;
    }

    protected override async Task Update(bool renew)
    {
        if (!renew)
            return;
        var answer = await Source.Feed.Follow(reference ??= Source.Reference<IIndexFollower>(this));
        lock (Gate)
        {
            // Lower than before: the indexes are being rebuilt, or a hint has overtaken this answer. The lists are asked again.
            if (answer.Progress == noticed)
                return;
            (noticed, reached) = (answer.Progress, answer);
        }

        QueryAgain(_ => true);
    }

    protected override Task End() => Unfollow(reference, Source.Feed.Unfollow);

    private static string IndexOf(string topic) => topic.Split('/', 2)[0];

    /// <summary>Answers and hints arrive in any order. Called under the gate.</summary>
    private void Learn(FeedReached now)
    {
        if (now.Progress >= reached.Progress)
            reached = now;
    }

    private void QueryAgain(Func<string, bool> changed)
    {
        foreach (var list in Subscribers().OfType<ISharedQuery>())
        {
            if (changed(list.Topic))
                list.Invalidate();
        }
    }
}

/// <summary>A list that is queried again when the index says so.</summary>
internal interface ISharedQuery : ISubscriber
{
    string Topic { get; }

    void Invalidate();
}
