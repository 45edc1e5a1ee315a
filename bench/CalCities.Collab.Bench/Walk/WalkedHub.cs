using System.Diagnostics;
using System.Net;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using CalCities.Collab.Accounts;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using Dapper;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Bench;

/// <summary>A throwaway copy of a <see cref="SizedLeague"/>, its host, and the people who walk through it.</summary>
internal sealed class WalkedHub(int times, DirectoryInfo folder) : IAsyncDisposable
{
    public static readonly MemberId Nobody = new("nobody");

    /// <summary>The first three have the league's largest things. The others have the demonstration's.</summary>
    public static readonly MemberId[] People =
    [
        AgedLeague.Member, SizedLeague.Chair, AgedLeague.Staff, SizedLeague.Official(3), AgedLeague.Clerk, new("eq-chair"), new("admin"),
        new("board-president"), new("delegate-001"), Nobody,
    ];

    public static readonly TimeSpan Quiet = TimeSpan.FromMilliseconds(25);

    private const int Repeats = 2;

    private static readonly TimeSpan TooSlowToRepeat = TimeSpan.FromSeconds(10);

    private readonly Dictionary<MemberId, CookieContainer> cookies = [];
    private readonly Dictionary<MemberId, HttpClient> browsers = [];
    private readonly Dictionary<MemberId, HubClient> clients = [];
    private readonly Dictionary<MemberId, string> tokens = [];
    private MeasuredHost? host;

    public int Times => times;

    public string Folder => folder.FullName;

    public string Database => SizedLeague.DatabaseIn(Folder);

    public MeasuredHost Host => host ?? throw new InvalidOperationException("The host is not running.");

    /// <summary>The stream with the most events, by its type.</summary>
    public Dictionary<string, StreamId> LongestStreams { get; private set; } = new(StringComparer.Ordinal);

    public static async Task<WalkedHub> Copy(int times)
    {
        var walked = new WalkedHub(times, Directory.CreateTempSubdirectory("collab-walk-"));
        foreach (var file in Directory.EnumerateFiles(await SizedLeague.Folder(times)))
            File.Copy(file, Path.Combine(walked.Folder, Path.GetFileName(file)));
        await walked.Prepare();
        return walked;
    }

    public HttpClient Browser(MemberId who) => browsers[who];

    /// <summary>As that person's browser, or under /api as their program.</summary>
    public async Task<HttpResponseMessage> Get(MemberId who, string address)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(Host.Address, address));
        if (address.StartsWith("/api/v1/", StringComparison.Ordinal) && tokens.TryGetValue(who, out var token))
            request.Headers.Authorization = new("Bearer", token);
        return await browsers[who].SendAsync(request);
    }

    public async Task<IHtmlDocument> Read(MemberId who, string address) =>
        await new HtmlParser().ParseDocumentAsync(await browsers[who].GetStringAsync(new Uri(Host.Address, address)));

    public HubSession Session(MemberId who) => HubSession.With(Host.Address, cookies[who]);

    public async Task<HubClient> Client(MemberId who) => clients.GetValueOrDefault(who) ?? (clients[who] = await Session(who).Connect());

    /// <summary>The version at which the stream's last command begins.</summary>
    public async Task<long> LastCommandIn(StreamId stream)
    {
        await using var connection = new SqliteConnection($"{Database};Mode=ReadOnly;Pooling=False");
        return await connection.ExecuteScalarAsync<long>(
            "select max(version) from events where stream = @stream and part = 0", new { stream = stream.ToString() });
    }

    public async Task Start()
    {
        await Stop();
        host = await SizedLeague.StartHost(Database);
        await host.Idle(TimeSpan.FromSeconds(2));
    }

    public async Task Stop()
    {
        await Electorate.Close(clients.Values);
        clients.Clear();
        if (host is not null)
            await host.DisposeAsync();
        host = null;
    }

    /// <summary>Does it once after the start, and then twice more, of which the cheaper counts.</summary>
    public static async Task<Cost> Repeat(Func<Task<Cost>> measure)
    {
        var first = await measure();
        if (first.Usage.Processor > TooSlowToRepeat)
            return first;
        List<Cost> later = [];
        for (var round = 0; round < Repeats; round++)
            later.Add(await measure());
        return later.MinBy(cost => cost.Usage.Processor)! with { FirstWait = first.FirstWait };
    }

    /// <summary>All that the host spends from now until it is idle again.</summary>
    public async Task<Cost> Once(Func<Task<(long Bytes, string Note)>> act, TimeSpan? quiet = null)
    {
        var (before, since) = (await Host.Spent(), Stopwatch.GetTimestamp());
        var (bytes, note) = await act();
        var wait = Stopwatch.GetElapsedTime(since);
        return new(await Host.Idle(quiet ?? Quiet) - before, bytes, wait, note);
    }

    public async ValueTask DisposeAsync()
    {
        await Stop();
        foreach (var browser in browsers.Values)
            browser.Dispose();
        folder.Delete(recursive: true);
    }

    private async Task Prepare()
    {
        await using var hub = await AgedLeague.OpenDemonstration(Database);
        var tomorrow = hub.Services.GetRequiredService<TimeProvider>().GetUtcNow().AddDays(1);
        foreach (var who in People)
        {
            cookies[who] = who == Nobody ? new CookieContainer() : await hub.CookiesAt(who, TestClock.Now);
            browsers[who] = new HttpClient(new SocketsHttpHandler { CookieContainer = cookies[who], AllowAutoRedirect = false })
            {
                DefaultRequestHeaders = { { "Accept", "text/html" } },
                Timeout = TimeSpan.FromMinutes(10),
            };
            if (who != Nobody)
                tokens[who] = (await hub.Grains.GetGrain<ITokenGrain>(who.Value).Make("The walk", mayWrite: false, tomorrow)).Secret!;
        }

        var streams = await hub.Services.GetRequiredService<IHubDatabase>()
            .Read(connection => connection.QueryAsync<string>("select stream from events group by stream order by count(*) desc"));
        LongestStreams = streams.Select(stream => StreamId.Parse(stream)).DistinctBy(stream => stream.Type, StringComparer.Ordinal)
            .ToDictionary(stream => stream.Type, StringComparer.Ordinal);
    }
}
