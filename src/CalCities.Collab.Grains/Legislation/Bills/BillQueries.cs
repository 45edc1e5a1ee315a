using System.Collections.Immutable;
using System.Globalization;
using CalCities.Collab.Hearings;
using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;
using CalCities.Collab.Search;
using Dapper;

namespace CalCities.Collab.Bills;

/// <summary>What a list of bills is ordered by.</summary>
public enum BillOrder
{
    /// <summary>The latest action first.</summary>
    Latest = 0,
    Number = 1,
    Subject = 2,
    Author = 3,

    /// <summary>The best match first; without a text, the latest action.</summary>
    Best = 4,
}

/// <summary>What to look for. Text is a search as on any page; blank fields don't narrow; pages count from 1.</summary>
public sealed record BillSearch(
    string? Text = null, string? House = null, string? Committee = null, string? Status = null, BillOrder Order = BillOrder.Latest,
    int Page = 1)
{
    public MemberId? FollowedBy { get; init; }

    /// <summary>The league's position in force.</summary>
    public Position? Position { get; init; }

    /// <summary>Any position at all.</summary>
    public bool HasPosition { get; init; }

    /// <summary>The number of the league's priority tier.</summary>
    public int? Tier { get; init; }

    /// <summary>The words as typed, even where they find nothing.</summary>
    public bool IsExact { get; init; }
}

/// <summary>A bill in a list; LastDate is null before any action.</summary>
public sealed record BillRow(BillId Id, string Number, string Subject, string Authors, string Whereabouts, string Status, DateOnly? LastDate, string LastAction);

/// <summary>A page of bills, and how many there are on all pages.</summary>
public sealed record FoundBills(ImmutableArray<BillRow> Rows, int Total)
{
    /// <summary>What the text found before the filters; null without a text.</summary>
    public BillMatches? Matches { get; init; }
}

/// <summary>A bill as the import finds it: its version, the Legislature's moment of what is known, and the fingerprint of what it was told last (null when that isn't known).</summary>
internal sealed record ObservedBill(long Version, DateTime AsOf, string? Fingerprint);

/// <summary>Lists of bills, from the index.</summary>
public sealed class BillQueries(IHubDatabase database)
{
    public const int PageSize = 50;

    /// <summary>Committees as the latest session that has them calls them, for lists that aren't of one session: a code may have meant another committee before.</summary>
    internal const string LatestCommittees =
        "(select code, house, name from bill_committees named where years = (select max(years) from bill_committees later where later.code = named.code))";

    /// <summary>What pages that show any list of bills follow.</summary>
    public const string Topic = "bills/" + BillIndex.Key;

    /// <summary>A list that a page shows is shorter by far.</summary>
    private const int MaxNamed = 1_000;

    private readonly SearchQueries searches = new(database);

    public async Task<FoundBills> Find(BillSearch search, CancellationToken cancel = default)
    {
        var matches = string.IsNullOrWhiteSpace(search.Text)
            ? null
            : await (search.IsExact ? searches.BillsMatching(search.Text, cancel) : searches.BillsMeant(search.Text, cancel));
        // Punctuation alone narrows nothing.
        if (matches is { Reading.Query.Terms.IsEmpty: true })
            matches = null;
        var (where, parameters) = Where(search, matches);
        var order = search.Order switch
        {
            BillOrder.Number => "years desc, measure, session, number",
            BillOrder.Subject => "subject_words, bill",
            BillOrder.Author => "author_words, bill",
            _ => "last_date desc, bill",
        };
        var offset = (int)Math.Min((long)(Math.Max(search.Page, 1) - 1) * PageSize, int.MaxValue);
        if (matches is not null && search.Order == BillOrder.Best)
        {
            var left = await database.Read(connection => connection.QueryAsync<string>(
                new CommandDefinition($"select bill from bills {where}", parameters, cancellationToken: cancel)), cancel);
            var best = matches.Bills.Intersect(left.Select(bill => new BillId(bill))).ToList();
            var page = await Named([.. best.Skip(offset).Take(PageSize)], cancel);
            return new([.. page.OrderBy(row => best.IndexOf(row.Id))], best.Count) { Matches = matches };
        }

        parameters.Add("limit", PageSize);
        parameters.Add("offset", offset);
        return await database.Read(async connection =>
        {
            var total = await connection.ExecuteScalarAsync<int>(new CommandDefinition($"select count(*) from bills {where}", parameters, cancellationToken: cancel));
            var rows = await connection.QueryAsync<Row>(new CommandDefinition($"{Select} {where} order by {order} limit @limit offset @offset", parameters, cancellationToken: cancel));
            return new FoundBills([.. rows.Select(row => row.ToBillRow())], total) { Matches = matches };
        }, cancel);
    }

