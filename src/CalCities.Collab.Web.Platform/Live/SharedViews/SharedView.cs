using System.Diagnostics.CodeAnalysis;
using System.Threading.Channels;
using CalCities.Collab.Live.Subscriptions;

namespace CalCities.Collab.Live.SharedViews;

/// <summary>Whoever reads a shared view. It is called on a pool thread; it may render, but waits for nothing.</summary>
internal interface ISubscriber
{
    void Changed();
}

/// <summary>
/// A value that this host keeps up to date once for all its pages: a stream's view, or a query's result. It is unfiltered, so pages get it
/// through a <see cref="Subscription"/>. One loop updates it and retries what fails, from its first subscriber until after its last.
/// </summary>
[SuppressMessage("Design", "CA1001", Justification = "It ends itself, with all it holds, when it has no subscriber.")]
internal abstract class SharedView
{
    /// <summary>A grain forgets its followers after sixty seconds: two renewals may be lost.</summary>
    public static readonly TimeSpan RenewEvery = TimeSpan.FromSeconds(20);

    /// <summary>People go back to what they have just read; folding it again costs more than keeping it this long.</summary>
    public static readonly TimeSpan KeepUnwatched = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan FirstPause = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(5);

    private readonly Channel<bool> wake =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });
    private readonly CancellationTokenSource stop = new();
    private readonly TaskCompletionSource ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly HashSet<ISubscriber> subscribers = [];
    private readonly object key;
    private readonly ITimer idle;
    private readonly ChangeNotifier notifier;
    private TaskCompletionSource? nextChange;

    /// <summary>Completing this ends the pause after a failure.</summary>
    private volatile TaskCompletionSource? retryNow;

    private bool started;
    private bool isIdle;
    private bool dropped;

    /// <summary>This flag is 1 while the view must register with its grain again.</summary>
    private int renewalDue = 1;

    protected SharedView(LiveTopics topics, object key)
    {
        Topics = topics;
        this.key = key;
        idle = Clock.CreateTimer(_ => Drop(evenIfWatched: false), null, Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
        notifier = new(Clock, Subscribers);
    }

    /// <summary>Guards what hints, the loop and the pages share; nothing waits under it, and no page's code runs under it.</summary>
    protected Lock Gate { get; } = new();

    protected LiveTopics Topics { get; }
    protected TimeProvider Clock => Topics.Clock;
    protected ILiveSource Source => Topics.Source;
    protected ILogger Logger => Topics.Logger;
    protected CancellationToken Stopping => stop.Token;
    protected int SubscriberCount => subscribers.Count;

    /// <summary>Completes with the first state that isn't loading.</summary>
    public Task Ready => ready.Task;

    public LiveState State { get; private set; }

    /// <summary>Joins, and starts following with the first to join; false when the view has just been dropped.</summary>
    public bool TryJoin(ISubscriber subscriber)
    {
        lock (Gate)
        {
            if (dropped)
                return false;
            if (isIdle)
                Topics.RemoveIdle(this);
            isIdle = false;
            subscribers.Add(subscriber);
            idle.Change(Timeout.InfiniteTimeSpan, Timeout.InfiniteTimeSpan);
            if (!started)
            {
                started = true;
                Start();
                wake.Writer.TryWrite(true);
                _ = Task.Run(Run, CancellationToken.None);
            }

            return true;
        }
    }

    public virtual void Leave(ISubscriber subscriber)
    {
        var toDrop = this;
        lock (Gate)
        {
            var wasSubscribed = subscribers.Remove(subscriber);
            if (!wasSubscribed || subscribers.Count > 0 || dropped)
                return;
            if (IsWorthKeeping)
            {
                isIdle = true;
                idle.Change(KeepUnwatched, Timeout.InfiniteTimeSpan);
                toDrop = Topics.AddIdle(this);
            }
        }

        toDrop?.Drop(evenIfWatched: false);
    }

    /// <summary>Stops even if it has subscribers; completes when its grain knows.</summary>
    public Task Stop()
    {
        Drop(evenIfWatched: true);
        return ended.Task;
    }

    /// <summary>Follows again now: a host has come or gone, or the grain has moved.</summary>
    public virtual void Renew()
    {
        Interlocked.Exchange(ref renewalDue, 1);
        retryNow?.TrySetResult();
        Wake();
    }

    /// <summary>False for what would only fill memory: streams that don't exist, views that are broken.</summary>
    protected abstract bool IsWorthKeeping { get; }

    /// <summary>Called once, when the first page joins.</summary>
    protected virtual void Start()
    {
    }

    /// <summary>Registers with its grain if that is due, then reads what is missing. If it throws, it is called again.</summary>
    protected abstract Task Update(bool renew);

    /// <summary>Called once when nobody will watch any more.</summary>
    protected abstract Task End();

    protected async Task Unfollow<TFollower>(TFollower? reference, Func<TFollower, Task> unfollow) where TFollower : IGrainObserver
    {
        if (reference is null)
            return;
        try
        {
            await unfollow(reference);
        }
        finally
        {
            Source.Release(reference);
        }
    }

    protected void Wake() => wake.Writer.TryWrite(true);

    protected void NotifySubscribers()
    {
        lock (Gate)
        {
            nextChange?.SetResult();
            nextChange = null;
        }

        notifier.Notify();
    }

    /// <summary>Waits until a change makes the condition true; false if that takes too long, or the view is broken.</summary>
    protected async Task<bool> WaitUntil(Func<bool> condition, TimeSpan atMost, CancellationToken cancel)
    {
        var startedAt = Clock.GetTimestamp();
        while (true)
        {
            var left = atMost - Clock.GetElapsedTime(startedAt);
            if (left <= TimeSpan.Zero)
                break;

            Task changed;
            lock (Gate)
            {
                if (condition() || State == LiveState.Broken)
                    break;
                nextChange ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
                changed = nextChange.Task;
            }

            await changed.WaitAsync(left, Clock, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            cancel.ThrowIfCancellationRequested();
        }

        return condition();
    }

    protected void SetState(LiveState state)
    {
        lock (Gate)
        {
            if (State == state || State == LiveState.Broken)
                return;
            State = state;
        }

        ready.TrySetResult();
        NotifySubscribers();
    }

    protected ISubscriber[] Subscribers()
    {
        lock (Gate)
            return [.. subscribers];
    }

    private void Drop(bool evenIfWatched)
    {
        lock (Gate)
        {
            var isStillNeeded = subscribers.Count > 0 && !evenIfWatched;
            if (isStillNeeded || dropped)
                return;
            dropped = true;
            if (isIdle)
                Topics.RemoveIdle(this);
        }

        Topics.Forget(key, this);
        idle.Dispose();
        notifier.Dispose();
        stop.Cancel();
        if (!started)
            ended.TrySetResult();
    }

    private async Task Run()
    {
        var failures = 0;
        while (!stop.IsCancellationRequested && State != LiveState.Broken)
        {
            var renew = Interlocked.Exchange(ref renewalDue, 0) == 1;
            try
            {
                await Update(renew);
                failures = 0;
                SetState(LiveState.Live);
                await wake.Reader.ReadAsync(stop.Token);
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                break;
            }
            catch (Exception failure) // A lost database or host comes back, so it is tried again.
            {
                Logger.LogWarning(failure, "{Topic} can't be followed now.", key);
                Interlocked.Exchange(ref renewalDue, 1);
                retryNow = new(TaskCreationOptions.RunContinuationsAsynchronously);
                SetState(LiveState.Behind);
                var pause = PauseAfter(failures);
                failures++;
                await retryNow.Task.WaitAsync(pause, Clock, stop.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
        }

        try
        {
            await End();
        }
        catch (Exception failure) // The other side forgets a follower by itself after a minute.
        {
            Logger.LogDebug(failure, "{Topic} couldn't be unfollowed.", key);
        }

        ended.TrySetResult();
    }

    private static TimeSpan PauseAfter(int earlierFailures)
    {
        var doublings = Math.Min(earlierFailures, 10);
        var pause = FirstPause * Math.Pow(2, doublings);
        return pause < LongestPause ? pause : LongestPause;
    }
}
