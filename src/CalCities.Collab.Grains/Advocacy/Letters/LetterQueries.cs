using System.Globalization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;
using Dapper;

namespace CalCities.Collab.Letters;

/// <summary>How far a letter is, as lists show it; kept by number.</summary>
public enum LetterProgress
{
    Draft = 0,
    Finished = 1,
    Sent = 2,
}

/// <summary>A letter in a list. On and By are told of a sent one: the day, and who marked it so ("Mayor, Davis").</summary>
public sealed record LetterRow(
    CityId City, string CityName, string County, GroupId Division, BillId Bill, string Number, int Letter, Position Position, string Condition, bool IsOwn, AddresseeKind To, string Name, LetterProgress Stage, DateOnly? On, string By);

public sealed record LetterList(ImmutableArray<LetterRow> Rows);

/// <summary>A measure with a sample letter, and the position that it speaks for.</summary>
public sealed record SampleRow(BillId Bill, string Number, Position Position);

public sealed record SampleList(ImmutableArray<SampleRow> Rows);

/// <summary>Lists of letters, from the Letters index. What was sent every member may read; a city's drafts its own officials alone.</summary>
public sealed class LetterQueries(IHubDatabase database)
{
    /// <summary>Told when staff have written a sample.</summary>
    public const string TopicOfSamples = "letters/samples";

    /// <summary>Told when a letter on this measure was sent, or was not after all.</summary>
    public static string TopicOf(BillId bill) => $"letters/bill/{bill}";

    /// <summary>Told when a letter of this city is begun, finished or sent.</summary>
    public static string TopicOf(CityId city) => CityPositionQueries.TopicOf(city);

    /// <summary>What cities have sent on a measure, the last first. The league's own letters are not among them.</summary>
    public Task<LetterList> SentOn(BillId bill, CancellationToken cancel = default) =>
        List("l.bill = @key and l.stage = 2 and l.city <> @league", bill.Value, cancel);

    /// <summary>What a city has sent, which every member may read.</summary>
    public Task<LetterList> SentBy(CityId city, CancellationToken cancel = default) =>
        List("l.city = @key and l.stage = 2", city.Value, cancel);

    /// <summary>What the cities and the league sent in a year.</summary>
    public Task<LetterList> SentIn(int year, CancellationToken cancel = default) =>
        List("l.stage = 2 and substr(l.sent_on, 1, 4) = @key", year.ToString(CultureInfo.InvariantCulture), cancel);

    /// <summary>All that a city has begun or sent: for its own officials.</summary>
    public Task<LetterList> Of(CityId city, CancellationToken cancel = default) => List("l.city = @key", city.Value, cancel);

    /// <summary>Those of them that are of a session.</summary>
    public Task<LetterList> Of(CityId city, string years, CancellationToken cancel = default) =>
        List($"l.city = @key and {BillQueries.IsOfSession}", city.Value, cancel, years);

    /// <summary>The samples of a session; with empty years, of all, the latest session first.</summary>
    public Task<SampleList> Samples(string years, CancellationToken cancel = default) => database.Read(async connection =>
    {
        var rows = await connection.QueryAsync<(string Bill, string Number, long Position)>(new CommandDefinition(
            $"""
            select bill, number, cast(position as bigint) from letter_samples where {BillQueries.IsOfSession}
            order by substr(bill, 1, 8) desc, bill
            """, new { years, BillQueries.UnderWay }, cancellationToken: cancel));
        return new SampleList([.. rows.Select(row => new SampleRow(new(row.Bill), row.Number, (Position)row.Position))]);
    }, cancel);

    private Task<LetterList> List(
        string where, string key, CancellationToken cancel, string years = "") => database.Read(async connection =>
    {
        var rows = await connection.QueryAsync<Row>(new CommandDefinition(
            $"""
            select l.city as City, coalesce(c.name, l.city) as CityName, coalesce(c.county, '') as County, coalesce(c.division, '') as Division, l.bill as Bill, l.number as Number, l.letter as Letter,
                l.position as Position, l.condition as Condition, l.own as Own, l.to_kind as ToKind, l.to_name as ToName, l.stage as Stage, l.sent_on as SentOn, l.sent_by as SentBy
            from letters_list l left join cities_list c on c.city = l.city
            where {where} order by l.sent_on desc, l.bill, l.city, l.letter
            """, new { key, years, BillQueries.UnderWay, league = CityLettersId.League.Value }, cancellationToken: cancel));
        return new LetterList([.. rows.Select(row => row.ToLetterRow())]);
    }, cancel);

    private sealed class Row
    {
        public string City { get; init; } = "";
        public string CityName { get; init; } = "";
        public string County { get; init; } = "";
        public string Division { get; init; } = "";
        public string Bill { get; init; } = "";
        public string Number { get; init; } = "";
        public int Letter { get; init; }
        public int Position { get; init; }
        public string Condition { get; init; } = "";
        public int Own { get; init; }
        public int ToKind { get; init; }
        public string ToName { get; init; } = "";
        public int Stage { get; init; }
        public string SentOn { get; init; } = "";
        public string SentBy { get; init; } = "";

        public LetterRow ToLetterRow() => new(new(City), CityName, County, new(Division), new(Bill), Number, Letter, (Position)Position, Condition, Own == 1, (AddresseeKind)ToKind, ToName, (LetterProgress)Stage,
            SentOn.Length == 0 ? null : DateOnly.ParseExact(SentOn, "yyyy-MM-dd", CultureInfo.InvariantCulture), SentBy);
    }
}
