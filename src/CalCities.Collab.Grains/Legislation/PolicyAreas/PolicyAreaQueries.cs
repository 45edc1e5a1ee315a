using System.Globalization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Search;
using Dapper;

namespace CalCities.Collab.PolicyAreas;

/// <summary>A bill's policy areas and its lead lobbyist. Every member may read them.</summary>
public sealed record AreasOfBill(ImmutableArray<GroupId> Areas, MemberId? Lead)
{
    public static AreasOfBill None { get; } = new([], null);
}

/// <summary>Which bills are in which policy area, and which the hub suggests.</summary>
public sealed class PolicyAreaQueries(IHubDatabase database)
{
    /// <summary>Changes with any bill's areas, lead, position or status.</summary>
    public const string Topic = $"{PolicyAreaIndex.IndexName}/{PolicyAreaIndex.All}";

    /// <summary>Bills: the matches of some hundred searches.</summary>
    private const int MaxRemembered = 100_000;

    private readonly SearchQueries search = new(database);
    private readonly BoundedCache remembered = new(MaxRemembered);

    public static string TopicOf(BillId bill) => $"{PolicyAreaIndex.IndexName}/{bill}";

    public async Task<AreasOfBill> Of(BillId bill, CancellationToken cancel = default) =>
        (await Read(bill.Value, $"{bill.Value} ", cancel)).GetValueOrDefault(bill, AreasOfBill.None);

    /// <summary>The bills of a session that have an area or a lead; with empty years, those of all sessions.</summary>
    public Task<ImmutableDictionary<BillId, AreasOfBill>> OfSession(string years, CancellationToken cancel = default) =>
        Read(years, $"{years}A", cancel);

    public async Task<MemberId?> LeadOf(GroupId area, CancellationToken cancel = default)
    {
        var leads = await Query<string>("select member from area_leads where area = @area", new { area = area.Value }, cancel);
        return leads.SingleOrDefault() is { } lead ? new MemberId(lead) : null;
    }

    /// <summary>The bills that were assigned to someone, without those that they lead only through an area.</summary>
    public async Task<ImmutableArray<BillId>> BillsLedBy(MemberId member, CancellationToken cancel = default)
    {
        var bills = await Query<string>("select bill from bill_leads where member = @Value order by bill", new { member.Value }, cancel);
        return [.. bills.Select(bill => new BillId(bill))];
    }

    /// <summary>For league staff alone, as the rules are.</summary>
    public async Task<Suggestions> Suggest(
        string years, IReadOnlyDictionary<GroupId, AreaRules> rules, DateOnly today, CancellationToken cancel = default)
    {
        var bills = await ToReview(years, today, cancel);
        var (found, tooWide) = (new Dictionary<string, IReadOnlySet<BillId>>(StringComparer.Ordinal), new List<string>());
        var sources = await search.BillSources(cancel);
        foreach (var text in rules.Values.SelectMany(area => area.Searches).Distinct(StringComparer.Ordinal))
        {
            if (remembered.Get<BillMatches>((text, sources)) is not { } matches)
            {
                matches = await search.BillsMatching(text, cancel);
                remembered.Set((text, sources), matches, matches.Bills.Length + 1);
            }

            found[text] = matches.Bills.ToHashSet();
            // A search takes the latest session first, so one that reached an earlier session has all of this one.
            if (matches.IsCut && matches.Bills.All(bill => string.CompareOrdinal(bill.Value, years) > 0))
                tooWide.Add(text);
        }

        return new(bills, rules.ToImmutableDictionary(area => area.Key, area => Why(area.Key, area.Value))) { TooWide = [.. tooWide] };

        ImmutableDictionary<BillId, string> Why(GroupId area, AreaRules of) => bills
            .Select(bill => KeyValuePair.Create(bill.Id, string.Join(" · ", bill.ReasonsFor(area, of, text => found[text]))))
            .Where(why => why.Value.Length > 0).ToImmutableDictionary();
    }

    private async Task<ImmutableDictionary<BillId, AreasOfBill>> Read(string from, string until, CancellationToken cancel)
    {
        // A bill's own lead has no area, and so comes before those of its areas.
        var rows = await Query<(string Bill, string Area, string? Lead)>(
            $"""
            select a.bill, a.area, l.member from {BillQueries.Areas} a left join area_leads l on l.area = a.area
            where a.bill >= @from and a.bill < @until
            union all select bill, '', member from bill_leads where bill >= @from and bill < @until order by 1, 2
            """, new { from, until }, cancel);
        return rows.GroupBy(row => new BillId(row.Bill)).ToImmutableDictionary(bill => bill.Key, bill => new AreasOfBill(
            [.. bill.Where(row => row.Area.Length > 0).Select(row => new GroupId(row.Area))],
            bill.FirstOrDefault(row => row.Lead is not null).Lead is { } lead ? new MemberId(lead) : null));
    }

    private async Task<ImmutableArray<BillToReview>> ToReview(string years, DateOnly today, CancellationToken cancel)
    {
        var values = new { years, until = $"{years}A", today = today.ToString("o", CultureInfo.InvariantCulture) };
        var names = (await Query<(string Code, string Name)>(
            "select code, house || ' ' || name from bill_committees where years = @years", values, cancel))
            .ToDictionary(StringComparer.Ordinal);
        var before = (await Query<(string Bill, string Area)>(
                $"select bill, area from {BillQueries.BeforeCommittees} had where bill >= @years and bill < @until", values, cancel))
            .ToLookup(row => row.Bill, row => new GroupId(row.Area), StringComparer.Ordinal);
        var hearings = (await Query<(string Bill, string Day)>(
            """
            select b.bill, min(h.day) from hearings_list h join hearing_bills b on b.hearing = h.id
            where h.day >= @today and h.cancelled = 0 and b.standing = 0 group by b.bill
            """, values, cancel))
            .ToDictionary(StringComparer.Ordinal);
        var rows = await Query<Row>(
            $"""
            select bill, subject, authors, {BillQueries.Whereabouts} as status, cast(state as bigint) as state,
                rewrite, committees, sections
            from bills where years = @years order by measure, session, number
            """, values, cancel);
        var recent = await RecentResults.Read(database, cancel);
        return [.. rows.Select(ToBill)];

        BillToReview ToBill(Row row) =>
            new(new(row.Bill), row.Subject, row.Authors, recent.StatusOf(row.Bill) ?? row.Status,
                row.State >= BillQueries.FirstEndedState, row.Rewrite)
            {
                Committees = [.. PrintOutline.Split(row.Committees).Select(code => (code, names.GetValueOrDefault(code, code)))],
                Sections = [.. PrintOutline.Split(row.Sections)],
                Before = [.. before[row.Bill]],
                NextHearing = hearings.TryGetValue(row.Bill, out var day) ? DateOnly.Parse(day, CultureInfo.InvariantCulture) : null,
            };
    }

    private Task<IEnumerable<T>> Query<T>(string sql, object values, CancellationToken cancel) =>
        database.Read(connection => connection.QueryAsync<T>(new CommandDefinition(sql, values, cancellationToken: cancel)), cancel);

    private sealed class Row
    {
        public string Bill { get; init; } = "";
        public string Subject { get; init; } = "";
        public string Authors { get; init; } = "";
        public string Status { get; init; } = "";
        public long State { get; init; }
        public string Rewrite { get; init; } = "";
        public string Committees { get; init; } = "";
        public string Sections { get; init; } = "";
    }
}
