using System.Globalization;
using System.Text.Json;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Search;
using CalCities.Collab.Voting;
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

    /// <summary>A session's years, such as "20272028". Measures that staff entered are also listed while they are under way.</summary>
    public string? Session { get; init; }

    /// <summary>A policy area, by its committee.</summary>
    public GroupId? Area { get; init; }

    /// <summary>True for the positions that ask for an aye or would with amendments, false for those that oppose.</summary>
    public bool? Supports { get; init; }

    /// <summary>The league's priority bills, the hot ones included.</summary>
    public bool IsPriority { get; init; }

    /// <summary>The bills of a list. The caller checks who may see it.</summary>
    public ImmutableArray<BillId>? Among { get; init; }

    public int PageSize { get; init; } = BillQueries.PageSize;

    /// <summary>Whether a hearing's result can change what it finds.</summary>
    public bool DependsOnResults => !string.IsNullOrEmpty(Status) || !string.IsNullOrEmpty(Committee);
}

/// <summary>A bill in a list; LastDate is null before any action.</summary>
public sealed record BillRow(
    BillId Id, string Number, string Subject, string Authors, string Whereabouts, string OfficialStatus, DateOnly? LastDate,
    string LastAction)
{
    public BillState State { get; init; }

    public BillProgress Progress { get; init; } = BillProgress.Unknown;
}

/// <summary>A page of bills, and how many there are on all pages.</summary>
public sealed record FoundBills(ImmutableArray<BillRow> Rows, int Total)
{
    /// <summary>What the text found before the filters; null without a text.</summary>
    public BillMatches? Matches { get; init; }

    /// <summary>How many more match outside the current session; 0 unless only that was asked for.</summary>
    public int InOtherSessions { get; init; }

    /// <summary>None of the current session matched, so these are the others.</summary>
    public bool IsOfOtherSessions { get; init; }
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

    /// <summary>Bills that the league's committees have before them or have voted on.</summary>
    internal const string BeforeCommittees =
        "(select bill, group_slug as area from referral_groups where part = 0 union select bill, area from position_committees)";

    /// <summary>The areas of bills: where staff track them, and the committees that have them unless staff set them aside there.</summary>
    internal const string Areas = $"""
        (select bill, area from bill_areas where verdict = 1 union select bill, area from {BeforeCommittees} had
            where not exists (select 1 from bill_areas aside where aside.bill = had.bill and aside.area = had.area and aside.verdict = 2))
        """;

    /// <summary>A bill's status. A committee that its own extracts never named gets the name that another bill's did.</summary>
    internal const string Whereabouts = """
        coalesce((select replace(bills.whereabouts, named.code, named.name) from bill_committees named
            where named.years = bills.years and named.code = bills.location), bills.whereabouts)
        """;

    /// <summary>A bill with this state or a higher one has ended.</summary>
    internal const int FirstEndedState = (int)BillState.Law;

    /// <summary>The state of a measure that staff entered, until it ends.</summary>
    internal const int UnderWay = (int)BillState.UnderWay;

    internal const int Renumbered = (int)BillState.Renumbered;

    /// <summary>A condition on a column "bill": it is of the session @years, or in the state @UnderWay.</summary>
    internal const string IsOfSession =
        "((bill >= @years and bill < @years || 'A') or bill in (select bill from bills where state = @UnderWay))";

    private readonly SearchQueries searches = new(database);

    /// <summary>A condition on a column "bill": it isn't among @recent, the bills of <see cref="RecentResults"/>.</summary>
    private string HasNoRecentResult => $"not ({Dialect.Among(database.IsPostgres, "bill", "@recent")})";

