using System.Text;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Search;
using CalCities.Collab.Testing;
using Dapper;
using Microsoft.Extensions.DependencyInjection;
using static System.FormattableString;

namespace CalCities.Collab.Bench;

/// <summary>Made-up bills and posts, the same in every run. As in English, the nth commonest word comes 1/n as often.</summary>
internal sealed class SearchCorpus
{
    private const int Vocabulary = 30_000, Groups = 40;

    /// <summary>Far beyond the log's own positions, for what goes straight into the index.</summary>
    private const long FirstPosition = 100_000_000;

    private static readonly string[] Common = ("the|of|to|a|and|or|in|shall|that|for|by|section|be|is|this|with|any|as|of the state|on|"
        + "city|local agency|department|county|subdivision|may|not|public|pursuant|act|program|Government Code|person|district")
        .Split('|');

    private static readonly string[] Topics = ("housing|water|tax|permit|fees|funding|safety|public safety|school|health|rights|transit|"
        + "wildfire|police|parking|energy|coastal|sales|term|rental|California Environmental Quality Act|homeless|pensions|waste|short|"
        + "accessory dwelling unit|open meetings|stormwater|storm|encampments|short-term rental|electric bicycle|landfill|methane|"
        + "Section 65852.2|meters|downtown|AB 306|Ralph M. Brown Act").Split('|');

    private readonly Random random = new(31);
    private int bills, posts;

    /// <summary>Bills through the dispatcher, with their texts in the file store, as an import leaves them.</summary>
    public async Task Record(GrainHost hub, int count)
    {
        var files = hub.Services.GetRequiredService<FileStore>();
        foreach (var some in Enumerable.Range(0, count).Select(_ => NextBill()).Chunk(200))
        {
            await Task.WhenAll(some.Select(async bill =>
            {
                var seen = bill.Seen with { Words = [new(bill.Seen.Versions!.Value[0].Id, await files.SaveBillText(bill.Text), "")] };
                await hub.Dispatcher.Execute(new Actor.Program("bench"), seen.Number.Id, new("observe"), new BillCommand.Observe(seen));
            }));
        }

        await hub.CaughtUp();
    }

    /// <summary>Straight into the index, by its own writer: the log and the other lists would take an hour at this size.</summary>
    public async Task Add(GrainHost hub, int moreBills, int morePosts)
    {
        var database = hub.Services.GetRequiredService<IHubDatabase>();
        var steps = Enumerable.Repeat<Action<SearchWriter, IndexBatch>>(AddBill, moreBills).Concat(Enumerable.Repeat(AddPost, morePosts));
        var writing = Task.CompletedTask;
        foreach (var some in steps.Chunk(500))
        {
            var batch = new IndexBatch();
            var writer = new SearchWriter(batch, database.IsPostgres);
            foreach (var step in some)
                step(writer, batch);
            writer.Finish();
            await writing;
            writing = Task.Run(() => database.Write(async (connection, transaction) =>
            {
                foreach (var (sql, parameters) in batch.Statements.Where(one => !one.Sql.StartsWith("delete", StringComparison.Ordinal)))
                    await connection.ExecuteAsync(sql, parameters, transaction);
            }));
        }

        await writing;
    }

    private void AddBill(SearchWriter writer, IndexBatch batch)
    {
        var (seen, text) = NextBill();
        var number = seen.Number;
        batch.Run(
            "insert into bills (bill, years, session, measure, number, subject) values (@Value, @Years, 0, @Measure, @Number, @Subject)",
            new { number.Id.Value, number.Years, number.Measure, number.Number, seen.Subject });
        var view = BillView.Unknown with { Number = number, Subject = seen.Subject!, Authors = seen.Authors!.Value };
        writer.Replace(SearchKind.Bill, number.Id.Stream, new("", FirstPosition + bills, [BillSearchSource.Of(view, text)]));
    }

    /// <summary>Fifty to a thread. One thread in four is open to all members, and the others to one of the groups.</summary>
    private void AddPost(SearchWriter writer, IndexBatch batch)
    {
        var (thread, post) = (posts / 50, Invariant($"p{posts}"));
        var passage = posts++ % 50 == 0 ? SearchPassage.Heading() : new(SearchField.Text, Words(random.Next(15, 106)));
        var title = passage.Field == SearchField.Title ? Subject() : "A thread";
        var document = new SearchDocument(Invariant($"/threads/t{thread}#post-{post}"), title, "Mayor, Davis", new(2026, 3, 1), [passage])
        {
            Audience = Invariant($"thread/{(thread / Groups % 4 == 0 ? "AllMembers" : "GroupOnly")}/group-{thread % Groups}"),
        };
        writer.Replace(SearchKind.Discussion, new("thread", Invariant($"t{thread}")), new(post, FirstPosition + posts, [document]));
    }

    /// <summary>Each 5,000 are an earlier session. Nine in ten have 800 words, and the tenth 5,000.</summary>
    private (BillObservation Seen, BillText Text) NextBill()
    {
        var (year, place) = (2025 - 2 * (bills / Searches.Bills), bills++ % Searches.Bills);
        var number = new BillNumber(Invariant($"{year}{year + 1}"), 0, place % 2 == 0 ? "AB" : "SB", place / 2 + 1);
        var print = SomeBills.Observed.Versions!.Value[0] with { Id = Invariant($"{year}0{number.Measure}{number.Number}99INT") };
        var seen = SomeBills.Observed with
        {
            Number = number,
            Subject = Subject(),
            Authors = [new(Invariant($"Member {place % 120}"), "Assembly", Authorship.Author, IsPrimary: true, null, null)],
            Versions = [print],
            RollCalls = [],
        };
        ImmutableArray<string> paragraphs = [.. Enumerable.Range(0, place % 10 == 0 ? 80 : 10).Select(_ => Words(60))];
        return (seen, new(Words(20), "", [Words(90), Words(90)], [new("SECTION 1.", "", paragraphs)]));
    }

    private string Subject() => $"{Topics[Rank(Topics.Length)]}: {Word(100 + Rank(Vocabulary))} {Word(100 + Rank(Vocabulary))}.";

    private string Words(int count) => string.Join(' ', Enumerable.Range(0, count).Select(_ => Word(Rank(Vocabulary))));

    private int Rank(int among) => (int)Math.Pow(among + 1, random.NextDouble()) - 1;

    /// <summary>The topics are every tenth word after the common ones, so "housing" is in nine bills of ten.</summary>
    private static string Word(int rank)
    {
        if (rank < Common.Length)
            return Common[rank];
        if (rank % 10 == 0 && rank / 10 - 4 is var topic && topic < Topics.Length)
            return Topics[topic];
        var word = new StringBuilder();
        for (var rest = rank + 100; rest > 0; rest /= 50)
            word.Append("bdfgklmnpt"[rest % 10]).Append("aeiou"[rest / 10 % 5]);
        return word.Append('n').ToString();
    }
}
