using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using Dapper;

namespace CalCities.Collab.LeagueYears;

/// <summary>A year's counts by the city that each person was of at the time. A city that has none is left out.</summary>
/// <param name="Seats">Voting seats on the year's last day, or now.</param>
/// <param name="Expected">One for each seat on the roll of a meeting that has adjourned.</param>
/// <param name="Attended">Those of them in which the holder or an alternate sat.</param>
/// <param name="Posts">Without those that are withdrawn, hidden or withheld.</param>
public sealed record YearCounts(
    ILookup<CityId, int> Seats, ILookup<CityId, int> Expected, ILookup<CityId, int> Attended, ILookup<CityId, int> Posts);

/// <summary>A calendar year in California. No count has anything of a caucus. The caller checks who may see them.</summary>
public sealed class YearQueries(IHubDatabase database)
{
    /// <summary>The name of the index that these queries read, beside those of groups, meetings and attendance.</summary>
    public const string Index = "years";

    private const string Caucuses = "(select slug from groups_list where kind = @caucus)";

    /// <summary>The year in which the log began, and those that an archive may have something of.</summary>
    public Task<ImmutableArray<int>> Years(CancellationToken cancel = default) => database.Read(async db =>
    {
        var years = await db.QueryAsync<long>(new CommandDefinition("select distinct year from year_streams", cancellationToken: cancel));
        var first = await db.QueryAsync<string>(
            new CommandDefinition("select time from events where position = 1", cancellationToken: cancel));
        return years.Select(year => (int)year).Union(first.Select(time => California.Day(StoredText.Time(time)).Year)).ToImmutableArray();
    }, cancel);

    public Task<YearCounts> Counts(int year, CancellationToken cancel = default) => database.Read(async db =>
    {
        var seats = await Query<(string City, long Role, long Count)>(
            $"""
            select h.city, s.role, count(*) from year_seats s
            join year_homes h on h.member = s.member and h.since < @end and h.until >= @end
            where s.since < @end and s.until >= @end and s.group_slug not in {Caucuses} group by h.city, s.role
            """);
        var rolls = await Query<(string City, long Turnout, long Count)>(
            $"""
            select h.city, s.turnout, count(*) from meetings_list m join attendance_seats s on s.meeting = m.id
            join year_homes h on h.member = s.member and h.since <= m.starts and h.until > m.starts
            where m.starts >= @start and m.starts < @end and m.group_slug not in {Caucuses} group by h.city, s.turnout
            """);
        // A thread that was moved out of a caucus still has its members' posts.
        var posts = await Query<(string City, long Count)>(
            $"""
            select city, count(*) from year_posts where year = @year and removed = 0 and withheld = 0
                and thread not in (select thread from year_thread_groups where group_slug in {Caucuses})
            group by city
            """);
        return new YearCounts(
            ByCity(from row in seats where new Held((Role)row.Role, null, null).Counts select (row.City, row.Count)),
            ByCity(from row in rolls select (row.City, row.Count)),
            ByCity(from row in rolls where (Turnout)row.Turnout is Turnout.Attended or Turnout.ByAlternate select (row.City, row.Count)),
            ByCity(posts));

        async Task<List<T>> Query<T>(string sql) =>
            [.. await db.QueryAsync<T>(new CommandDefinition(sql, ValuesOf(year), cancellationToken: cancel))];
    }, cancel);

    /// <summary>The meetings that were called to order, the earliest first. Those of caucuses are not among them.</summary>
    public Task<ImmutableArray<MeetingId>> Meetings(int year, CancellationToken cancel = default) => database.Read(async db =>
    {
        const string Select = $"""
            select id from meetings_list
            where stage between 2 and 4 and starts >= @start and starts < @end and group_slug not in {Caucuses} order by starts, id
            """;
        var ids = await db.QueryAsync<string>(new CommandDefinition(Select, ValuesOf(year), cancellationToken: cancel));
        return ids.Select(id => new MeetingId(id)).ToImmutableArray();
    }, cancel);

    /// <summary>Threads in which anything happened, positions with a decision, and elections that ended. Caucuses are among them.</summary>
    public Task<ImmutableArray<StreamId>> Streams(int year, CancellationToken cancel = default) => database.Read(async db =>
    {
        const string Select = "select stream from year_streams where year = @year order by stream";
        var streams = await db.QueryAsync<string>(new CommandDefinition(Select, new { year }, cancellationToken: cancel));
        return streams.Select(StreamId.Parse).ToImmutableArray();
    }, cancel);

    private static object ValuesOf(int year) => new { year, start = EndOf(year - 1), end = EndOf(year), caucus = (int)GroupKind.Caucus };

    private static long EndOf(int year) => California.EndOf(new(year, 12, 31)).ToUnixTimeMilliseconds();

    private static ILookup<CityId, int> ByCity(IEnumerable<(string City, long Count)> rows) =>
        rows.Where(row => row.City != "").ToLookup(row => new CityId(row.City), row => (int)row.Count);
}
