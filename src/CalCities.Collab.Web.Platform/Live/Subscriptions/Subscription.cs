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

    /// <summary>This delegate runs an action on the page's own thread, and then renders the page.</summary>
    private readonly Func<Action, Task> dispatch;

    private volatile bool isActive;

    /// <summary>Changes are counted until the page shows them, so that those that come while it renders are shown together.</summary>
    private int pendingChanges;

    private protected Subscription(LiveTopics topics, MemberId member, Func<Action, Task> dispatch)
    {
        Topics = topics;
        Member = member;
        this.dispatch = dispatch;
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
        var firstValues = Task.WhenAll(account.Ready, Ready(cancel));
        await firstValues.WaitAsync(LongestWait, Topics.Clock, cancel)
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

    /// <summary>The reader is shown to others as here only while their browser is connected.</summary>
    internal virtual void SetConnected(bool isConnected)
    {
    }

    /// <summary>Takes the shared view's current value through the reader's filter. The page renders right after it.</summary>
    private protected abstract void RefreshForPage();

    private protected virtual bool HasVisibleChange() => true;

    /// <summary>Completes when the shared view, and whatever else decides what is shown of it, have their first values.</summary>
    private protected virtual Task Ready(CancellationToken cancel) => Shared.Ready;

    /// <summary>The viewer stays the same object until the profile changes, because filters compare it by reference.</summary>
    private protected Viewer? CurrentViewer()
    {
        if (account.Now.View.Profile is not { } profile)
            return null;
        return Viewer?.Profile == profile ? Viewer : new Viewer(Member, profile);
    }

    private protected LiveState AccountState => account.State;

    private protected static LiveState WorstState(params ReadOnlySpan<LiveState> states)
    {
        ReadOnlySpan<LiveState> worstFirst = [LiveState.Broken, LiveState.Loading, LiveState.Behind];
        foreach (var state in worstFirst)
        {
            if (states.Contains(state))
                return state;
        }

        return LiveState.Live;
    }

    private protected void UpdatePage()
    {
        // Only the first pending change starts the loop, which also shows those that come while it runs.
        var pending = Interlocked.Increment(ref pendingChanges);
        if (pending == 1)
            _ = UpdateUntilCurrent();
    }

    private async Task UpdateUntilCurrent()
    {
        var changesToShow = 1;
        while (changesToShow > 0)
        {
            try
            {
                if (isActive && HasVisibleChange())
                    await dispatch(RefreshForPage);
            }
            catch (Exception failure) // The page may just have been closed.
            {
                Topics.Logger.LogDebug(failure, "A page couldn't be updated.");
            }

            // The changes that remain after this subtraction came while the page rendered.
            changesToShow = Interlocked.Add(ref pendingChanges, -changesToShow);
        }
    }
}
