using System.Globalization;
using System.Net;
using CalCities.Collab.Api;
using CalCities.Collab.Groups;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Bench;

/// <summary>A host on SQLite with one committee, whose members are all signed in, and its threads.</summary>
internal sealed class Hall : IAsyncDisposable
{
    private const int OpeningAtOnce = 8;

    private static readonly ParallelOptions Together = new() { MaxDegreeOfParallelism = 64 };

    /// <summary>Posts take these in turn.</summary>
    private static readonly Stance[] Stances =
        [Stance.None, Stance.Question, Stance.For, Stance.None, Stance.Against, Stance.None, Stance.IfAmended, Stance.None];

    private readonly DirectoryInfo folder;
    private readonly HttpClient http = new(new SocketsHttpHandler { UseCookies = false });
    private readonly Dictionary<ThreadId, int> counts;
    private readonly HubClient writer, reader;

    private Hall(DirectoryInfo folder, MeasuredHost host, CookieContainer[] cookies, HubClient writer, HubClient reader, int[] threads)
    {
        (this.folder, Host, Cookies, counts) = (folder, host, cookies, threads.ToDictionary(ThreadOf));
        (this.writer, this.reader) = (writer, reader);
    }

    public MeasuredHost Host { get; }

    /// <summary>Of each member.</summary>
    public CookieContainer[] Cookies { get; }

    /// <summary>The pages that are open, each another member's.</summary>
    public List<LivePage> Pages { get; } = [];

    /// <summary>The thread that began with so many posts.</summary>
    public static ThreadId ThreadOf(int posts) => new(FormattableString.Invariant($"of-{posts}"));

    /// <summary>How a post begins.</summary>
    public static string Words(int number) => FormattableString.Invariant($"Bench post number {number:00000}.");

    /// <summary>A post of 300 bytes.</summary>
    public static string Body(int number) =>
        $"{Words(number)}\n\nA hearing before the permit, not after it, is what residents ask us for. I would support the bill, "
        + "and ask for **clear words** on how the finding is made, who pays for the notice, and what a small city does when its "
        + "planner is away for the whole of the sixty days it has.";

    /// <param name="threads">How many posts each thread begins with.</param>
    public static async Task<Hall> Open(int members, params int[] threads)
    {
        var folder = Directory.CreateTempSubdirectory("collab-hall-");
        var database = $"Data Source={Path.Combine(folder.FullName, "collab.db")}";
        var cookies = await Assemble(database, members, threads);
        var host = await MeasuredHost.Start($"--ConnectionStrings:Hub={database}");
        var writer = await HubSession.With(host.Address, cookies[^1]).Connect();
        return new(folder, host, cookies, writer, await HubSession.With(host.Address, cookies[2]).Connect(), threads);
    }

    public int PostsIn(ThreadId thread) => counts[thread];

    /// <summary>The next post, by the last member; returns when it is recorded.</summary>
    public async Task Post(ThreadId thread)
    {
        var post = PostOf(++counts[thread]);
        if (await writer.Execute(thread.Stream, post.Id.Value, post) is { Outcome: not ExecuteAnswer.Recorded } answer)
            throw new InvalidOperationException($"The hub answered {answer}.");
    }

    /// <summary>Another member agrees with one of the last member's posts; returns when it is recorded.</summary>
    public async Task Agree(ThreadId thread, int number)
    {
        var post = PostOf(number).Id;
        var answer = await reader.Execute(thread.Stream, $"agree-{post}", new ThreadCommand.Agree(post));
        if (answer.Outcome != ExecuteAnswer.Recorded)
            throw new InvalidOperationException($"The hub answered {answer}.");
    }

    /// <summary>Opens the thread's page for further members, until so many are open and none has been drawn for two seconds.</summary>
    public async Task Fill(ThreadId thread, int pages)
    {
        var (first, opened) = (Pages.Count, new LivePage[pages - Pages.Count]);
        await Parallel.ForAsync(0, opened.Length, new ParallelOptions { MaxDegreeOfParallelism = OpeningAtOnce }, async (i, _) =>
            opened[i] = await LivePage.Open(
                Host.Address, HubSession.With(Host.Address, Cookies[first + i]), http, $"/threads/{thread}", Words(counts[thread])));
        Pages.AddRange(opened);
        for (var (last, tries) = (-1L, 0); last != Pages.Sum(page => page.Batches) && tries < 10; tries++)
        {
            last = Pages.Sum(page => page.Batches);
            await Task.Delay(TimeSpan.FromSeconds(2));
        }
    }

