using System.Collections.Immutable;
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
/// The log as the runner's lines read it, page by page. Most lines are about at the same place, so a page is read once, and each of its events
/// decoded once, for all of them. For one grain: its lines ask one after the other.
/// </summary>
internal sealed class FeedPages(IEventStore store, Kinds kinds)
{
    /// <summary>A line that fell behind for the time of a write still finds its place; each page is a megabyte of text at most.</summary>
    private const int MaxKept = 4;

    /// <summary>Replaced as a whole, so that a reading can end while a line looks through it.</summary>
    private ImmutableArray<FeedPage> kept = [];

    private (long After, Task Wake, Task<FeedPage> Page)? reading;

    /// <summary>
    /// The events above a position, in order, some at a time; none when the line has all there is. Wake: what the line waits for then, taken before it asks,
    /// since a reading that began before another line's wake can miss what woke that one.
    /// </summary>
    public async Task<FeedPage> After(long position, Task wake, CancellationToken cancel)
    {
        foreach (var page in kept)
        {
            if (page.After <= position && page.End > position)
                return page.Above(position);
        }

        if (reading is not { } now || now.After != position || now.Wake != wake || now.Page.IsCompleted)
            reading = now = (position, wake, Read(position, cancel));
        return await now.Page;
    }

    private async Task<FeedPage> Read(long position, CancellationToken cancel)
    {
        var stored = await store.ReadAllAfter(position, cancel);
        var page = new FeedPage(position, stored.IsEmpty ? position : stored[^1].Position,
            [.. stored.Where(one => !FeedPage.Withholds(one.Stream)).Select(one => one.Read<object>(kinds))]);
        // At the log's end the lines rest, and nothing is kept for them.
        kept = page.Length == 0 ? [] : [.. kept.TakeLast(MaxKept - 1), page];
        return page;
    }
}
