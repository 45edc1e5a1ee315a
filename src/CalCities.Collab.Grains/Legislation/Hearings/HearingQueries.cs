using System.Collections.Immutable;
using System.Data.Common;
using System.Globalization;
using System.Text.Json;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Hearings;

/// <summary>What the import knows of a hearing: its stream's version, what was told last, and which bills the Legislature's table had.</summary>
internal sealed record KnownHearing(long Version, string? Mark, ImmutableHashSet<string> Listed);

/// <summary>Lists of hearings, from the Hearings index; every signed-in person may read them.</summary>
public sealed class HearingQueries(IHubDatabase database)
{
    /// <summary>Told when anything is said of any hearing.</summary>
    public const string TopicOfAll = $"hearings/{HearingIndex.AnyHearing}";

    /// <summary>Told when staff set how a committee takes letters.</summary>
    public const string TopicOfLetterRules = $"hearings/{HearingIndex.LetterRules}";

    /// <summary>A month has some 250 hearings; a bill sees a dozen.</summary>
    private const int MaxRows = 500;

    /// <summary>A bill that is gone from a floor's file had no hearing that could be called off.</summary>
    private const string IsListed = "not (b.hearing like '_FLOOR-%' and b.standing = 4)";

    /// <summary>Told when anything is said of a hearing that has this bill.</summary>
    public static string TopicOf(BillId bill) => $"hearings/bill/{bill}";

    /// <summary>Hearings from one day to another, both included.</summary>
    public Task<HearingList> Between(DateOnly from, DateOnly to, CancellationToken cancel = default) =>
        List("h.day between @from and @to", "b.bill in (select bill from hearing_minded)", new { from = HearingIndex.Day(from), to = HearingIndex.Day(to), limit = MaxRows }, cancel);

    /// <summary>All hearings of a bill; each holds that bill alone.</summary>
    public Task<HearingList> Of(BillId bill, CancellationToken cancel = default) =>
        List($"h.id in (select hearing from hearing_bills b where bill = @bill and {IsListed})", "b.bill = @bill",
            new { bill = bill.Value, limit = MaxRows }, cancel);

    /// <summary>The hearings of these bills from a day on; each holds those bills alone.</summary>
    public Task<HearingList> Coming(IEnumerable<BillId> bills, DateOnly from, CancellationToken cancel = default) =>
        Of(bills, from, DateOnly.MaxValue, cancel);

    /// <summary>The same up to a day, which is included.</summary>
    public Task<HearingList> Of(IEnumerable<BillId> bills, DateOnly from, DateOnly to, CancellationToken cancel = default) => List(
        "h.day between @from and @to and h.id in "
        + $"(select hearing from hearing_bills b where {Dialect.Among(database.IsPostgres, "bill", "@bills")} and {IsListed})",
        Dialect.Among(database.IsPostgres, "b.bill", "@bills"),
        new { from = HearingIndex.Day(from), to = HearingIndex.Day(to), bills = bills.Select(id => id.Value).ToArray(), limit = MaxRows },
        cancel);

    /// <summary>The bills on which the league has a position in force.</summary>
    public Task<ImmutableArray<BillId>> WithPosition(CancellationToken cancel = default) =>
        Bills("select bill from positions_list where position is not null", null, cancel);

    /// <summary>The bills of a policy area, in all sessions.</summary>
    public Task<ImmutableArray<BillId>> OfArea(GroupId area, CancellationToken cancel = default) =>
        Bills($"select bill from {BillQueries.Areas} areas where area = @slug", new { slug = area.Value }, cancel);

    /// <summary>The bills of which the league has said anything.</summary>
    public async Task<ImmutableArray<BillId>> TrackedByLeague(CancellationToken cancel = default) => [.. (await database.Read(connection =>
        connection.QueryAsync<string>(new CommandDefinition("select bill from hearing_minded where by = @by order by bill", new { by = HearingIndex.League }, cancellationToken: cancel)), cancel)).Select(bill => new BillId(bill))];

    /// <summary>Those of them that are of a session.</summary>
    public Task<ImmutableArray<BillId>> TrackedByLeague(string years, CancellationToken cancel = default) => Bills(
        $"select bill from hearing_minded where by = @by and {BillQueries.IsOfSession} order by bill",
        new { by = HearingIndex.League, years, BillQueries.UnderWay }, cancel);

