using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Kernel.Notebooks;
using CalCities.Collab.Testing;

namespace CalCities.Collab.Kernel;

/// <summary>The log's pages as several lines read them, each at its own pace.</summary>
[Quick]
public sealed class FeedPagesTests : IDisposable
{
    private static readonly StreamId Notebook = new("notebook", "a");

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("collab-feed-");
    private readonly SqliteEventStore store;

    public FeedPagesTests()
    {
        var file = Path.Combine(folder.FullName, "collab.db");
        store = new SqliteEventStore(file, file + "-state");
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Every_line_reads_every_event_once_and_in_order_however_far_behind_it_is(int seed)
    {
        var pages = new FeedPages(store, new Kinds(typeof(NotebookId).Assembly));
        var random = new Random(seed);
        var lines = Enumerable.Range(0, 6).Select(_ => new List<string>()).ToArray();
        var (written, wake) = (0, new TaskCompletionSource());

        while (lines.Any(line => line.Count < 6_000))
        {
            if (written < 6_000 && random.Next(4) == 0)
            {
                var count = Math.Min(random.Next(1, 900), 6_000 - written);
                Assert.NotNull((await store.Append([new(Notebook, written, [.. Enumerable.Range(written, count).Select(Wrote)])], Ending))[0]);
                written += count;
                wake = new TaskCompletionSource();
            }

            // Some ask at once, some alone; the first is quick, the last asks seldom.
            var asking = lines.Where((_, place) => random.Next(place + 1) == 0).ToArray();
            var reads = asking.Select(line => pages.After(line.Count, wake.Task, Ending)).ToArray();
            foreach (var (line, page) in asking.Zip(await Task.WhenAll(reads)))
            {
                Assert.Equal(page.Length == 0, line.Count == written);
                line.AddRange(page.Events.Select(recorded => Assert.IsType<NotebookEvent.Wrote>(recorded.Event).Line));
            }
        }

        Assert.All(lines, line => Assert.Equal(Enumerable.Range(0, 6_000).Select(Line), line));
    }

    [Fact]
    public async Task Lines_at_one_place_read_once_but_never_from_before_they_were_woken()
    {
        var (reads, held, isRead) = (0, new TaskCompletionSource(), new TaskCompletionSource());
        var slow = new FaultyStore(store)
        {
            AfterPage = () =>
            {
                reads++;
                isRead.TrySetResult();
                return held.Task;
            },
        };
        var pages = new FeedPages(slow, new Kinds(typeof(NotebookId).Assembly));
        var (first, second) = (new TaskCompletionSource().Task, new TaskCompletionSource().Task);
        var early = Enumerable.Range(0, 5).Select(_ => pages.After(0, first, Ending)).ToArray();
        await isRead.Task;
        await store.Append([new(Notebook, 0, [Wrote(0)])], Ending);
        var woken = pages.After(0, second, Ending);
        held.SetResult();

        Assert.All(await Task.WhenAll(early), page => Assert.Empty(page.Events));
        Assert.Single((await woken).Events);
        Assert.Equal(2, reads);
    }

    [Fact]
    public async Task Loops_that_ask_one_after_another_read_each_page_and_the_end_of_the_log_once()
    {
        var reads = 0;
        var counted = new FaultyStore(store) { AfterPage = () => Task.FromResult(++reads) };
        var (pages, wake) = (new FeedPages(counted, new Kinds(typeof(NotebookId).Assembly)), new TaskCompletionSource().Task);
        await store.Append([new(Notebook, 0, [.. Enumerable.Range(0, 3 * IEventStore.MaxPageEvents).Select(Wrote)])], Ending);

        for (var loop = 0; loop < 5; loop++)
        {
            var page = await pages.After(0, wake, Ending);
            while (page.Length > 0)
                page = await pages.After(page.End, wake, Ending);
            Assert.Equal(3 * IEventStore.MaxPageEvents, page.End);
        }

        Assert.Equal(3 + 1, reads);
    }

    [Fact]
    public async Task A_read_that_failed_is_not_given_to_the_next_loop()
    {
        var reads = 0;
        var failing = new FaultyStore(store) { AfterPage = () => ++reads == 1 ? throw new IOException("No disk") : Task.CompletedTask };
        var (pages, wake) = (new FeedPages(failing, new Kinds(typeof(NotebookId).Assembly)), new TaskCompletionSource().Task);
        await store.Append([new(Notebook, 0, [Wrote(0)])], Ending);

        await Assert.ThrowsAsync<IOException>(() => pages.After(0, wake, Ending));

        Assert.Single((await pages.After(0, wake, Ending)).Events);
    }

    public void Dispose()
    {
        store.Dispose();
        folder.Delete(recursive: true);
    }

    private static string Line(int number) => string.Create(System.Globalization.CultureInfo.InvariantCulture, $"line {number}");

    private static NewEvent Wrote(int number) =>
        new("notebooks.wrote.v1", Kinds.Write(new NotebookEvent.Wrote(Line(number))), new($"m1:{Line(number)}"), 0, new byte[32], new(new("m1"), null), DateTimeOffset.UnixEpoch);

    private static CancellationToken Ending => TestContext.Current.CancellationToken;
}