    /// <summary>The bills that a number in any spelling can mean, the latest session's first; none for words of a subject.</summary>
    public async Task<ImmutableArray<BillRow>> Numbered(string typed, CancellationToken cancel = default)
    {
        // What staff entered has a name of its own, such as "Proposition 50".
        var spelled = BillSpelling.Whole(typed);
        if ((spelled ?? BillSpelling.Whole(SearchText.Words(typed).LastOrDefault() ?? "")) is not { Number: var number })
            return [];
        var rows = await database.Read(connection => connection.QueryAsync<Row>(new CommandDefinition(
            $"{Select} where number = @number order by years desc, measure, session", new { number }, cancellationToken: cancel)), cancel);
        return
        [
            .. rows.Select(row => row.ToBillRow())
                .Where(row => spelled?.Names(row.Id.Number!) ?? SearchText.Of(row.Number) == SearchText.Of(typed)),
        ];
    }

    /// <summary>These bills, in the order of their numbers; those that the hub doesn't know are left out. The first thousand ids count.</summary>
    public async Task<ImmutableArray<BillRow>> Named(IReadOnlyCollection<BillId> ids, CancellationToken cancel = default)
    {
        var parameters = new DynamicParameters();
        // One parameter an id: a list as one parameter is spelt differently by the two dialects.
        string[] names = [.. ids.Take(MaxNamed).Select((id, i) =>
        {
            parameters.Add($"id{i}", id.Value);
            return $"@id{i}";
        })];
        if (names.Length == 0)
            return [];
        var rows = await database.Read(connection => connection.QueryAsync<Row>(new CommandDefinition(
            $"{Select} where bill in ({string.Join(", ", names)}) order by years desc, measure, session, number", parameters, cancellationToken: cancel)), cancel);
        return [.. rows.Select(row => row.ToBillRow())];
    }

    /// <summary>The first free number of a type that the hub itself counts.</summary>
    public Task<int> NextNumber(string years, string type, CancellationToken cancel = default) => database.Read(async connection =>
        (int)await connection.ExecuteScalarAsync<long>(new CommandDefinition(
            "select cast(coalesce(max(number), 0) + 1 as bigint) from bills where years = @years and measure = @type", new { years, type }, cancellationToken: cancel)), cancel);

    /// <summary>The committees in which bills are now.</summary>
    public async Task<ImmutableArray<Committee>> CommitteesWithBills(CancellationToken cancel = default)
    {
        var rows = await database.Read(connection => connection.QueryAsync<(string Code, string House, string Name)>(new CommandDefinition(
            $"select code, house, name from {LatestCommittees} c where code in (select location from bills where secondary = 'Committee') order by house, name", cancellationToken: cancel)), cancel);
        return [.. rows.Select(row => new Committee(row.Code, row.House, row.Name))];
    }

    /// <summary>The official statuses that bills have now.</summary>
    public async Task<ImmutableArray<string>> Statuses(CancellationToken cancel = default) =>
        [.. await database.Read(connection => connection.QueryAsync<string>(new CommandDefinition(
            "select distinct status from bills where status <> '' order by status", cancellationToken: cancel)), cancel)];

    /// <summary>For each session whose end no extract confirms, what an admin should do about it; the latest first.</summary>
    public async Task<ImmutableArray<string>> UnconfirmedSessions(CancellationToken cancel = default)
    {
        var sessions = await database.Read(connection => connection.QueryAsync<(string Bill, long Bills)>(new CommandDefinition(
            "select min(bill), count(*) from bills where session_result = @result group by years order by years desc",
            new { result = (int)SessionResult.Unconfirmed }, cancellationToken: cancel)), cancel);
        return [.. sessions.Select(session => SessionEnds.Advice(new BillId(session.Bill).Number!, session.Bills))];
    }

    /// <summary>Imported bills of ended sessions that have no end of their own and no confirmed end of the session.</summary>
    internal async Task<ImmutableArray<(BillId Bill, long Version, bool IsRecorded)>> LeftOpen(DateOnly today, CancellationToken cancel)
    {
        var current = SessionEnd.FirstYearOfSessionOn(today).ToString(CultureInfo.InvariantCulture);
        var rows = await database.Read(connection => connection.QueryAsync<(string Bill, long Version, int? Result)>(new CommandDefinition(
            """
            select bill, version, session_result from bills where imported = 1 and history_ended = 0 and place_ended = 0
                and years < @current and (session_result is null or session_result = @result)
            """, new { current, result = (int)SessionResult.Unconfirmed }, cancellationToken: cancel)), cancel);
        return [.. rows.Select(row => (new BillId(row.Bill), row.Version, row.Result is not null))];
    }

