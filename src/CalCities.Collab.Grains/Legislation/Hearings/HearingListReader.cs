using System.Data.Common;
using System.Globalization;
using System.Text.Json;
using CalCities.Collab.Bills;
using Dapper;

namespace CalCities.Collab.Hearings;

/// <summary>Which hearings a list has, and which bills of each, as SQL conditions on a hearing "h" and its bill "b".</summary>
internal sealed record HearingFilter(string Hearings, string Bills)
{
    /// <summary>A bill that is gone from a floor's file had no hearing that could be called off.</summary>
    internal const string IsListed = "not (b.hearing like '_FLOOR-%' and b.standing = @gone)";

    /// <summary>A floor's day without bills is left out, unless it was canceled.</summary>
    private const string IsWorthListing =
        $"(h.code not like '_FLOOR' or h.cancelled = 1 or exists (select 1 from hearing_bills b where b.hearing = h.id and {IsListed}))";

    public static HearingFilter OfHearings(string hearings, string bills) =>
        new($"{hearings} and {IsWorthListing}", $"{hearings} and {bills} and {IsListed}");

    /// <summary>The hearings that have one of these bills.</summary>
    public static HearingFilter OfBills(string bills) => new(
        $"h.id in (select b.hearing from hearing_bills b join hearings_list h on h.id = b.hearing where {bills} and {IsListed})",
        $"{bills} and {IsListed}");
}

/// <summary>Reads the index's tables as rows of hearings.</summary>
internal sealed class HearingListReader(DbConnection connection, CancellationToken cancel)
{
    /// <summary>A month has some 250 hearings; a bill sees a dozen.</summary>
    private const int MaxRows = 500;

    /// <summary>Staff's time wins. Theirs is negative where it names no hour.</summary>
    internal const string Clock = "case when h.staff_clock is null then h.clock when h.staff_clock >= 0 then h.staff_clock end";

    private const string BillsToHear = "hearing_bills b where b.hearing = h.id and b.standing = @set";

    private const string LastReport = "(select max(r.at) from hearing_reports r where r.hearing = b.hearing and r.bill = b.bill)";

    public async Task<HearingList> Read(HearingFilter filter, DynamicParameters values)
    {
        values.AddDynamicParams(new
        {
            set = (int)HearingStatus.Set,
            gone = (int)HearingStatus.Gone,
            league = HearingIndex.League,
            letters = HearingIndex.Letters,
            limit = MaxRows,
        });
        var hearings = (await Hearings(filter.Hearings, values)).ToList();
        if (hearings.Count == 0)
            return new([]);
        var bills = (await Bills(filter.Bills, values)).ToLookup(row => row.Hearing, row => row.ToBillRow(), StringComparer.Ordinal);
        var rules = await LetterRules();
        return new([.. hearings.Select(row => row.ToHearingRow(rules, [.. bills[row.Id]]))]);
    }

    public async Task<LetterRules> LetterRules()
    {
        var rows = await Query<StoredRule>("select code, counts, number, hour, lists, page, year from letter_rules", null);
        return new(rows.ToImmutableDictionary(row => row.Code, row => row.ToRule(), StringComparer.Ordinal));
    }

    /// <summary>"Assembly Local Government", or "Senate floor".</summary>
    internal static string NameOf(HearingId hearing, string committee) => $"{hearing.House} {(hearing.IsFloor ? "floor" : committee)}";

    private static DateTimeOffset? InstantOf(long? stored) => stored is { } at ? DateTimeOffset.FromUnixTimeMilliseconds(at) : null;

    private static TimeOnly TimeOf(int minutes) => new(minutes / 60, minutes % 60);

    /// <summary>By day and hour. One without an hour comes last on its day.</summary>
    private Task<IEnumerable<StoredHearing>> Hearings(string condition, DynamicParameters values) => Query<StoredHearing>(
        $"""
        select h.id as Id, h.cancelled as Cancelled, coalesce(nullif(h.name, ''), c.name, h.code) as Name, {Clock} as Clock,
            coalesce(nullif(h.staff_room, ''), h.room) as Room, coalesce(nullif(h.staff_time_words, ''), h.time_words) as TimeWords,
            h.letters_due as LettersDue,
            (select max({LastReport}) from {BillsToHear}) as LastReport,
            (select count(*) from {BillsToHear}) as Bills,
            (select count(*) from {BillsToHear} and b.finished = 1) as Finished
        from hearings_list h left join {BillQueries.LatestCommittees} c on c.code = h.code
        where {condition} order by h.day, {Clock} nulls last, h.id limit @limit
        """, values);

