using System.Collections.Immutable;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Elections;

public enum ElectionStage
{
    Preparing = 0,
    Voting = 1,
    Counted = 2,
    Ended = 3,
}

/// <param name="Meeting">The id of the meeting in which it is held; empty if none.</param>
public sealed record ElectionRow(ElectionId Election, string Title, ElectionStage Stage, string Meeting);

public sealed record ElectionList(ImmutableArray<ElectionRow> Rows);

/// <summary>Elections, from their index. Every member may read them.</summary>
public sealed class ElectionQueries(IHubDatabase database)
{
    public static string TopicOf(GroupId group) => $"elections/{group}";

    /// <summary>The latest fifty, the latest first.</summary>
    public Task<ElectionList> Of(GroupId group, CancellationToken cancel = default) => database.Read(async db =>
    {
        var rows = await db.QueryAsync<(string Election, string Title, long Stage, string Meeting)>(new CommandDefinition(
            "select election, title, cast(stage as bigint), meeting from elections where group_id = @Value order by place desc limit 50",
            new { group.Value }, cancellationToken: cancel));
        return new ElectionList(
            [.. rows.Select(row => new ElectionRow(new(row.Election), row.Title, (ElectionStage)row.Stage, row.Meeting))]);
    }, cancel);
}
