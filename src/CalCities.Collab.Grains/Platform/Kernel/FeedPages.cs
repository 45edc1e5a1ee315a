using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Kernel;

/// <summary>The log above one position and up to another, without the events that are withheld.</summary>
internal sealed record FeedPage(long After, long End, ImmutableArray<Recorded<object>> Events)
{
    /// <summary>How many positions it covers, withheld ones included; 0 at the end of the log.</summary>
    public long Length => End - After;

    /// <summary>No index, policy or deadline is ever given an event of such a stream. Their checkpoints pass over it.</summary>
    public static bool Withholds(StreamId stream) => stream.Type == StreamId.PracticeType;

    /// <summary>What is left of it above a position.</summary>
    public FeedPage Above(long position) =>
        position <= After ? this : new(position, End, Events.RemoveAll(recorded => recorded.Position <= position));

    /// <summary>What it has up to a position.</summary>
    public FeedPage UpTo(long position) =>
        position >= End ? this : new(After, position, Events.RemoveAll(recorded => recorded.Position > position));
}

/// <summary>
/// The log as the runner's loops read it. Most are at about the same place, so a page is read and decoded once for all of them.
/// The loops run in one grain's turns, so they ask one at a time.
/// </summary>
internal sealed class FeedPages(IEventStore store, Kinds kinds)
{
    /// <summary>About half a second of the fastest writing, for a loop that has fallen behind. A page is at most a megabyte.</summary>
    private const int MaxKept = 16;

    private readonly ConnectionShare connections = new();

    /// <summary>Replaced as a whole, so that a read can end while a loop looks through it.</summary>
    private ImmutableArray<FeedPage> kept = [];

    private (long After, Task Wake, Task<FeedPage> Page)? lastRead;

    /// <summary>The next events above a position, in order; none at the end of the log.</summary>
    /// <param name="wake">
    /// What the loop will wait for at the end, taken before it asks. A read is shared only by loops with the same one, since it may
    /// have missed the events that woke another.
    /// </param>
    public async Task<FeedPage> After(long position, Task wake, CancellationToken cancel)
    {
        foreach (var page in kept)
        {
            if (page.After <= position && page.End > position)
                return page.Above(position);
        }

        if (lastRead is not { } read || read.After != position || read.Wake != wake || read.Page.IsFaulted || read.Page.IsCanceled)
            lastRead = read = (position, wake, Read(position, cancel));
        return await read.Page;
    }

    /// <summary>Frees the pages while the log is quiet.</summary>
    public void Forget() => kept = [];

    private async Task<FeedPage> Read(long position, CancellationToken cancel)
    {
        var stored = await connections.Use(() => store.ReadAllAfter(position, cancel), cancel);
        var page = new FeedPage(position, stored.IsEmpty ? position : stored[^1].Position,
            [.. stored.Where(one => !FeedPage.Withholds(one.Stream)).Select(one => one.Read<object>(kinds))]);
        if (page.Length > 0)
            kept = [.. kept.TakeLast(MaxKept - 1), page];
        return page;
    }
}
