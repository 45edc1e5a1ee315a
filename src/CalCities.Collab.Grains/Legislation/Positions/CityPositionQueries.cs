using System.Globalization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Cities;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Voting;
using Dapper;

namespace CalCities.Collab.Positions;

/// <summary>A city's positions, from the Letters index. Only its own officials may read them.</summary>
public sealed class CityPositionQueries(IHubDatabase database)
{
    /// <summary>Told when the city records a position, or one of its letters is begun, finished or sent.</summary>
    public static string TopicOf(CityId city) => $"letters/city/{city}";

    public Task<ImmutableDictionary<BillId, CityPosition>> Of(CityId city, CancellationToken cancel) => database.Read(async connection =>
    {
        var sent = await connection.QueryAsync<(string Bill, long Position, string On, string To)>(new CommandDefinition(
            """
            select bill, cast(position as bigint), sent_on, to_name from letters_list
            where city = @Value and stage = 2 order by sent_on, letter
            """, new { city.Value }, cancellationToken: cancel));
        var recorded = await connection.QueryAsync<(string Bill, long Position, long At)>(new CommandDefinition(
            "select bill, position, at from city_positions where city = @Value", new { city.Value }, cancellationToken: cancel));

        var positions = ImmutableDictionary.CreateBuilder<BillId, CityPosition>();
        foreach (var (bill, position, on, to) in sent)
        {
            var day = DateOnly.ParseExact(on, "O", CultureInfo.InvariantCulture);
            positions[new(bill)] = new((Position)position, California.At(day, TimeOnly.MaxValue), to);
        }

        foreach (var (bill, position, at) in recorded)
            positions[new(bill)] = new((Position)position, DateTimeOffset.FromUnixTimeMilliseconds(at), null);
        return positions.ToImmutable();
    }, cancel);

    /// <summary>The positions that cities have recorded on these bills. The caller shows each only to that city's officials.</summary>
    public async Task<ILookup<BillId, (CityId City, CityPosition Position)>> RecordedOn(IEnumerable<BillId> bills)
    {
        var query = new CommandDefinition(
            $"select bill, city, position, at from city_positions where {Dialect.Among(database.IsPostgres, "bill", "@asked")}",
            new { asked = bills.Select(bill => bill.Value).ToArray() });
        var rows = await database.Read(connection => connection.QueryAsync<(string Bill, string City, long Position, long At)>(query));
        return rows.ToLookup(
            row => new BillId(row.Bill),
            row => (new CityId(row.City), new CityPosition((Position)row.Position, DateTimeOffset.FromUnixTimeMilliseconds(row.At), null)));
    }
}
