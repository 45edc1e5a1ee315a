using CalCities.Collab.BillNumbers;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Live;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Bills;

/// <summary>Lays prints of a bill side by side for whoever reads them: a comparison is made once a host and kept while it is asked for.</summary>
public sealed class PrintDesk(FileStore files)
{
    /// <summary>Characters: some hundred comparisons of common bills, or a dozen of 200 pages; 100 MB at most.</summary>
    private const long MaxKept = 50_000_000;

    /// <summary>What an entry costs beside its words, in characters.</summary>
    private const long Overhead = 200;

    private readonly BoundedCache cache = new(MaxKept);

    /// <summary>Two kept texts by their hashes; null when one isn't there.</summary>
    public Task<PrintComparison?> Compare(string before, string now, CancellationToken cancel) =>
        Once(before, now, PrintComparison.Of, made => made.Length, cancel);

    /// <summary>The code sections that the later of two texts added and dropped; null when one isn't there or has no sections.</summary>
    public Task<CodeChanges?> CodeChanges(string before, string now, CancellationToken cancel) =>
        Once(before, now, CodeSections.Between, made => made.Added.Concat(made.Dropped).Sum(one => one.Part.Length + Overhead), cancel);

    /// <summary>A bill as it is now; null when the hub doesn't know it.</summary>
    public static async Task<BillView?> Look(LiveTopics topics, HttpContext http, string id)
    {
        if (BillNumber.Of(new BillId(id)) is null)
            return null;
        var viewer = await http.Viewer();
        var seen = await topics.Read(new BillId(id), viewer, http.RequestAborted);
        return seen.View is { Number: not null } view ? view : null;
    }

    private Task<T?> Once<T>(
        string before, string now, Func<BillText, BillText, T?> make, Func<T, long> size, CancellationToken cancel) where T : class
    {
        var key = (typeof(T), before, now);
        return cache.GetOrMake<T>(key, async () =>
        {
            if (await files.ReadBillText(before, cancel) is not { } old || await files.ReadBillText(now, cancel) is not { } current)
                return null;
            var made = make(old, current);
            return cache.Set(key, made, Overhead + (made is null ? 0 : size(made)));
        }, cancel);
    }
}
