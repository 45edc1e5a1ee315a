using System.Diagnostics;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Bench;

/// <summary>Pages of one live thread, without a browser: what each costs the host, and how soon a post reaches them all.</summary>
internal static class Pages
{
    public const int Fewest = 50;
    public const int Most = 5_000;

    /// <summary>A full window of the page.</summary>
    public const int UsualPosts = 60;

    public const int MostPosts = 8_000;

    /// <summary>Opened before anything is measured, so that code is compiled and caches are full.</summary>
    private const int WarmPages = 20;

    private const int WarmPosts = 100;
    private const int LivePosts = 30;

    private static readonly TimeSpan PostEvery = TimeSpan.FromSeconds(2);

    /// <summary>A row for each size, each on a host of its own.</summary>
    public static async Task Measure(params (int Pages, int Posts)[] sizes)
    {
        var table = new Table("Open pages", "posts before", "heap, KiB a page", "working set, KiB a page",
            "host's working set at work, MiB", "to a page, p50 ms", "p95 ms", "renderings a post and page", "host's processor, ms a post",
            "ms a post and page", "the same with read marks", "ms an agreement and page",
            "paused: heap, KiB a page", "paused: working set", "SignalR that stores: p50 ms", "p95 ms", "p95, hub : SignalR");
        foreach (var (pages, posts) in sizes)
            table.Row(await Row(pages, posts));
    }

    private static async Task<string[]> Row(int pages, int posts)
    {
        await using var hall = await Hall.Open(pages, posts);
        var thread = Hall.ThreadOf(posts);
        await hall.Fill(thread, WarmPages);
        for (var i = 0; i < WarmPosts; i++)
        {
            await Reach(hall, thread);
            await hall.Agree(thread, hall.PostsIn(thread));
        }

        var before = await hall.Host.Memory();
        await hall.Fill(thread, pages);
        var after = await hall.Host.Memory();
        for (var i = 0; i < 3; i++)
            await Reach(hall, thread);
        var batches = hall.Pages.Sum(page => page.Batches);
        var (lags, processor) = await Live(hall, thread, marksRead: false);
        var renderings = (hall.Pages.Sum(page => page.Batches) - batches) / (double)LivePosts / pages;
        var atWork = hall.Host.WorkingSet;
        var (_, withMarks) = await Live(hall, thread, marksRead: true);
        var agreement = await Agreements(hall, thread);
        await hall.Pause(WarmPages);
        var paused = await hall.Host.Memory();
        var peer = await Followers.OfStoringPeer(pages, LivePosts, PostEvery);
        return
        [
            ((double)pages).Whole(), ((double)posts).Whole(), PerPage(after.Heap - before.Heap),
            PerPage(after.WorkingSet - before.WorkingSet), (atWork / 1048576.0).Whole(), lags.At(50).Whole(), lags.At(95).Whole(),
            renderings.Ratio(), processor.Whole(), (processor / pages).Ratio(), (withMarks / pages).Ratio(), (agreement / pages).Ratio(),
            PerPage(paused.Heap - before.Heap), PerPage(paused.WorkingSet - before.WorkingSet),
            peer.At(50).Whole(), peer.At(95).Whole(), (lags.At(95) / peer.At(95)).Ratio(),
        ];

        string PerPage(long bytes) => (bytes / 1024.0 / (pages - WarmPages)).Whole();
    }

    /// <summary>How late each page had each post, and all that the host's processor spent in the time of one post; milliseconds.</summary>
    private static async Task<(List<double> Lags, double Processor)> Live(Hall hall, ThreadId thread, bool marksRead)
    {
        List<double> lags = [];
        using var beat = new PeriodicTimer(PostEvery);
        var spent = hall.Host.ProcessorTime;
        // reading.js tells what was read ten milliseconds less often for each person here, up to ten seconds.
        var postsAMark = Math.Clamp((int)(hall.Pages.Count * 10 / PostEvery.TotalMilliseconds), 1, 5);
        for (var i = 0; i < LivePosts; i++)
        {
            lags.AddRange(await Reach(hall, thread));
            if (marksRead)
            {
                var numbers = Enumerable.Range(hall.PostsIn(thread) - postsAMark + 1, postsAMark);
                var due = hall.Pages.Where((_, page) => page % postsAMark == i % postsAMark);
                await Task.WhenAll(due.Select(page => page.HasRead(numbers)));
            }

            await beat.WaitForNextTickAsync();
        }

        return (lags, (hall.Host.ProcessorTime - spent).TotalMilliseconds / LivePosts);
    }

    /// <summary>All that the host's processor spent in the time of one agreement with a post that every page shows; milliseconds.</summary>
    private static async Task<double> Agreements(Hall hall, ThreadId thread)
    {
        using var beat = new PeriodicTimer(PostEvery);
        var spent = hall.Host.ProcessorTime;
        for (var i = 0; i < LivePosts; i++)
        {
            await hall.Agree(thread, hall.PostsIn(thread) - i);
            await beat.WaitForNextTickAsync();
        }

        return (hall.Host.ProcessorTime - spent).TotalMilliseconds / LivePosts;
    }

    private static async Task<IEnumerable<double>> Reach(Hall hall, ThreadId thread)
    {
        var words = Hall.Words(hall.PostsIn(thread) + 1);
        var seen = Task.WhenAll(hall.Pages.Select(page => page.Sees(words)).ToArray());
        var sent = Stopwatch.GetTimestamp();
        await hall.Post(thread);
        return (await seen).Select(at => Stopwatch.GetElapsedTime(sent, at).TotalMilliseconds);
    }
}
