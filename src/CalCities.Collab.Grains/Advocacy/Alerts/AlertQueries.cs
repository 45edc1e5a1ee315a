using System.Text.Json;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Alerts;

/// <summary>An alert that asks a member, and that they have not answered themselves. Their city's letter may have.</summary>
public sealed record AlertRow(CityRequest Request, int Alert, string Number, string Ask, DateTimeOffset Due);

/// <summary>What one member is asked, the soonest due first.</summary>
public sealed record AlertList(ImmutableArray<AlertRow> Rows);

/// <summary>What members are asked to do, from the Alerts index; each may ask for their own.</summary>
public sealed class AlertQueries(IHubDatabase database)
{
    private const int MaxRows = 100;

    /// <summary>Told when this member is asked something, answers it, or need not any more.</summary>
    public static string TopicOf(MemberId member) => $"alerts/{member}";

    /// <summary>Those that can still be answered in time.</summary>
    public Task<AlertList> Of(MemberId member, DateTimeOffset now, CancellationToken cancel = default) => database.Read(async connection =>
    {
        var rows = await connection.QueryAsync<(string Request, long Alert, string Number, string Ask, long Due)>(new CommandDefinition(
            """
            select a.request, cast(a.alert as bigint), a.number, a.ask, a.due
            from alert_members m join alerts a on a.bill = m.bill and a.alert = m.alert
            where m.member = @member and a.ended = 0 and a.due > @now and a.request <> '' order by a.due, a.bill, a.alert limit @limit
            """, new { member = member.Value, now = now.ToUnixTimeMilliseconds(), limit = MaxRows }, cancellationToken: cancel));
        return new AlertList([.. rows.Select(row => new AlertRow(JsonSerializer.Deserialize<CityRequest>(row.Request, Kinds.Json)!,
            (int)row.Alert, row.Number, row.Ask, DateTimeOffset.FromUnixTimeMilliseconds(row.Due)))]);
    }, cancel);
}
