using CalCities.Collab.Live.SharedViews;

namespace CalCities.Collab.Live.Subscriptions;

/// <summary>
/// One reader's subscription to a shared view: a <see cref="Watch{TView}"/> of a stream, or an <see cref="IndexWatch{T}"/> of a list. It
/// also follows the reader's own permissions. Its values change only on the page's own thread, so one rendering never mixes two moments.
/// </summary>
public abstract class Subscription : IAsyncDisposable, ISubscriber
{
    private protected static readonly TimeSpan LongestWait = TimeSpan.FromSeconds(10);

    private readonly SharedStream<MemberView, MemberEvent> account;
    private readonly Func<Action, Task> dispatch;
    private volatile bool isActive;

    /// <summary>Changes that the page has yet to show. Those that come while it renders are shown together.</summary>
    private int unshown;

    private protected Subscription(LiveTopics topics, MemberId member, Func<Action, Task> dispatch)
    {
        (Topics, Member, this.dispatch) = (topics, member, dispatch);
        account = topics.Join<MemberView, MemberEvent>(member.Stream, this);
    }

    public LiveState State { get; private protected set; }

    /// <summary>The reader with their current permissions; null while those aren't known, and for a suspended member.</summary>
    public Viewer? Viewer { get; private protected set; }

    private protected LiveTopics Topics { get; }
    private protected MemberId Member { get; }
    private protected Lock Gate { get; } = new();
    private protected abstract SharedView Shared { get; }
    private protected Task AccountReady => account.Ready;

    public virtual ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        isActive = false;
        Shared.Leave(this);
        account.Leave(this);
        return ValueTask.CompletedTask;
    }

    void ISubscriber.Changed() => UpdatePage();

    /// <summary>Waits for the first values. After ten seconds the page shows that it is loading, and is updated when they come.</summary>
    internal async Task Start(CancellationToken cancel)
    {
        await Task.WhenAll(account.Ready, Ready(cancel)).WaitAsync(LongestWait, Topics.Clock, cancel)
            .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
        if (cancel.IsCancellationRequested)
        {
            await DisposeAsync();
            cancel.ThrowIfCancellationRequested();
        }

        lock (Gate)
        {
            isActive = true;
            RefreshForPage();
        }
    }

    /// <summary>Lets the page show a command that the reader has just sent to a stream.</summary>
    internal abstract Task ShowOwnCommand(StreamId to, Outcome.Recorded outcome, CancellationToken cancel);

    /// <summary>Without a connected browser, the reader isn't shown to others as here.</summary>
    internal virtual void SetConnected(bool isConnected)
    {
    }

    /// <summary>Takes the shared view's current value through the reader's filter. The page renders right after it.</summary>
    private protected abstract void RefreshForPage();

    private protected virtual bool HasVisibleChange() => true;

    /// <summary>Completes when the shared view, and whatever else decides what is shown of it, have their first values.</summary>
    private protected virtual Task Ready(CancellationToken cancel) => Shared.Ready;

    /// <summary>It is the same object for as long as the permissions are.</summary>
    private protected Viewer? CurrentViewer()
    {
        if (account.Now.View.Profile is not { } profile)
            return null;
        return Viewer?.Profile == profile ? Viewer : new(Member, profile);
    }

    /// <summary>The worst of this state, the shared view's and the account's.</summary>
    private protected LiveState WorstState(LiveState other = LiveState.Live)
    {
        foreach (var state in (ReadOnlySpan<LiveState>)[LiveState.Broken, LiveState.Loading, LiveState.Behind])
        {
            if (state == other || state == Shared.State || state == account.State)
                return state;
        }

        return LiveState.Live;
    }

    private protected void UpdatePage()
    {
        if (Interlocked.Increment(ref unshown) == 1)
            _ = UpdateUntilCurrent();
    }

    private async Task UpdateUntilCurrent()
    {
        for (var changes = 1; changes > 0; changes = Interlocked.Add(ref unshown, -changes))
        {
            try
            {
                if (isActive && HasVisibleChange())
                    await dispatch(RefreshForPage);
            }
            catch (Exception failure) // The page may just have gone.
            {
                Topics.Logger.LogDebug(failure, "A page couldn't be updated.");
            }
        }
    }
}
