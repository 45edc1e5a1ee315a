using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;

namespace CalCities.Collab.Ledger;

/// <summary>Lets a slice keep its entries from some members.</summary>
public interface IEntryLimit
{
    ValueTask<bool> Allows(Viewer? viewer, LedgerRow row, CancellationToken cancel);
}

/// <summary>Reads the ledger with the latest results in it. If the notary fails or has much to do, it is read as it is.</summary>
public sealed class LedgerReader(
    Notary notary, LiveTopics topics, FileStore files, IEnumerable<IEntryLimit> limits, ILogger<LedgerReader> logger)
{
    /// <summary>Only a hub that is entering its past takes longer.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(15);

    /// <summary>Heads, keys and the tree, without entries.</summary>
    public async Task<LedgerView> Public(CancellationToken cancel)
    {
        await CatchUp(cancel);
        return await topics.ReadAs(LedgerId.Main, null, cancel);
    }

    /// <summary>Empty for someone who is signed out or suspended.</summary>
    public async Task<LedgerView> For(Viewer? viewer, CancellationToken cancel)
    {
        await CatchUp(cancel);
        return (await topics.Read(LedgerId.Main, viewer, cancel)).View ?? LedgerView.Empty;
    }

    /// <summary>A caucus that hides seats keeps its entries, titles included, from outsiders.</summary>
    public async Task<bool> MayRead(Viewer? viewer, LedgerRow row, CancellationToken cancel) =>
        await limits.ToAsyncEnumerable().AllAsync((limit, stop) => limit.Allows(viewer, row, stop), cancel);

    /// <summary>The entry's JSON, exactly as it was signed.</summary>
    /// <exception cref="InvalidDataException">It is gone from the database.</exception>
    public async Task<byte[]> Entry(LedgerRow row, CancellationToken cancel) =>
        await files.Read(LedgerFiles.Kind, row.File, cancel) ?? throw new InvalidDataException($"The ledger lacks its entry {row.Number}.");

    public async Task CatchUp(CancellationToken cancel)
    {
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        enough.CancelAfter(Patience);
        try
        {
            await notary.CatchUp(enough.Token).WaitAsync(enough.Token);
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested)
        {
            if (failure is not OperationCanceledException)
                logger.LogWarning(failure, "The ledger lacks the latest results. The notary will try again.");
        }
    }
}
