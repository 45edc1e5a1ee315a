using System.Threading.Channels;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Kernel.Log;

/// <summary>
/// The host's one way into the log. It does group commit: the appends that its grains queue during one transaction go into the
/// next one together.
/// </summary>
internal sealed class AppendChannel(IEventStore store, ILogger<AppendChannel> logger) : BackgroundService
{
    /// <summary>A larger transaction is no faster per row, and makes the other grains wait longer.</summary>
    public const int MaxEventsPerTransaction = 2_000;

    /// <summary>Each grain has at most one append under way, so this many grains can be queued at once. Other grains wait.</summary>
    private const int MaxQueued = 10_000;

    private readonly Channel<PendingAppend> queue =
        Channel.CreateBounded<PendingAppend>(new BoundedChannelOptions(MaxQueued) { SingleReader = true });

    /// <summary>
    /// This callback gets the position of each commit's last event, as a hint for readers of the whole log. It must not wait or
    /// throw.
    /// </summary>
    public Action<long> Committed { get; set; } = _ => { };

    /// <summary>
    /// Appends to a stream, and returns the position of the first event, or null on a conflict. After an exception it is unknown
    /// what was recorded.
    /// </summary>
    public async Task<long?> Append(StreamAppend append)
    {
        var pending = new PendingAppend(append);
        await queue.Writer.WriteAsync(pending);
        return await pending.FirstPosition.Task;
    }

    public override Task StopAsync(CancellationToken cancellationToken)
    {
        queue.Writer.TryComplete();
        return base.StopAsync(cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        // The loop ignores the stopping token, so that appends that are queued when the host stops are still answered.
        while (await queue.Reader.WaitToReadAsync(CancellationToken.None))
        {
            var batch = TakeBatch();
            try
            {
                ImmutableArray<StreamAppend> appends = [.. batch.Select(pending => pending.Append)];
                var firstPositions = await store.Append(appends, CancellationToken.None);
                for (var i = 0; i < batch.Count; i++)
                    batch[i].FirstPosition.SetResult(firstPositions[i]);
                AnnounceCommit(batch, firstPositions);
            }
            catch (Exception failure) // Any failure leaves it unknown what was recorded, and every caller must be told.
            {
                logger.LogError(failure, "An append of {Streams} streams failed; its outcome is unknown.", batch.Count);
                foreach (var pending in batch)
                    pending.FirstPosition.TrySetException(failure);
            }
        }
    }

    /// <summary>
    /// Takes appends in order while they fit into one transaction and belong to different streams. The first append is taken
    /// whatever its size.
    /// </summary>
    private List<PendingAppend> TakeBatch()
    {
        List<PendingAppend> batch = [];
        HashSet<StreamId> streams = [];
        var eventCount = 0;
        while (queue.Reader.TryPeek(out var next))
        {
            var isTooLarge = batch.Count > 0 && eventCount + next.Append.Events.Length > MaxEventsPerTransaction;
            var repeatsStream = streams.Contains(next.Append.Stream);
            if (isTooLarge || repeatsStream)
                break;

            // The queue has no other reader, so this removes the append that was peeked at.
            queue.Reader.TryRead(out _);
            batch.Add(next);
            streams.Add(next.Append.Stream);
            eventCount += next.Append.Events.Length;
        }

        return batch;
    }

    private void AnnounceCommit(List<PendingAppend> batch, ImmutableArray<long?> firstPositions)
    {
        var highestPosition = 0L;
        for (var i = 0; i < batch.Count; i++)
        {
            // An append that met a conflict has no position.
            if (firstPositions[i] is not { } firstPosition)
                continue;
            var lastPosition = firstPosition + batch[i].Append.Events.Length - 1;
            highestPosition = Math.Max(highestPosition, lastPosition);
        }

        if (highestPosition > 0)
            Committed(highestPosition);
    }

    private sealed class PendingAppend(StreamAppend append)
    {
        public StreamAppend Append => append;

        public TaskCompletionSource<long?> FirstPosition { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);
    }
}