    /// <summary>Pauses all pages but the first few. Each then asks for its status once, as a hidden tab does.</summary>
    public async Task Pause(int spared)
    {
        await Parallel.ForAsync(spared, Pages.Count, new ParallelOptions { MaxDegreeOfParallelism = OpeningAtOnce }, async (i, cancel) =>
        {
            await Pages[i].Pause();
            using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(Host.Address, "/me/tab-status"));
            request.Headers.Add("Cookie", Cookies[i].GetCookieHeader(Host.Address));
            using var answer = (await http.SendAsync(request, cancel)).EnsureSuccessStatusCode();
        });
        await Task.Delay(TimeSpan.FromSeconds(5));
    }

    public async ValueTask DisposeAsync()
    {
        await writer.DisposeAsync();
        await reader.DisposeAsync();
        await Host.DisposeAsync();
        foreach (var page in Pages)
            await page.DisposeAsync();
        http.Dispose();
        folder.Delete(recursive: true);
    }

    private static async Task<CookieContainer[]> Assemble(string database, int count, int[] threads)
    {
        await using var hub = await GrainHost.Start(database);
        var (group, program) = (await hub.Found("eq", "Environmental Quality"), new Actor.Program("bench"));
        MemberId[] members = [.. Enumerable.Range(0, count).Select(i => new MemberId(FormattableString.Invariant($"member-{i:0000}")))];
        var cookies = new CookieContainer[count];
        await Parallel.ForAsync(0, count, Together, async (i, cancel) =>
        {
            var joins = new MemberCommand.Join("Mayor", $"City {members[i].Value[^4..]}", Duty.None);
            Recorded(await hub.Dispatcher.Execute(program, members[i], new($"join-{members[i]}"), joins, cancel));
            var sits = new GroupCommand.FillSeat(members[i], i == 0 ? Role.Chair : Role.Member);
            Recorded(await hub.Dispatcher.Execute(program, group, new($"seat-{members[i]}"), sits, cancel));
            cookies[i] = await hub.Cookies(members[i]);
        });
        await hub.CaughtUp();
        foreach (var posts in threads)
        {
            var opens = new ThreadCommand.Open(group, null, "What a page costs", Readers.GroupOnly);
            Recorded(await hub.Dispatcher.Execute(members[0], ThreadOf(posts), new("open"), opens));
            await Parallel.ForAsync(1, posts, Together, (number, _) => Write(posts, number));
            await Write(posts, posts);
            await Parallel.ForAsync(1, posts, Together, (number, _) => Agree(posts, number));
            var summary = new ThreadCommand.Summarize("Most of us want a hearing before the permit (#1).", 0, posts);
            Recorded(await hub.Dispatcher.Execute(members[0], ThreadOf(posts), new("summary"), summary));
        }

        await hub.CaughtUp();
        return cookies;

        async ValueTask Write(int thread, int number) =>
            Recorded(await hub.Dispatcher.Execute(members[number % count], ThreadOf(thread), new(PostOf(number).Id.Value), PostOf(number)));

        async ValueTask Agree(int thread, int number) => Recorded(await hub.Dispatcher.Execute(
            members[(number + Stances.Length) % count], ThreadOf(thread), new($"agree-{number}"),
            new ThreadCommand.Agree(PostOf(number).Id)));
    }

    public static ThreadCommand.Post PostOf(int number) => new(
        new PostId(string.Create(CultureInfo.InvariantCulture, $"bench{number:000000000000000}")), null, null,
        Stances[number % Stances.Length], Body(number), []);

    public static void Recorded(Outcome outcome)
    {
        if (outcome is not Outcome.Recorded)
            throw new InvalidOperationException($"The hub answered {outcome}.");
    }
}