    /// <summary>Every name that any bill has told, by the years of its session and the code.</summary>
    internal async Task<IReadOnlyDictionary<(string Years, string Code), Committee>> KnownCommittees(CancellationToken cancel = default) =>
        (await database.Read(connection => connection.QueryAsync<(string Years, string Code, string House, string Name)>(new CommandDefinition(
            "select years, code, house, name from bill_committees", cancellationToken: cancel)), cancel))
        .ToDictionary(row => (row.Years, row.Code), row => new Committee(row.Code, row.House, row.Name));

    /// <summary>The committees' hearings from a day on that have each bill on their lists, whatever became of it there.</summary>
    internal async Task<ILookup<string, HearingId>> Hearings(DateOnly since, CancellationToken cancel = default) =>
        (await database.Read(connection => connection.QueryAsync<(string Bill, string Hearing)>(new CommandDefinition(
            "select b.bill, b.hearing from hearing_bills b join hearings_list h on h.id = b.hearing where h.day >= @since and h.code like 'C%'",
            new { since = since.ToString("o", CultureInfo.InvariantCulture) }, cancellationToken: cancel)), cancel))
        .ToLookup(row => row.Bill, row => new HearingId(row.Hearing), StringComparer.Ordinal);

    internal async Task<IReadOnlyDictionary<string, ObservedBill>> Observed(CancellationToken cancel = default)
    {
        var rows = await database.Read(connection => connection.QueryAsync<(string Bill, long Version, string AsOf, string? Fingerprint)>(
            new CommandDefinition("select bill, version, as_of, mark from bills left join extract_marks on name = bill", cancellationToken: cancel)), cancel);
        return rows.ToDictionary(row => row.Bill, row => new ObservedBill(row.Version,
            DateTime.TryParseExact(row.AsOf, "s", CultureInfo.InvariantCulture, DateTimeStyles.None, out var asOf) ? asOf : default, row.Fingerprint), StringComparer.Ordinal);
    }

    private (string Sql, DynamicParameters Parameters) Where(BillSearch search, BillMatches? matches)
    {
        List<string> conditions = [];
        var parameters = new DynamicParameters();
        void Narrow(string condition, string name, object value)
        {
            conditions.Add(condition);
            parameters.Add(name, value);
        }

        if (!string.IsNullOrEmpty(search.House))
            Narrow("house = @house", "house", search.House);
        if (!string.IsNullOrEmpty(search.Committee))
            Narrow("secondary = 'Committee' and location = @committee", "committee", search.Committee);
        if (!string.IsNullOrEmpty(search.Status))
            Narrow("status = @status", "status", search.Status);
        if (search.FollowedBy is { } member)
            Narrow("bill in (select bill from hearing_minded where by = @member)", "member", member.Value);
        if (search.Position is { } position)
            Narrow("bill in (select bill from positions_list where position = @position)", "position", (int)position);
        if (search.HasPosition)
            conditions.Add("bill in (select bill from positions_list where position is not null)");
        if (search.Tier is { } tier)
            Narrow("bill in (select bill from positions_list where tier = @tier)", "tier", tier);
        if (matches is not null)
            Narrow(Dialect.Among(database.IsPostgres, "bill", "@matches"), "matches", matches.Bills.Select(bill => bill.Value).ToArray());

        return (conditions.Count == 0 ? "" : $"where {string.Join(" and ", conditions)}", parameters);
    }

    private const string Select = """
        select bill as Bill, years as Years, session as Session, measure as Measure, number as Number, subject as Subject, authors as Authors,
            case when secondary = 'Committee' and session_result is null then
                coalesce((select bill_committees.house || ' ' || bill_committees.name || ' Committee' from bill_committees where bill_committees.years = bills.years and bill_committees.code = bills.location), whereabouts)
                else whereabouts end as Whereabouts,
            status as Status, last_date as LastDate, last_action as LastAction
        from bills
        """;

    private sealed class Row
    {
        public string Bill { get; init; } = "";
        public string Years { get; init; } = "";
        public int Session { get; init; }
        public string Measure { get; init; } = "";
        public int Number { get; init; }
        public string Subject { get; init; } = "";
        public string Authors { get; init; } = "";
        public string Whereabouts { get; init; } = "";
        public string Status { get; init; } = "";
        public string LastDate { get; init; } = "";
        public string LastAction { get; init; } = "";

        public BillRow ToBillRow() => new(new BillId(Bill), new BillNumber(Years, Session, Measure, Number).ToString(), Subject, Authors, Whereabouts, Status,
            DateOnly.TryParseExact(LastDate, "o", CultureInfo.InvariantCulture, DateTimeStyles.None, out var date) ? date : null, LastAction);
    }
}
