using System.Diagnostics.CodeAnalysis;
using Microsoft.Extensions.Caching.Memory;

namespace CalCities.Collab.Kernel;

/// <summary>
/// A <see cref="MemoryCache"/> that evicts its least recently used entries to make room. By itself, a full one drops the new entry.
/// </summary>
/// <param name="maxSize">The limit on the sum of the entries' sizes, in a unit that the owner chooses.</param>
[SuppressMessage("Design", "CA1001", Justification = "The cache and the semaphore hold nothing but memory.")]
public sealed class BoundedCache(long maxSize)
{
    /// <summary>Evicting sorts all entries, so this share of them goes at once.</summary>
    private const double EvictedShare = 0.05;

    private static readonly TimeSpan MaxUnused = TimeSpan.FromHours(6);

    private readonly MemoryCache cache = new(new MemoryCacheOptions { SizeLimit = maxSize, TrackStatistics = true });
    private readonly Lock gate = new();
    private readonly SemaphoreSlim turn = new(1, 1);

    public T? Get<T>(object key) where T : class => cache.Get<T>(key);

    /// <summary>Stores a value, unless it is larger than the whole cache, and returns it.</summary>
    public T Set<T>(object key, T value, long size = 1)
    {
        lock (gate)
        {
            cache.Remove(key);
            if (size > maxSize)
                return value;
            // Compact rounds its share down to whole entries, and at least one must go.
            while (cache.Count is > 0 and var count && cache.GetCurrentStatistics()!.CurrentEstimatedSize + size > maxSize)
                cache.Compact(Math.Max(EvictedShare, 1.5 / count));
            return cache.Set(key, value, new MemoryCacheEntryOptions { Size = size, SlidingExpiration = MaxUnused });
        }
    }

    /// <summary>
    /// The stored value, even a null, or else what <paramref name="make"/> returns, which calls <see cref="Set"/> to store it.
    /// Only one value is made at a time, so that slow work doesn't take every processor.
    /// </summary>
    public async Task<T?> GetOrMake<T>(object key, Func<Task<T?>> make, CancellationToken cancel) where T : class
    {
        if (cache.TryGetValue(key, out T? known))
            return known;
        await turn.WaitAsync(cancel);
        try
        {
            return cache.TryGetValue(key, out known) ? known : await Task.Run(make, cancel);
        }
        finally
        {
            turn.Release();
        }
    }
}