    public async Task<FoundBills> Find(BillSearch search, CancellationToken cancel = default)
    {
        var matches = string.IsNullOrWhiteSpace(search.Text)
            ? null
            : await (search.IsExact ? searches.BillsMatching(search.Text, cancel) : searches.BillsMeant(search.Text, cancel));
        // Punctuation alone narrows nothing.
        if (matches is { Reading.Query.Terms.IsEmpty: true })
            matches = null;
        var (where, parameters) = await Where(search, matches, cancel);
        var order = search.Order switch
        {
            BillOrder.Number => "years desc, measure, session, number",
            BillOrder.Subject => "subject_words, bill",
            BillOrder.Author => "author_words, bill",
            _ => "last_date desc, bill",
        };
        var offset = (int)Math.Min((long)(Math.Max(search.Page, 1) - 1) * search.PageSize, int.MaxValue);
        if (matches is not null && search.Order == BillOrder.Best)
        {
            var left = await database.Read(connection => connection.QueryAsync<string>(
                new CommandDefinition($"select bill from bills {where}", parameters, cancellationToken: cancel)), cancel);
            var best = matches.Bills.Intersect(left.Select(bill => new BillId(bill))).ToList();
            var page = await Named([.. best.Skip(offset).Take(search.PageSize)], cancel);
            return new([.. page.OrderBy(row => best.IndexOf(row.Id))], best.Count) { Matches = matches };
        }

        parameters.Add("limit", search.PageSize);
        parameters.Add("offset", offset);
        return await database.Read(async connection =>
        {
            var total = await connection.ExecuteScalarAsync<int>(new CommandDefinition($"select count(*) from bills {where}", parameters, cancellationToken: cancel));
            var rows = await connection.QueryAsync<Row>(new CommandDefinition($"{Select} {where} order by {order} limit @limit offset @offset", parameters, cancellationToken: cancel));
            return new FoundBills([.. rows.Select(row => row.ToBillRow())], total) { Matches = matches };
        }, cancel);
    }

    /// <summary>Where no bill of the current session matches, it gives those of the others.</summary>
    public async Task<FoundBills> FindInCurrentSession(BillSearch search, CancellationToken cancel = default)
    {
        if (await Sessions(cancel) is not [var current, _, ..])
            return await Find(search, cancel);
        var own = await Find(search with { Session = current }, cancel);
        if (own.Total == 0)
        {
            var all = await Find(search, cancel);
            return all with { InOtherSessions = all.Total, IsOfOtherSessions = true };
        }

        var (where, parameters) = await Where(search, own.Matches, cancel);
        var total = await database.Read(connection => connection.ExecuteScalarAsync<int>(
            new CommandDefinition($"select count(*) from bills {where}", parameters, cancellationToken: cancel)), cancel);
        return own with { InOtherSessions = total - own.Total };
    }

    /// <summary>These bills, in the order of their numbers; those that the hub doesn't know are left out.</summary>
    public async Task<ImmutableArray<BillRow>> Named(IReadOnlyCollection<BillId> ids, CancellationToken cancel = default)
    {
        var query = new CommandDefinition($"{Select} where {Dialect.Among(database.IsPostgres, "bill", "@asked")}",
            new { asked = ids.Select(id => id.Value).ToArray() }, cancellationToken: cancel);
        var rows = await database.Read(connection => connection.QueryAsync<Row>(query), cancel);
        return
        [
            .. rows.OrderByDescending(row => row.Years, StringComparer.Ordinal).ThenBy(row => row.Measure, StringComparer.Ordinal)
                .ThenBy(row => (row.Session, row.Number)).Select(row => row.ToBillRow()),
        ];
    }

    /// <summary>The sessions that have bills, the current one first: the latest of which the Legislature's own are here.</summary>
    public async Task<ImmutableArray<string>> Sessions(CancellationToken cancel = default) =>
    [
        .. await database.Read(connection => connection.QueryAsync<string>(new CommandDefinition(
            """
            with recursive sessions (years) as (
                select max(years) from bills
                union all select (select max(years) from bills where years < s.years) from sessions s where s.years is not null)
            select years from sessions s where years is not null
            order by exists (select 1 from bills where years = s.years and measure in ('AB', 'SB')) desc, years desc
            """, cancellationToken: cancel)), cancel),
    ];

    /// <summary>
    /// The id for a measure that staff enter. Without a number, it is the next of its kind. A number that another measure has given up
    /// gets a new id, so that links to that measure keep leading to it.
    /// </summary>
    public async Task<BillNumber> NumberFor(string years, string type, int? number, CancellationToken cancel = default)
    {
        var rows = (await database.Read(connection => connection.QueryAsync<Row>(new CommandDefinition(
            $"{Select} where years = @years and measure = @type", new { years, type }, cancellationToken: cancel)), cancel)).ToList();
        var same = rows.FindAll(row => row.Number == number);
        var turn = same.Find(row => row.State != BillState.Renumbered)?.Session ?? same.Count;
        return new(years, turn, type, number ?? (rows.Select(row => row.Number).DefaultIfEmpty().Max() + 1));
    }

