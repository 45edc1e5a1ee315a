using System.Collections.Immutable;
using CalCities.Collab.Kernel.Log;
using Dapper;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Concurrency;

namespace CalCities.Collab.Kernel;

/// <summary>
/// Reads the global feed for the whole cluster. It runs the indexes (<see cref="IndexLoops"/>) and each policy, so that one that fails
/// holds back only itself, and sends what is due.
/// </summary>
[GrainType("feed-runner"), Reentrant, KeepAlive]
internal sealed class FeedRunner(
    IEventStore store, IHubDatabase database, IEnumerable<IIndex> indexes, IEnumerable<PolicyLine> policies, IEnumerable<DeadlineLine> deadlines, Kinds kinds, Door door, TimeProvider clock,
    IHostApplicationLifetime host, ILogger<FeedRunner> logger)
    : Grain, IFeedRunner, IDisposable
{
    /// <summary>Shorter than a grain call may take (30 seconds).</summary>
    private static readonly TimeSpan WaitAtMost = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan FollowFor = TimeSpan.FromSeconds(60);

    private readonly Dictionary<IIndexFollower, long> followers = [];
    private readonly CancellationTokenSource ending = CancellationTokenSource.CreateLinkedTokenSource(host.ApplicationStopping);
    private readonly Dictionary<string, long> policyAt = new(StringComparer.Ordinal);
    private TaskCompletionSource moved = NewSignal();
    private FeedReader feed = null!;
    private IndexLoops indexLoops = null!;

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        var head = await store.Head(cancellationToken);
        foreach (var policy in policies)
            policyAt[policy.Name] = await CheckpointOf(policy, head);
        foreach (var index in indexes)
            await index.Start(head, cancellationToken);
        feed = new FeedReader(new FeedPages(store, kinds), clock, ending.Token);
        indexLoops = new IndexLoops(indexes, feed, database, IndexesAdvanced, clock, logger, ending.Token);
        indexLoops.Start();
        foreach (var policy in policies)
            _ = Keep(policy.Name, () => RunPolicy(policy));
        _ = Keep("due", RunDue);
    }

    public override Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        Notify(follower => follower.Left());
        return ending.CancelAsync();
    }

    public Task Poke(long position)
    {
        feed.Poke();
        return Task.CompletedTask;
    }

    public Task<FeedReached> Follow(IIndexFollower follower)
    {
        followers[follower] = clock.GetTimestamp();
        return Task.FromResult(Now);
    }

    public Task Unfollow(IIndexFollower follower)
    {
        followers.Remove(follower);
        return Task.CompletedTask;
    }

    public Task<FeedReached> WaitFor(long position) => WaitUntil(now => now.Shared >= position && now.Policies >= position);

    public Task<FeedReached> WaitForIndex(string index, long position)
    {
        var wasFailing = Now.IsFailing(index);
        return WaitUntil(now => now.Of(index) >= position || (now.IsFailing(index) && !wasFailing));
    }

    public Task<FeedReached> Reached() => Task.FromResult(Now);

    private FeedReached Now => indexLoops.Reached(policyAt.Values.DefaultIfEmpty(long.MaxValue).Min());

    private async Task<FeedReached> WaitUntil(Func<FeedReached, bool> isDone)
    {
        feed.Poke();
        var late = Task.Delay(WaitAtMost, clock, ending.Token);
        while (!isDone(Now) && !late.IsCompleted)
            await Task.WhenAny(moved.Task, late);
        return Now;
    }

    /// <summary>Runs one line over and over; a failure (a database away, a fold that throws) is told and tried again from its checkpoint.</summary>
    private async Task Keep(string line, Func<Task> run)
    {
        while (!ending.IsCancellationRequested)
        {
            try
            {
                await run();
            }
            catch (Exception failure) // The line goes on from its checkpoint when the cause is gone.
            {
                if (ending.IsCancellationRequested)
                    return;
                logger.LogError(failure, "The feed's line {Line} stopped; it goes on from its checkpoint.", line);
                await Task.Delay(FeedReader.LookEvery, clock, CancellationToken.None);
            }
        }
    }

    private void IndexesAdvanced(ImmutableArray<string> topics, long before)
    {
        var now = Now;
        Moved();
        Notify(follower => follower.Changed(topics, before, now));
    }

    private async Task RunPolicy(PolicyLine policy)
    {
        var saved = policyAt[policy.Name] = await CheckpointOf(policy, policyAt[policy.Name]);
        var savedWhen = clock.GetTimestamp();
        while (!ending.IsCancellationRequested)
        {
            var poked = feed.Poked;
            var page = await feed.After(policyAt[policy.Name], poked);
            if (page.Length == 0)
            {
                await feed.RestAfter(page, poked);
                continue;
            }

            // A command that changed nothing isn't remembered: sent again after a later one to its stream, it would undo that one. So the checkpoint
            // moves on before a stream gets its next.
            List<PolicySend> commands = [];
            foreach (var recorded in page.Events)
            {
                var next = policy.Follow(recorded, door).ToList();
                if (next.Exists(command => commands.Exists(before => before.To == command.To)))
                {
                    await Take(commands, recorded.Position - 1);
                    commands.Clear();
                }

                commands.AddRange(next);
            }

            await Take(commands, page.End);
            await feed.RestAfter(page, poked);
        }

        async Task Take(List<PolicySend> commands, long end)
        {
            // Commands to different streams don't wait for each other; those of one event to one stream keep their order.
            await Parallel.ForEachAsync(commands.GroupBy(command => command.To), new ParallelOptions { MaxDegreeOfParallelism = 32, CancellationToken = ending.Token, TaskScheduler = TaskScheduler.Current },
                async (toOne, cancel) =>
                {
                    foreach (var (to, id, send) in toOne)
                        await Deliver(policy.Name, to, id, send, cancel);
                });
            // Events that ask for nothing may be read twice: their checkpoint is written once a second.
            if (commands.Count > 0 || clock.GetElapsedTime(savedWhen) > FeedReader.LookEvery)
            {
                await database.Write(
                    (connection, transaction) => Checkpoints.Advance(connection, transaction, $"policy:{policy.Name}", saved, end),
                    ending.Token);
                (saved, savedWhen) = (end, clock.GetTimestamp());
            }

            policyAt[policy.Name] = end;
            Moved();
        }
    }

    /// <summary>Sends what is due, at most a second late.</summary>
    private async Task RunDue()
    {
        var rules = deadlines.ToDictionary(rule => rule.Name, StringComparer.Ordinal);
        while (!ending.IsCancellationRequested)
        {
            // What the log has taken back by now must have left the index.
            var head = await store.Head(ending.Token);
            while (Now.Of(DueIndex.IndexName) < head)
                await moved.Task.WaitAsync(ending.Token);
            foreach (var due in await Due.At(database, clock.GetUtcNow(), ending.Token))
            {
                if (rules.TryGetValue(due.Rule, out var rule))
                    await Deliver(due.Rule, due.To, due.Id, cancel => rule.Send(due, kinds, door, cancel), ending.Token);
                await due.Forget(database, ending.Token);
            }

            await Task.Delay(FeedReader.LookEvery, clock, ending.Token);
        }
    }

    /// <summary>Sends until the outcome is known; a refused one goes to the list that an admin sees.</summary>
    private async Task Deliver(string policy, StreamId to, CommandId id, Func<CancellationToken, Task<Outcome>> send, CancellationToken cancel)
    {
        var outcome = await send(cancel);
        while (outcome is Outcome.Unknown)
        {
            logger.LogWarning("The policy {Policy} doesn't know what became of {Command} to {Stream}; it sends it again.", policy, id, to);
            await Task.Delay(FeedReader.LookEvery, clock, cancel);
            outcome = await send(cancel);
        }

        if (outcome is Outcome.Refused { Refusal: var refusal })
            await database.Write((connection, transaction) => connection.ExecuteAsync(
                """
                insert into refused_policy_commands (command, policy, stream, code, sentence, at) values (@command, @policy, @stream, @code, @sentence, @at)
                on conflict (command) do nothing
                """,
                new { command = id.Value, policy, stream = to.ToString(), code = refusal.Code, sentence = refusal.Sentence, at = clock.GetUtcNow().ToUnixTimeMilliseconds() },
                transaction), cancel);
    }

    /// <summary>Where a policy goes on; a new one starts at the head, since what happened before it was a rule is over.</summary>
    private async Task<long> CheckpointOf(PolicyLine policy, long head)
    {
        if (await Checkpoints.Read(database, $"policy:{policy.Name}") is { } checkpoint)
            return checkpoint.Position;
        await database.Write((connection, transaction) => Checkpoints.Save(connection, transaction, $"policy:{policy.Name}", 1, head));
        return head;
    }

    private void Notify(Func<IIndexFollower, Task> notice)
    {
        foreach (var (follower, since) in followers)
        {
            if (clock.GetElapsedTime(since) > FollowFor)
                followers.Remove(follower);
            else
                notice(follower).Ignore();
        }
    }

    private void Moved() => Interlocked.Exchange(ref moved, NewSignal()).SetResult();

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Cancelled but not disposed: a line that is under way still asks for the token.</summary>
    public void Dispose() => ending.Cancel();
}
