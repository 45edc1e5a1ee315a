using System.Collections.Concurrent;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Kernel;

/// <summary>
/// Runs one policy over the log. A step that fails because of a bug is parked, and so are the policy's later steps to the same stream,
/// so that a retry sends them in their original order. It runs in the feed runner's turns.
/// </summary>
internal sealed class PolicyLoop(
    PolicyLine policy, FeedReader feed, IHubDatabase database, StepSender sender, Action advanced, TimeProvider clock,
    CancellationToken ending)
{
    /// <summary>How many streams get a command at the same time.</summary>
    private const int MaxParallel = 32;

    /// <summary>Events without steps may be read twice. Each save is a transaction that commands wait for, and policies are many.</summary>
    private static readonly TimeSpan SaveIdleEvery = TimeSpan.FromMinutes(1);

    private static readonly Refusal RuleChanged = new("RuleChanged", "The rule changed while this step was parked and no longer sends it.");

    private readonly string checkpoint = $"policy:{policy.Name}";
    private readonly ParkedSteps parkedSteps = new(database);

    /// <summary>The streams that have parked steps.</summary>
    private readonly HashSet<string> blocked = new(StringComparer.Ordinal);

    private long savedPosition, savedAt, resumedAt;

    public string Name => policy.Name;

    /// <summary>Every step of the events up to here was sent or parked.</summary>
    public long Position { get; private set; }

    /// <summary>A new policy starts at the end of the log, unless it is meant to apply to what happened before.</summary>
    public async Task LoadCheckpoint(long head)
    {
        var (saved, start) = (await Checkpoints.Read(database, checkpoint), policy.CoversWholeLog ? 0 : head);
        if (saved is null)
            await database.Write((connection, transaction) => Checkpoints.Save(connection, transaction, checkpoint, 1, start), ending);
        Position = savedPosition = saved?.Position ?? start;
        savedAt = clock.GetTimestamp();
    }

    public async Task Run()
    {
        await LoadCheckpoint(Position);
        await ResumeParked();
        while (!ending.IsCancellationRequested)
        {
            if (blocked.Count > 0 && clock.GetElapsedTime(resumedAt) >= FeedReader.LookEvery)
                await ResumeParked();
            var poked = feed.Poked;
            var page = await feed.After(Position, poked);
            if (page.Length > 0)
                await Follow(page);
            await feed.RestAfter(page, poked);
        }
    }

    private async Task Follow(FeedPage page)
    {
        List<Step> batch = [];
        foreach (var recorded in page.Events)
        {
            try
            {
                // A command that changed nothing isn't in the log. Sent again after a crash, it could undo a later one to its stream.
                // So the checkpoint is saved before a stream gets its next command.
                var steps = policy.Follow(recorded);
                if (steps.Any(step => batch.Exists(earlier => earlier.To == step.To)))
                    await Flush(batch, recorded.Position - 1);
                batch.AddRange(steps);
            }
            catch (RuleFailedException failure)
            {
                await Flush(batch, recorded.Position, sender.Failed(ParkedStep.OfEvent(Name, recorded), failure));
            }
        }

        await Flush(batch, page.End);
    }

    /// <summary>Sends and empties the batch, then saves what is parked and the checkpoint in one transaction.</summary>
    private async Task Flush(List<Step> batch, long end, params ParkedStep[] failedEvent)
    {
        ConcurrentQueue<ParkedStep> parked = new(failedEvent);
        var options = new ParallelOptions
        {
            MaxDegreeOfParallelism = MaxParallel,
            CancellationToken = ending,
            TaskScheduler = TaskScheduler.Current,
        };
        if (batch.Count > 0)
            await Parallel.ForEachAsync(batch.GroupBy(step => step.To), options, async (steps, _) => await SendInOrder(steps, parked));

        if (batch.Count > 0 || !parked.IsEmpty || clock.GetElapsedTime(savedAt) > SaveIdleEvery)
        {
            await database.Write(async (connection, transaction) =>
            {
                await Checkpoints.Advance(connection, transaction, checkpoint, savedPosition, end);
                await connection.ExecuteAsync(ParkedSteps.Save, parked, transaction);
            }, ending);
            (savedPosition, savedAt) = (end, clock.GetTimestamp());
        }

        blocked.UnionWith(parked.Select(step => step.Stream));
        batch.Clear();
        Position = end;
        advanced();
    }

    private async Task SendInOrder(IGrouping<StreamId, Step> steps, ConcurrentQueue<ParkedStep> parked)
    {
        var isBlocked = IsBlocked(steps.Key.ToString());
        foreach (var step in steps)
        {
            try
            {
                if (isBlocked)
                    parked.Enqueue(sender.Row(step));
                else
                    await sender.Send(step, ending);
            }
            catch (RuleFailedException failure)
            {
                isBlocked = true;
                parked.Enqueue(sender.Failed(sender.Row(step), failure));
            }
        }
    }

    private bool IsBlocked(string stream) => blocked.Contains(stream) || blocked.Contains(ParkedStep.AnyStream);

    /// <summary>Sends, oldest first, each parked step that has no error and nothing parked ahead of it.</summary>
    private async Task ResumeParked()
    {
        blocked.Clear();
        foreach (var step in await parkedSteps.Where("rule = @Name", new { Name }, ending))
        {
            var canRetry = step.Error is null && (step.HoldsWholeRule || !IsBlocked(step.Stream));
            if (!canRetry || !await Retry(step))
                blocked.Add(step.Stream);
        }

        resumedAt = clock.GetTimestamp();
    }

    /// <summary>Asks the policy again, so that a fix to it applies. True if nothing of the step remains parked.</summary>
    private async Task<bool> Retry(ParkedStep parked)
    {
        try
        {
            var steps = policy.Follow((await feed.After(parked.Position - 1)).Events[0]);
            if (parked.HoldsWholeRule)
            {
                // The event's steps take its place, and the next round sends them.
                await database.Write(async (connection, transaction) =>
                {
                    await connection.ExecuteAsync(ParkedSteps.Delete, parked, transaction);
                    await connection.ExecuteAsync(ParkedSteps.Save, steps.Select(sender.Row), transaction);
                }, ending);
                return steps.IsEmpty;
            }

            if (steps.FirstOrDefault(step => step.Part == parked.Part && step.To.ToString() == parked.Stream) is { } same)
                await sender.Send(same, ending);
            else
                await sender.ListRefusal(parked, RuleChanged, ending);
            await parkedSteps.Write(ParkedSteps.Delete, parked, ending);
            return true;
        }
        catch (RuleFailedException failure)
        {
            await parkedSteps.Write(ParkedSteps.Save, sender.Failed(parked, failure), ending);
            return false;
        }
    }
}
