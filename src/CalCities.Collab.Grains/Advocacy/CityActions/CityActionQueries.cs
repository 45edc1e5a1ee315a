using System.Text.Json;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Cities;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.CityActions;

/// <summary>The one record of what cities did on bills. <see cref="CityActionList.For"/> says who may see what of it.</summary>
public sealed class CityActionQueries(IHubDatabase database)
{
    /// <summary>Told when a city's action on this bill is recorded or taken back.</summary>
    public static string TopicOf(BillId bill) => $"city-actions/bill/{bill}";

    /// <summary>Told when a letter of this city is recorded or taken back.</summary>
    public static string TopicOf(CityId city) => $"city-actions/city/{city}";

    public async Task<CityActionList> On(BillId bill, CancellationToken cancel = default)
    {
        var all = await ReadWithRepeats("bill = @Value", new { bill.Value }, cancel);
        return new(CityAction.WithoutRepeats(all)) { Corrections = [.. all.Where(action => action.Corrects is not null)] };
    }

    /// <summary>A city's letters on all bills, which every member may see.</summary>
    public async Task<CityActionList> LettersOf(CityId city, CancellationToken cancel = default) =>
        new((await Read("city = @Value", new { city.Value }, cancel)).RemoveAll(action => action.Kind != CityActionKind.Letter));

    /// <summary>From one day to another, both included.</summary>
    public async Task<ImmutableArray<CityAction>> Between(DateOnly from, DateOnly to, CancellationToken cancel = default)
    {
        // A letter's repeat can lie on the other side of the period's edge.
        var actions = await Read("bill in (select bill from city_actions where day between @first and @last)",
            new { first = from.DayNumber, last = to.DayNumber }, cancel);
        return actions.RemoveAll(action => action.On < from || action.On > to);
    }

    private async Task<ImmutableArray<CityAction>> Read(string where, object values, CancellationToken cancel) =>
        CityAction.WithoutRepeats(await ReadWithRepeats(where, values, cancel));

    private Task<List<CityAction>> ReadWithRepeats(string where, object values, CancellationToken cancel) => database.Read(async db =>
    {
        var rows = await db.QueryAsync<string>(new CommandDefinition(
            $"select action from city_actions where {where} order by bill, city, source, number", values, cancellationToken: cancel));
        return rows.Select(json => JsonSerializer.Deserialize<CityAction>(json, Kinds.Json)!).ToList();
    }, cancel);
}