    /// <summary>How committees take letters.</summary>
    public Task<LetterRules> LetterRules(CancellationToken cancel = default) => database.Read(connection => RulesIn(connection, cancel), cancel);

    /// <summary>Committees of the Legislature by their codes.</summary>
    public async Task<ImmutableArray<(string Code, string Name)>> Committees(CancellationToken cancel = default) => [.. await database.Read(connection =>
        connection.QueryAsync<(string, string)>(new CommandDefinition($"select code, house || ' ' || name from {BillQueries.LatestCommittees} c where code like 'C%' order by house, name", cancellationToken: cancel)), cancel)];

    internal async Task<IReadOnlyDictionary<string, KnownHearing>> Known(CancellationToken cancel) => await database.Read(async connection =>
    {
        var listed = (await connection.QueryAsync<(string Hearing, string Bill)>(new CommandDefinition("select hearing, bill from hearing_bills where listed = 1", cancellationToken: cancel)))
            .ToLookup(row => row.Hearing, row => row.Bill, StringComparer.Ordinal);
        var rows = await connection.QueryAsync<(string Id, long Version, string? Mark)>(new CommandDefinition(
            "select id, version, mark from hearings_list left join extract_marks on extract_marks.name = id", cancellationToken: cancel));
        return rows.ToDictionary(row => row.Id, row => new KnownHearing(row.Version, row.Mark, listed[row.Id].ToImmutableHashSet(StringComparer.Ordinal)), StringComparer.Ordinal);
    }, cancel);

    private async Task<ImmutableArray<BillId>> Bills(string sql, object? values, CancellationToken cancel)
    {
        var command = new CommandDefinition(sql, values, cancellationToken: cancel);
        return [.. (await database.Read(connection => connection.QueryAsync<string>(command), cancel)).Select(bill => new BillId(bill))];
    }

    /// <summary>Bills: which are shown of each.</summary>
    private Task<HearingList> List(string hearings, string bills, object parameters, CancellationToken cancel) => database.Read(async connection =>
    {
        var rows = (await connection.QueryAsync<Row>(new CommandDefinition(
            $"""
            select h.id as Id, coalesce(nullif(h.name, ''), c.name, h.code) as Name, case when h.staff_clock is null then h.clock when h.staff_clock < 0 then null else h.staff_clock end as Clock,
                coalesce(nullif(h.staff_room, ''), h.room) as Room, h.cancelled as Cancelled, h.letters_due as LettersDue,
                coalesce(nullif(h.staff_time_words, ''), h.time_words) as TimeWords,
                (select max(r.at) from hearing_reports r join hearing_bills b on b.hearing = r.hearing and b.bill = r.bill where r.hearing = h.id and b.standing = 0) as Heard,
                (select count(*) from hearing_bills b where b.hearing = h.id and b.standing = 0 and 1 = (
                    select is_result from hearing_reports r where r.hearing = b.hearing and r.bill = b.bill order by entry desc limit 1
                )) as Results,
                (select count(*) from hearing_bills b where b.hearing = h.id and b.standing = 0) as Bills
            from hearings_list h left join {BillQueries.LatestCommittees} c on c.code = h.code
            where {hearings} and (h.code not like '_FLOOR' or h.cancelled = 1
                or exists (select 1 from hearing_bills b where b.hearing = h.id and {IsListed}))
            order by h.day, coalesce(case when h.staff_clock >= 0 then h.staff_clock when h.staff_clock is null then h.clock end, 1440),
                h.id limit @limit
            """, parameters, cancellationToken: cancel))).ToList();
        var named = (await connection.QueryAsync<BillRow>(new CommandDefinition(
            $"""
            select b.hearing as Hearing, b.bill as Bill, b.number as Number, b.standing as Standing, b.moved_to as MovedTo, b.told as Told, case when m.bill is null then 0 else 1 end as ByLeague,
                case when l.bill is null then 0 else 1 end as ForLetters,
                (select count(*) from hearing_reports r where r.hearing = b.hearing and r.bill = b.bill) as Reports, b.outcome as Outcome,
                coalesce((select subject from bills where bills.bill = b.bill), '') as Subject,
                coalesce((select authors from bills where bills.bill = b.bill), '') as Authors
            from hearing_bills b join hearings_list h on h.id = b.hearing
                left join hearing_minded m on m.bill = b.bill and m.by = '{HearingIndex.League}' left join hearing_minded l on l.bill = b.bill and l.by = '{HearingIndex.Letters}'
            where {hearings} and {bills} and {IsListed} order by b.hearing, coalesce(b.item, 100000), b.bill
            """, parameters, cancellationToken: cancel))).ToLookup(row => row.Hearing, StringComparer.Ordinal);
        var rules = await RulesIn(connection, cancel);
        return new HearingList([.. rows.Select(row => row.ToHearingRow(rules, named[row.Id]))]);
    }, cancel);

