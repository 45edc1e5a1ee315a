using System.Diagnostics;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Kernel.Notebooks;
using CalCities.Collab.Search;
using CalCities.Collab.Testing;
using Dapper;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Bench;

/// <summary>Whole searches beside the bare full-text query, and how long a command waits while a session is indexed.</summary>
internal static class Searches
{
    public const int Bills = 5_000, Posts = 50_000, MostTimes = 10;

    private const int WarmRounds = 2, Rounds = 3;

    private static readonly string[] Typed =
    [
        "housing", "wildfires", "water rights", "CEQA", "ADU", "Brown Act", "Airbnb", "short term rentals", "e-bike", "housng", "city",
        "AB 306, SB 79", "AB 831", "Member 17", "Member 17 parking", "Government Code 65852.2", "\"public safety\"", "\"of the state\"",
        "homeless encampments", "sales tax", "coastal permit fees", "police", "transit funding", "storm water", "landfill methane",
        "wildfi", "pensions zeppelin", "local agency", "parking meters downtown at night", "zzzzzz",
    ];

    public static async Task Measure(int times, string store)
    {
        await using var postgres = store == "PostgreSQL" ? await Appends.Database() : null;
        var folder = Directory.CreateTempSubdirectory("collab-bench-search-");
        var database = postgres?.ConnectionString ?? $"Data Source={Path.Combine(folder.FullName, "collab.db")}";
        try
        {
            var corpus = new SearchCorpus();
            await using (var first = await GrainHost.Start(database, builder => builder.Services.Remove(
                builder.Services.Single(service => !service.IsKeyedService && service.ImplementationType == typeof(SearchIndex)))))
            {
                await corpus.Record(first, Bills);
            }

            await using var hub = await GrainHost.Start(database);
            await WhileIndexing(hub, store);
            var table = new Table(
                "Store", "Bills", "Posts", "Search p50, ms", "p95", "most", "Bare query p50", "p95", "Suggestions p95", "Slowest");
            await corpus.Add(hub, moreBills: 0, Posts);
            await Row(table, hub, store, 1);
            if (times == 1)
                return;
            await corpus.Add(hub, (times - 1) * Bills, (times - 1) * Posts);
            await Row(table, hub, store, times);
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    /// <summary>One command every 20 ms, first while the index takes in the session, then as many with the index at rest.</summary>
    private static async Task WhileIndexing(GrainHost hub, string store)
    {
        var (feed, head) = (hub.Grains.GetGrain<IFeedRunner>(IFeedRunner.Key), await hub.Services.GetRequiredService<IEventStore>().Head());
        var (since, busy, idle) = (Stopwatch.GetTimestamp(), new List<double>(), new List<double>());
        await Command();
        while ((await feed.Reached()).Of(SearchIndex.IndexName) < head)
            busy.Add(await Command());
        var seconds = Stopwatch.GetElapsedTime(since).TotalSeconds;
        while (idle.Count < 300)
            idle.Add(await Command());
        var figures = new[] { busy, idle }.SelectMany(one => new[] { one.At(50), one.At(95), one.Max() });
        new Table("Store", "Indexing a session, s", "A command meanwhile p50, ms", "p95", "most", "At rest p50", "p95", "most")
            .Row([store, seconds.Whole(), .. figures.Select(Tenths)]);

        async Task<double> Command()
        {
            await Task.Delay(20);
            var (id, write) = (new CommandId(Guid.NewGuid().ToString("N")), new NotebookCommand.Write("Yes"));
            return await Timed(() => hub.Dispatcher.Execute(new Actor.Program("bench"), new NotebookId("n"), id, write));
        }
    }

    private static async Task Row(Table table, GrainHost hub, string store, int times)
    {
        var (queries, database) = (hub.Services.GetRequiredService<SearchQueries>(), hub.Services.GetRequiredService<IHubDatabase>());
        var reader = new Profile("Mayor", "Davis", Duty.None, [new(new GroupId("group-1"), Role.Member)]);
        // What PostgreSQL does by itself within a minute of a large change.
        if (database.IsPostgres)
            await database.Read(connection => connection.ExecuteAsync("vacuum analyze", commandTimeout: 0));
        List<(string Text, double Whole, double Bare, double Suggested)> timed = [];
        for (var round = 0; round < WarmRounds + Rounds; round++)
        {
            if (round == WarmRounds)
                timed.Clear();
            foreach (var text in Typed)
            {
                timed.Add((text, await Timed(() => queries.Find(reader, new(text))), await Timed(() => Bare(database, text)),
                    await Timed(() => queries.Suggest(reader, text[..Math.Min(5, text.Length)]))));
            }
        }

        double[] whole = [.. timed.Select(one => one.Whole)], bare = [.. timed.Select(one => one.Bare)];
        double[] suggested = [.. timed.Select(one => one.Suggested)], sizes = [times * Bills, times * Posts];
        double[] figures = [whole.At(50), whole.At(95), whole.Max(), bare.At(50), bare.At(95), suggested.At(95)];
        var slowest = timed.OrderByDescending(one => one.Whole).Select(one => one.Text).Distinct(StringComparer.Ordinal).Take(3);
        table.Row([store, .. sizes.Select(size => size.Whole()), .. figures.Select(Tenths), string.Join("; ", slowest)]);
    }

    /// <summary>The 20 best bill texts and posts by the database's own ranking, without rights, common names or excerpts.</summary>
    private static Task<List<long>> Bare(IHubDatabase database, string text) => database.Read(async connection =>
    {
        var query = QueryParser.Parse(text, NameTable.Empty);
        var shelves = new SearchShelf[] { new(SearchKind.Bill, SearchShelf.Texts), new(SearchKind.Discussion, SearchShelf.Texts) };
        var terms = string.Join(database.IsPostgres ? " | " : " OR ", shelves.Select(shelf => shelf.QueryOf(query, database.IsPostgres)));
        var sql = database.IsPostgres
            ? "select id from search_passages, to_tsquery('simple', @terms) q where terms @@ q order by ts_rank(terms, q) desc limit 20"
            : "select rowid from search_terms where terms match @terms order by rank limit 20";
        return (await connection.QueryAsync<long>(sql, new { terms }, commandTimeout: 0)).ToList();
    });

    private static async Task<double> Timed(Func<Task> work)
    {
        var since = Stopwatch.GetTimestamp();
        await work();
        return Stopwatch.GetElapsedTime(since).TotalMilliseconds;
    }

    private static string Tenths(double number) => FormattableString.Invariant($"{number:N1}");
}