    /// <summary>In file order.</summary>
    private Task<IEnumerable<StoredBill>> Bills(string condition, DynamicParameters values) => Query<StoredBill>(
        $"""
        select b.hearing as Hearing, b.bill as Bill, b.number as Number, b.standing as Standing, b.moved_to as MovedTo, b.told as Told,
            b.outcome as Outcome, b.finished as Finished, {LastReport} as LastReport, known.subject as Subject, known.authors as Authors,
            (select count(*) from hearing_minded m where m.bill = b.bill and m.by = @league) as ByLeague,
            (select count(*) from hearing_minded m where m.bill = b.bill and m.by = @letters) as ForLetters
        from hearing_bills b join hearings_list h on h.id = b.hearing left join bills known on known.bill = b.bill
        where {condition} order by b.hearing, b.item nulls last, b.bill
        """, values);

    private Task<IEnumerable<T>> Query<T>(string sql, DynamicParameters? values) =>
        connection.QueryAsync<T>(new CommandDefinition(sql, values, cancellationToken: cancel));

    private sealed class StoredRule
    {
        public string Code { get; init; } = "";
        public LetterCount Counts { get; init; }
        public int Number { get; init; }
        public int Hour { get; init; }
        public ListedWords Lists { get; init; }
        public string Page { get; init; } = "";
        public int Year { get; init; }

        public LetterRule ToRule() => new(Code, new(Counts, Number), TimeOf(Hour), Lists, Page, Year);
    }

    private sealed class StoredHearing
    {
        public string Id { get; init; } = "";
        public string Name { get; init; } = "";
        public int? Clock { get; init; }
        public string Room { get; init; } = "";
        public string TimeWords { get; init; } = "";
        public int Cancelled { get; init; }
        public long? LettersDue { get; init; }
        public long? LastReport { get; init; }
        public int Bills { get; init; }
        public int Finished { get; init; }

        public HearingRow ToHearingRow(LetterRules rules, ImmutableArray<HearingBillRow> bills)
        {
            var hearing = new HearingId(Id);
            var (name, rule) = (NameOf(hearing, Name), rules.Of(hearing.Committee));
            var due = InstantOf(LettersDue) ?? rule.DueFor(hearing.Day);
            var isDueKnown = LettersDue is not null || rules.IsChecked(hearing.Committee, hearing.Day);
            TimeOnly? clock = Clock is { } minutes ? TimeOf(minutes) : null;
            return new(hearing, name, clock, Room, Cancelled == 1, due, isDueKnown, InstantOf(LastReport), Bills, bills)
            {
                IsOver = Bills > 0 && Finished == Bills,
                TimeWords = TimeWords,
            };
        }
    }

    private sealed class StoredBill
    {
        public string Hearing { get; init; } = "";
        public string Bill { get; init; } = "";
        public string Number { get; init; } = "";
        public HearingStatus Standing { get; init; }
        public string? MovedTo { get; init; }
        public long? Told { get; init; }
        public string? Outcome { get; init; }
        public int Finished { get; init; }
        public long? LastReport { get; init; }
        public string? Subject { get; init; }
        public string? Authors { get; init; }
        public long ByLeague { get; init; }
        public long ForLetters { get; init; }

        public HearingBillRow ToBillRow()
        {
            DateOnly? movedTo = MovedTo is null ? null : DateOnly.ParseExact(MovedTo, "o", CultureInfo.InvariantCulture);
            return new(new(Bill), Number, Standing, movedTo, ByLeague > 0, ForLetters > 0)
            {
                Told = InstantOf(Told),
                IsHeard = LastReport is not null || Outcome is not null,
                IsFinished = Finished == 1,
                LastReport = InstantOf(LastReport),
                Outcome = Outcome is null ? null : JsonSerializer.Deserialize<HearingOutcome>(Outcome, Kinds.Json),
                Subject = Subject ?? "",
                Authors = Authors ?? "",
            };
        }
    }
}
