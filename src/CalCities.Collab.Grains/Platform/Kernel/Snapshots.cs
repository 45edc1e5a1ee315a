using System.Diagnostics.Metrics;
using CalCities.Collab.Kernel.Log;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Orleans.Serialization;
using Orleans.Storage;

namespace CalCities.Collab.Kernel;

/// <summary>Saves a long stream's state, so that it needn't be folded from its start. It is a cache: failures are logged.</summary>
internal sealed class Snapshots(
    [FromKeyedServices(GrainLog.StorageName)] IGrainStorage storage, IEventStore store, Serializer serializer, ILogger<Snapshots> logger)
{
    private const string StateName = "stream-snapshot";

    private static readonly Meter Meter = new("CalCities.Collab");
    private static readonly Counter<long> Failures = Meter.CreateCounter<long>("collab.snapshot.failures");

    /// <summary>The saved state and the last event folded into it; null if there is none that fits this fold and this log.</summary>
    public async Task<(TState State, StoredEvent Last)?> Load<TState>(StreamId stream, int foldVersion, CancellationToken cancel)
    {
        try
        {
            var row = await Read(stream);
            if (!row.RecordExists || row.State is not { } snapshot || snapshot.FoldVersion != foldVersion)
                return null;
            // A log restored from a backup may have another event at that version, or none.
            if (await store.ReadAfter(stream, snapshot.Version - 1, cancel) is not [var last, ..] || last.Command != snapshot.LastCommand)
                return null;
            return (serializer.Deserialize<TState>(snapshot.State)!, last);
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested)
        {
            Failures.Add(1);
            logger.LogWarning(failure, "The snapshot of {Stream} can't be read.", stream);
            return null;
        }
    }

    /// <summary>Returns the row's ETag, or null if it failed. Passing that to the next call saves it a read.</summary>
    public async Task<string?> Save<TState>(StreamId stream, int foldVersion, TState state, long version, CommandId last, string? eTag)
    {
        try
        {
            var row = eTag is null ? await Read(stream) : new GrainState<Snapshot> { ETag = eTag };
            var bytes = serializer.SerializeToArray(state);
            row.State = new() { FoldVersion = foldVersion, Version = version, LastCommand = last, State = bytes };
            await storage.WriteStateAsync(StateName, RowOf(stream), row);
            return row.ETag;
        }
        catch (Exception failure)
        {
            Failures.Add(1);
            logger.LogWarning(failure, "The snapshot of {Stream} can't be written.", stream);
            return null;
        }
    }

    private async Task<GrainState<Snapshot>> Read(StreamId stream)
    {
        var row = new GrainState<Snapshot>();
        await storage.ReadStateAsync(StateName, RowOf(stream), row);
        return row;
    }

    /// <summary>The key is the stream's whole name, since the storage ignores a grain's type.</summary>
    private static GrainId RowOf(StreamId stream) => GrainId.Create(stream.Type, stream.ToString());
}

/// <summary>The state is serialized separately, so that a row with an outdated shape can still be read, ignored and replaced.</summary>
[GenerateSerializer, Alias("kernel.stream-snapshot")]
internal sealed record Snapshot
{
    [Id(0)] public int FoldVersion { get; init; }
    [Id(1)] public long Version { get; init; }
    [Id(2)] public CommandId LastCommand { get; init; }
    [Id(3)] public byte[] State { get; init; } = [];
}