    /// <summary>The committees in which bills are now.</summary>
    public async Task<ImmutableArray<Committee>> CommitteesWithBills(CancellationToken cancel = default)
    {
        var recent = await RecentResults.Read(database, cancel);
        var rows = await database.Read(connection => connection.QueryAsync<(string Code, string House, string Name)>(new CommandDefinition(
            $"""
            select code, house, name from {LatestCommittees} c
            where code in (select location from bills where secondary = 'Committee' and {HasNoRecentResult})
                or (code like 'C%' and {Dialect.Among(database.IsPostgres, "code", "@holders")})
            order by house, name
            """, new { recent = recent.Bills, holders = recent.Holders }, cancellationToken: cancel)), cancel);
        return [.. rows.Select(row => new Committee(row.Code, row.House, row.Name))];
    }

    /// <summary>The states that bills are in now.</summary>
    public async Task<ImmutableArray<BillState>> States(CancellationToken cancel = default)
    {
        var recent = await RecentResults.Read(database, cancel);
        var inHistories = await database.Read(connection => connection.QueryAsync<BillState>(new CommandDefinition(
            $"""
            with recursive states (state) as (
                select min(state) from bills where state > 0
                union all select (select min(state) from bills where state > s.state) from states s where s.state is not null)
            select state from states s where exists (select 1 from bills where state = s.state and {HasNoRecentResult})
            """, new { recent = recent.Bills }, cancellationToken: cancel)), cancel);
        return [.. inHistories.Union(recent.States).Order()];
    }

