using System.Text.Json;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Applications;

public sealed record RoundRow(RoundId Id, RoundPlan Plan, bool IsFinished);

/// <summary>How many applications of a round wait on a desk.</summary>
public sealed record WaitingRow(RoundId Round, RoundPlan Plan, Appointer Desk, int Count);

public sealed record WaitingList(ImmutableArray<WaitingRow> Rows)
{
    /// <summary>The desks that are the viewer's own.</summary>
    public static WaitingList For(Viewer viewer, WaitingList all) =>
        new(all.Rows.RemoveAll(row => !Decides(viewer.Profile, row)));

    private static bool Decides(Profile profile, WaitingRow row) =>
        row.Plan.IsForJoining() ? RoundRights.MayAdmit(profile, row.Desk.Group) : RoundRights.Presides(profile, row.Desk);
}

/// <summary>Rounds of applications, from their index.</summary>
public sealed class RoundQueries(IHubDatabase database)
{
    /// <summary>Told when an application comes to a desk or leaves it.</summary>
    public const string Topic = "rounds/desks";

    /// <summary>For anyone; the latest deadline first.</summary>
    public Task<ImmutableArray<RoundRow>> All() => List("", "");

    /// <summary>For anyone: those that take applications now or will; the nearest deadline first.</summary>
    public async Task<ImmutableArray<RoundRow>> Ahead(DateTimeOffset now) =>
        [.. (await All()).Where(round => !round.IsFinished && round.Plan.LastDay >= California.Day(now)).Reverse()];

    /// <summary>For that member alone: those in which they have applied.</summary>
    public Task<ImmutableArray<RoundRow>> Of(MemberId member) =>
        List("where id in (select round from round_applicants where member = @member)", member.Value);

    /// <summary>For staff: the rounds in which someone's application or request to join waits for an answer.</summary>
    public async Task<ImmutableArray<RoundRow>> WaitingOf(MemberId member)
    {
        var rows = await database.Read(connection => connection.QueryAsync<(string Id, string Plan)>(
            """
            select r.id, r.plan from round_applicants a join rounds r on r.id = a.round
            where a.member = @member and a.desk is not null order by r.id
            """, new { member = member.Value }));
        return [.. rows.Select(row => new RoundRow(new(row.Id), Read(row.Plan), IsFinished: false))];
    }

    /// <summary>Uncut: pages read it through <see cref="WaitingList.For"/>.</summary>
    public async Task<WaitingList> Waiting()
    {
        var rows = await database.Read(connection => connection.QueryAsync<(string Id, string Plan, string Desk, long Count)>(
            """
            select r.id, r.plan, a.desk, count(*) from round_applicants a join rounds r on r.id = a.round
            where a.desk is not null group by r.id, r.plan, a.desk order by r.id, a.desk
            """));
        return new([.. rows.Select(row => new WaitingRow(new(row.Id), Read(row.Plan), new(row.Desk), (int)row.Count))]);
    }

    private static RoundPlan Read(string plan) => JsonSerializer.Deserialize<RoundPlan>(plan, Kinds.Json)!;

    private async Task<ImmutableArray<RoundRow>> List(string where, string member)
    {
        var rows = await database.Read(connection => connection.QueryAsync<(string Id, string Plan, int Day, int Finished)>(
            $"select id, plan, last_day, finished from rounds {where} order by last_day desc, id", new { member }));
        return
        [
            .. from row in rows
               let plan = Read(row.Plan)
               where !plan.IsForJoining()
               select new RoundRow(new(row.Id), plan with { LastDay = DateOnly.FromDayNumber(row.Day) }, row.Finished == 1),
        ];
    }
}
