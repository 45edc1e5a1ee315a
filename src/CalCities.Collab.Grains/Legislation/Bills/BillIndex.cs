using System.Globalization;
using System.Text.Json;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Kernel.Log;
using Microsoft.Extensions.Logging.Abstractions;

namespace CalCities.Collab.Bills;

/// <summary>The list of bills. A row is made from the bill's view, so lists say what its page says. Its one topic is "bills/all".</summary>
internal sealed class BillIndex(IEventStore store, IHubDatabase database, Kinds kinds) : IIndex
{
    public const string IndexName = "bills", Key = "all";

    private const string Insert =
        "insert into bills (bill, years, session, measure, number) values (@bill, @Years, @Session, @Measure, @Number)";

    private const string Update = """
        update bills set subject = @Subject, subject_words = @subjectWords, authors = @AuthorNames, author_words = @authorWords,
            house = @House, secondary = @Secondary, location = @Location, status = @status, state = @state, whereabouts = @Words,
            history_ended = @ended, session_result = @sessionResult, last_date = @lastDate, last_action = @lastAction,
            imported = @imported, version = @version, as_of = @asOf, rewrite = @rewrite, committees = @committees,
            sections = @sections, deadlines = @deadlines, missed = @missed, progress = @progress
        where bill = @bill
        """;

    /// <summary>An import tells each bill once, and some dozens at a time.</summary>
    private readonly ViewCache views = new(store, kinds, maxEvents: 2_000);

    private readonly FileStore files = new(database, TimeProvider.System, NullLogger<FileStore>.Instance);

    public string Name => IndexName;
    public int Version => 9;
    public IReadOnlyList<string> Tables => ["bills", "bill_committees"];

    public async Task Project(IReadOnlyList<Recorded<object>> events, IndexBatch batch, CancellationToken cancel)
    {
        foreach (var stream in events.Where(recorded => recorded.Event is BillEvent).GroupBy(recorded => recorded.Stream))
        {
            var view = BillView.Unknown;
            foreach (var recorded in stream)
            {
                view = await views.After<BillView, BillEvent>(recorded.With((BillEvent)recorded.Event), cancel);
                if (recorded.Event is BillEvent.Introduced { Number: var number })
                    batch.Run(Insert, new { bill = stream.Key.Key, number.Years, number.Session, number.Measure, number.Number });
            }

            if (view.Number is not null)
                batch.Run(Update, RowOf(view, stream.Last().Version, await ReadSections(view, cancel)));
            batch.Touch(Key);
        }

        foreach (var recorded in events)
        {
            if (recorded.Event is BillEvent.CommitteesNamed named)
                NameCommittees(new BillId(recorded.Stream.Key).Number!.Years, named, batch);
        }
    }

    private static void NameCommittees(string years, BillEvent.CommitteesNamed named, IndexBatch batch)
    {
        foreach (var committee in named.Committees)
        {
            batch.Run(
                """
                insert into bill_committees (years, code, house, name) values (@years, @Code, @House, @Name)
                on conflict (years, code) do update set house = excluded.house, name = excluded.name
                """, new { years, committee.Code, committee.House, committee.Name });
        }
    }

    /// <summary>The code sections of the latest text. An outline may have only the first ones, and early releases stored none.</summary>
    private async Task<string> ReadSections(BillView bill, CancellationToken cancel)
    {
        if (bill.Prints.FirstOrDefault(print => print.Text.Length > 0) is not { } latest)
            return "";
        if (latest.Outline is { } outline && outline.HasAllSections())
            return outline.Sections;
        if (await files.ReadBillText(latest.Text, cancel) is not { } text)
            return latest.Outline?.Sections ?? "";
        return string.Join(';', PrintOutline.AllSections(text));
    }

    private static object RowOf(BillView bill, long version, string sections)
    {
        var (number, progress, last, prints) = (bill.Number!, BillProgress.Of(bill), bill.History.LastOrDefault(), bill.Prints);
        var (status, place) = (progress.Status, bill.PlaceNow());
        var committees = bill.History.Where(action => action.Secondary == "Committee").Select(action => action.Location);
        return new
        {
            bill = number.Id.Value,
            bill.Subject,
            subjectWords = SearchText.Of(number.Kind is null ? bill.Subject : $"{number} {bill.Subject}"),
            bill.AuthorNames,
            authorWords = SearchText.Of(string.Join(' ', bill.Authors.Select(author => author.Name))),
            place?.House,
            place?.Secondary,
            place?.Location,
            status = bill.OfficialStatus ?? "",
            state = (int)status.State,
            status.Words,
            progress = JsonSerializer.Serialize(progress, Kinds.Json),
            ended = BillView.EndOf(bill.History, bill.Place) is null ? 0 : 1,
            sessionResult = (int?)bill.SessionEnd?.Result,
            lastDate = last?.Date.ToString("o", CultureInfo.InvariantCulture) ?? "",
            lastAction = last?.Text ?? "",
            imported = bill.IsImported ? 1 : 0,
            version,
            asOf = bill.AsOf.ToString("s", CultureInfo.InvariantCulture),
            rewrite = Rewrites.Last(prints),
            committees = string.Join(';', committees.OfType<string>().Distinct(StringComparer.Ordinal)),
            sections,
            deadlines = BillDeadlines.Of(bill) is { } deadlines ? string.Join(';', deadlines.Ahead) : null,
            missed = bill.Missed is { } missed ? FormattableString.Invariant($"{missed.Date};{missed.Day:o}") : null,
        };
    }
}
