using CalCities.Collab.Kernel.Log;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Concurrency;

namespace CalCities.Collab.Kernel;

/// <summary>
/// Reads the log for the whole cluster, and reports how far it is. It runs the <see cref="IndexLoops"/>, a <see cref="PolicyLoop"/>
/// for each policy and the <see cref="DeadlineLoop"/>, so that a failure in one doesn't hold up the others.
/// </summary>
[GrainType("feed-runner"), Reentrant, KeepAlive]
internal sealed class FeedRunner(
    IEventStore store, IHubDatabase database, IEnumerable<IIndex> indexes, IEnumerable<PolicyLine> policies,
    IEnumerable<DeadlineLine> deadlines, Kinds kinds, StepSender sender, TimeProvider clock, IHostApplicationLifetime host,
    ILogger<FeedRunner> logger)
    : Grain, IFeedRunner, IDisposable
{
    /// <summary>Shorter than the 30 seconds that a grain call may take.</summary>
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(10);

    private readonly Followers<IIndexFollower> followers = new(clock);
    private readonly CancellationTokenSource ending = CancellationTokenSource.CreateLinkedTokenSource(host.ApplicationStopping);
    private TaskCompletionSource advanced = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private FeedReader feed = null!;
    private IndexLoops indexLoops = null!;
    private ImmutableArray<PolicyLoop> policyLoops = [];

    private FeedReached Progress => indexLoops.Reached(policyLoops.Select(loop => loop.Position).DefaultIfEmpty(long.MaxValue).Min());

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        var head = await store.Head(cancellationToken);
        feed = new FeedReader(new FeedPages(store, kinds), clock, ending.Token);
        var share = ConnectionShare.Of(database);
        policyLoops = [.. policies.Select(policy => new PolicyLoop(policy, feed, share, sender, WakeWaiters, clock, ending.Token))];
        foreach (var loop in policyLoops)
            await loop.LoadCheckpoint(head);
        foreach (var index in indexes)
            await index.Start(head, cancellationToken);

        indexLoops = new IndexLoops(indexes, feed, database, IndexesAdvanced, clock, logger, ending.Token);
        indexLoops.Start();
        foreach (var loop in policyLoops)
            _ = RunWithRetries(loop.Name, loop.Run);
        var due = indexes.OfType<DueIndex>().Single();
        var deadlineLoop = new DeadlineLoop(deadlines, due, feed, store, database, kinds, sender, WaitForDueIndex, clock, ending.Token);
        _ = RunWithRetries(due.Name, deadlineLoop.Run);
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        followers.Notify(follower => follower.Left());
        return ending.CancelAsync();
    }

    /// <summary>Cancels without disposing: a loop that is under way still reads the token.</summary>
    public void Dispose() => ending.Cancel();

    public Task Poke(long position)
    {
        feed.Poke();
        return Task.CompletedTask;
    }

    public Task<FeedReached> Follow(IIndexFollower follower)
    {
        followers.Renew(follower);
        return Reached();
    }

    public Task Unfollow(IIndexFollower follower)
    {
        followers.Remove(follower);
        return Task.CompletedTask;
    }

    public Task<FeedReached> Reached() => Task.FromResult(Progress);

    public Task<FeedReached> WaitFor(long position) => WaitUntil(now => now.Shared >= position && now.Policies >= position);

    public Task<FeedReached> WaitForIndex(string index, long position)
    {
        var wasFailing = Progress.IsFailing(index);
        return WaitUntil(now => now.Of(index) >= position || (now.IsFailing(index) && !wasFailing));
    }

    private async Task<FeedReached> WaitUntil(Func<FeedReached, bool> isDone)
    {
        feed.Poke();
        var timeout = Task.Delay(MaxWait, clock, ending.Token);
        while (!isDone(Progress) && !timeout.IsCompleted)
            await Task.WhenAny(advanced.Task, timeout);
        return Progress;
    }

    private async Task WaitForDueIndex(long position)
    {
        while (Progress.Of(DueIndex.IndexName) < position)
            await advanced.Task.WaitAsync(ending.Token);
    }

    /// <summary>Restarts a loop whenever it fails, as it does while the database is away or its disk is full.</summary>
    private async Task RunWithRetries(string name, Func<Task> loop)
    {
        while (!ending.IsCancellationRequested)
        {
            try
            {
                await loop();
            }
            catch (Exception failure)
            {
                if (ending.IsCancellationRequested)
                    return;
                logger.LogError(failure, "The loop {Loop} stopped; it continues from its checkpoint.", name);
                await Task.Delay(FeedReader.LookEvery, clock, CancellationToken.None);
            }
        }
    }

    private void IndexesAdvanced(ImmutableArray<string> topics, long before)
    {
        var now = Progress;
        WakeWaiters();
        followers.Notify(follower => follower.Changed(topics, before, now));
    }

    private void WakeWaiters() => Interlocked.Exchange(ref advanced, new(TaskCreationOptions.RunContinuationsAsynchronously)).SetResult();
}
