using System.Collections.Immutable;
using System.Text.Json;
using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Articles;

/// <summary>An article with the times of its first and its latest publication. In lists its body is empty.</summary>
public sealed record ArticleRow(ArticleId Id, ArticleText Text, DateTimeOffset Published, DateTimeOffset Changed);

/// <summary>Articles, the newest first, from the Articles index.</summary>
public sealed class ArticleQueries
{
    private readonly IHubDatabase database;

    internal ArticleQueries(IHubDatabase database) => this.database = database;

    /// <summary>For anyone: null unless it is published.</summary>
    public async Task<ArticleRow?> Find(ArticleId id) => StreamId.TryParse(id.Stream.ToString(), out _)
        ? (await List("body", "is_public = 1 and id = @id", new { id = id.Value, skip = 0, take = 1 })).SingleOrDefault()
        : null;

    /// <summary>For anyone.</summary>
    public Task<ImmutableArray<ArticleRow>> Published(ArticleKind kind, int take = int.MaxValue, long skip = 0) =>
        List("''", "is_public = 1 and kind = @kind", new { kind = (int)kind, skip, take });

    /// <summary>For staff alone.</summary>
    public Task<ImmutableArray<ArticleRow>> TakenDown() => List("''", "is_public = 0", new { skip = 0, take = int.MaxValue });

    public Task<bool> ShowsPicture(string hash) => database.Read(async connection =>
        await connection.ExecuteScalarAsync<long>("select count(*) from article_pictures where hash = @hash", new { hash }) > 0);

    private Task<ImmutableArray<ArticleRow>> List(string body, string where, object parameters) => database.Read(async connection =>
    {
        var rows = await connection.QueryAsync<(string Id, string Head, string Body, long Published, long Changed)>(
            $"select id, head, {body}, published, changed from articles where {where} order by published desc, id limit @take offset @skip",
            parameters);
        return rows.Select(row => new ArticleRow(
            new(row.Id), JsonSerializer.Deserialize<ArticleText>(row.Head, Kinds.Json)! with { Body = row.Body },
            DateTimeOffset.FromUnixTimeMilliseconds(row.Published), DateTimeOffset.FromUnixTimeMilliseconds(row.Changed)))
            .ToImmutableArray();
    });
}