    /// <summary>It changes when a hearing's result changes what a filter finds or offers. Follow it on the topic of all hearings.</summary>
    public async Task<string> ResultsFingerprint(CancellationToken cancel = default) =>
        (await RecentResults.Read(database, cancel)).Fingerprint();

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
        var current = California.FirstYearOfSessionOn(today).ToString(CultureInfo.InvariantCulture);
        var rows = await database.Read(connection => connection.QueryAsync<(string Bill, long Version, int? Result)>(new CommandDefinition(
            """
            select bill, version, session_result from bills where imported = 1 and history_ended = 0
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

    private async Task<(string Sql, DynamicParameters Parameters)> Where(BillSearch search, BillMatches? matches, CancellationToken cancel)
    {
        List<string> conditions = [];
        var parameters = new DynamicParameters();
        void Narrow(string condition, string name, object value)
        {
            conditions.Add(condition);
            parameters.Add(name, value);
        }

        var recent = search.DependsOnResults ? await RecentResults.Read(database, cancel) : RecentResults.None;
        void NarrowByOutlook(string inHistory, string name, object value, string[] byResult)
        {
            Narrow($"(({inHistory} and {HasNoRecentResult}) or {Dialect.Among(database.IsPostgres, "bill", $"@by_{name}")})", name, value);
            parameters.Add($"by_{name}", byResult);
            parameters.Add("recent", recent.Bills);
        }

        if (!string.IsNullOrEmpty(search.House))
            Narrow("house = @house", "house", search.House);
        if (search.Committee is [_, ..] committee)
            NarrowByOutlook("secondary = 'Committee' and location = @committee", "committee", committee, recent.HeldBy(committee));
        // Links and programs may ask by the Legislature's own statuses too.
        if (BillStatus.StateNamed(search.Status) is { } asked)
            NarrowByOutlook("state = @state", "state", (int)asked, recent.WithStatus(search.Status!));
        else if (!string.IsNullOrEmpty(search.Status))
            Narrow("status = @status", "status", search.Status);
        if (search.Session is { } session)
            Narrow($"(years = @session or state = {(int)BillState.UnderWay})", "session", session);
        if (search.Area is { } area)
            Narrow($"bill in (select bill from {Areas} areas where area = @area)", "area", area.Value);
        if (search.Supports is { } supports)
        {
            Position[] side = supports
                ? [Position.Support, Position.Sponsor, Position.SupportIfAmended]
                : [Position.Oppose, Position.OpposeUnlessAmended];
            Narrow($"bill in (select bill from positions_list where {Dialect.Among(database.IsPostgres, "position", "@side")})",
                "side", side.Select(one => (int)one).ToArray());
        }

        if (search.FollowedBy is { } member)
            Narrow("bill in (select bill from hearing_minded where by = @member)", "member", member.Value);
        if (search.Position is { } position)
            Narrow("bill in (select bill from positions_list where position = @position)", "position", (int)position);
        if (search.HasPosition)
            conditions.Add("bill in (select bill from positions_list where position is not null)");
        if (search.Tier is { } tier)
            Narrow("bill in (select bill from positions_list where tier = @tier)", "tier", tier);
        if (search.IsPriority)
            Narrow("bill in (select bill from positions_list where tier <= @lowest)", "lowest", (int)Positions.Tier.Priority);
        if (search.Among is { } listed)
            Narrow(Dialect.Among(database.IsPostgres, "bill", "@listed"), "listed", listed.Select(bill => bill.Value).ToArray());
        if (matches is not null)
            Narrow(Dialect.Among(database.IsPostgres, "bill", "@matches"), "matches", matches.Bills.Select(bill => bill.Value).ToArray());

        return (conditions.Count == 0 ? "" : $"where {string.Join(" and ", conditions)}", parameters);
    }

    private const string Select = $"""
        select bill as Bill, years as Years, session as Session, measure as Measure, number as Number, subject as Subject, authors as Authors,
            {Whereabouts} as Whereabouts, status as Status, state as State, last_date as LastDate, last_action as LastAction,
            progress as Progress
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
        public BillState State { get; init; }
        public string LastDate { get; init; } = "";
        public string LastAction { get; init; } = "";
        public string? Progress { get; init; }

        public BillRow ToBillRow() => new(new BillId(Bill), new BillNumber(Years, Session, Measure, Number).ToString(), Subject, Authors, Whereabouts, Status,
            DateOnly.TryParseExact(LastDate, "o", CultureInfo.InvariantCulture, DateTimeStyles.None, out var date) ? date : null,
            LastAction)
        {
            State = State,
            Progress = (Progress is null ? BillProgress.Unknown : JsonSerializer.Deserialize<BillProgress>(Progress, Kinds.Json)!) with
            {
                Status = new(State, Whereabouts),
            },
        };
    }

    /// <summary>The bills that a citation in any spelling can mean, the latest session's first; none for words of a subject.</summary>
    public async Task<ImmutableArray<BillRow>> Numbered(string typed, CancellationToken cancel = default)
    {
        if (BillSpelling.Whole(typed) is not { Number: var number } spelled)
            return [];
        var rows = await database.Read(connection => connection.QueryAsync<Row>(new CommandDefinition(
            $"{Select} where number = @number order by years desc, measure, session", new { number }, cancellationToken: cancel)), cancel);
        return
        [
            .. rows.OrderBy(row => (row.Measure != spelled.Measure, row.State == BillState.Renumbered))
                .Select(row => row.ToBillRow()).Where(row => spelled.Names(row.Id.Number!))
                .Where(row => !Measures.OfType(spelled.Measure ?? "").IsFederal || row.Id.Number!.Rules.IsFederal),
        ];
    }

    /// <summary>The current session's bills whose numbers begin with the typed one: "sb 59" gives SB 59, SB 590 and so on.</summary>
    public async Task<ImmutableArray<BillRow>> NumberedFrom(string typed, int count, CancellationToken cancel = default)
    {
        if (BillSpelling.Whole(typed) is not { Year: null } spelled || await Sessions(cancel) is not [var years, ..])
            return [];
        var values = new { years, measure = spelled.Measure ?? "", start = FormattableString.Invariant($"{spelled.Number}%"), count };
        var rows = await database.Read(connection => connection.QueryAsync<Row>(new CommandDefinition(
            $"""
            {Select} where years = @years and (measure = @measure or @measure = '') and cast(number as text) like @start
            order by number, measure, session limit @count
            """, values, cancellationToken: cancel)), cancel);
        return [.. rows.Select(row => row.ToBillRow())];
    }
}
