using CalCities.Collab.Cities;
using CalCities.Collab.CityActions;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Records;

namespace CalCities.Collab.LeagueYears;

/// <summary>Puts a year's figures together from those who own them. The caller checks <see cref="YearRights"/>.</summary>
internal sealed class YearReader(
    YearQueries years, CityActionQueries actions, PublicRecord results, CityQueries cities, RecordQueries records, IGrainFactory grains,
    TimeProvider clock)
{
    public const string NotReady = "The hub is still counting this year. Reload the page in a minute.";

    /// <summary>Figures from one that is being rebuilt would be too low, and those of caucuses could be among them.</summary>
    private static readonly string[] Indexes =
    [
        YearQueries.Index, GroupQueries.Index, MeetingQueries.Index, RecordQueries.Index, "attendance", "cities", "public-bills", "letters",
        "city-actions",
    ];

    /// <summary>The years to choose from, the present one first.</summary>
    public async Task<int[]> Years(CancellationToken cancel)
    {
        var now = California.Day(clock.GetUtcNow()).Year;
        var first = (await years.Years(cancel)).Concat(await results.Years([])).Append(now).Min();
        return [.. Enumerable.Range(first, now - first + 1).Reverse()];
    }

    /// <summary>Null while a list that it needs is behind the log.</summary>
    public async Task<YearFigures?> Read(int year, CancellationToken cancel)
    {
        if (!await grains.HaveReached(Indexes, await records.Head(cancel)))
            return null;
        var (counts, names) = (await years.Counts(year, cancel), await records.Names(cancel));
        var done = (await actions.Between(new(year, 1, 1), new(year, 12, 31), cancel))
            .CountBy(action => (action.City, action.Kind)).ToDictionary();
        var (seats, expected, attended, posts) = (Sum(counts.Seats), Sum(counts.Expected), Sum(counts.Attended), Sum(counts.Posts));
        var rows = from city in await cities.All(cancel)
                   let id = city.City
                   select new CityYear(city, seats.GetValueOrDefault(id), expected.GetValueOrDefault(id), attended.GetValueOrDefault(id),
                       posts.GetValueOrDefault(id), done.GetValueOrDefault((id, CityActionKind.Letter)),
                       done.GetValueOrDefault((id, CityActionKind.Call)), done.GetValueOrDefault((id, CityActionKind.Meeting)));
        return new(year, [.. (await results.Of(year, [])).Bills], [.. rows]);

        // An older account can name its city by a later name instead of its id.
        Dictionary<CityId, int> Sum(ILookup<CityId, int> byHome) =>
            byHome.AggregateBy(home => names.Find(home.Key.Value), 0, (sum, home) => sum + home.Sum()).ToDictionary();
    }
}