    private static async Task<LetterRules> RulesIn(DbConnection connection, CancellationToken cancel) => new((await connection.QueryAsync<RuleRow>(new CommandDefinition(
            "select code as Code, counts as Counts, number as Number, hour as Hour, lists as Lists, page as Page, year as Year from letter_rules", cancellationToken: cancel)))
        .Select(row => new LetterRule(row.Code, new((LetterCount)row.Counts, row.Number), new(row.Hour / 60, row.Hour % 60), (ListedWords)row.Lists, row.Page, row.Year))
        .ToImmutableDictionary(rule => rule.Committee, StringComparer.Ordinal));

    private sealed class RuleRow
    {
        public string Code { get; init; } = "";
        public int Counts { get; init; }
        public int Number { get; init; }
        public int Hour { get; init; }
        public int Lists { get; init; }
        public string Page { get; init; } = "";
        public int Year { get; init; }
    }

    private sealed class Row
    {
        public string Id { get; init; } = "";
        public string Name { get; init; } = "";
        public int? Clock { get; init; }
        public string Room { get; init; } = "";
        public string TimeWords { get; init; } = "";
        public int Cancelled { get; init; }
        public long? LettersDue { get; init; }
        public long? Heard { get; init; }
        public long Bills { get; init; }
        public long Results { get; init; }

        public HearingRow ToHearingRow(LetterRules rules, IEnumerable<BillRow> bills)
        {
            var hearing = new HearingId(Id);
            var rule = rules.Of(hearing.Committee);
            return new(hearing, hearing.IsFloor ? $"{hearing.House} floor" : $"{hearing.House} {Name}", Clock is { } clock ? new TimeOnly(clock / 60, clock % 60) : null, Room, Cancelled == 1,
                LettersDue is { } due ? DateTimeOffset.FromUnixTimeMilliseconds(due) : rule.DueFor(hearing.Day), LettersDue is not null || rule.IsKnown,
                Heard is { } heard ? DateTimeOffset.FromUnixTimeMilliseconds(heard) : null, (int)Bills,
                [.. bills.Select(row => row.ToBillRow())])
            { IsOver = Bills > 0 && Results == Bills, TimeWords = TimeWords };
        }
    }

    private sealed class BillRow
    {
        public string Hearing { get; init; } = "";
        public string Bill { get; init; } = "";
        public string Number { get; init; } = "";
        public int Standing { get; init; }
        public string? MovedTo { get; init; }
        public long? Told { get; init; }
        public int ByLeague { get; init; }
        public int ForLetters { get; init; }
        public long Reports { get; init; }
        public string? Outcome { get; init; }
        public string Subject { get; init; } = "";
        public string Authors { get; init; } = "";

        public HearingBillRow ToBillRow() => new(new(Bill), Number, (HearingStanding)Standing,
            MovedTo is { } day ? DateOnly.ParseExact(day, "yyyy-MM-dd", CultureInfo.InvariantCulture) : null, ByLeague == 1, ForLetters == 1)
        {
            Told = Told is { } told ? DateTimeOffset.FromUnixTimeMilliseconds(told) : null,
            IsHeard = Reports > 0 || Outcome is not null,
            Outcome = Outcome is null ? null : JsonSerializer.Deserialize<HearingOutcome>(Outcome, Kernel.Kinds.Json),
            Subject = Subject,
            Authors = Authors,
        };
    }
}
