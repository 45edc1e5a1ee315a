using System.Text.Json;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Mail;

/// <summary>What admins see of an email that was set aside. Its subject may name a private discussion, so it isn't kept.</summary>
public sealed record SetAsideMail(DateTimeOffset At, string Sender, string Why);

/// <summary>What the hub keeps of incoming email outside the log, for <see cref="KeptFor"/>.</summary>
public sealed class IncomingLog(IHubDatabase database, TimeProvider clock)
{
    public static readonly TimeSpan KeptFor = TimeSpan.FromDays(90);

    private long Oldest => (clock.GetUtcNow() - KeptFor).ToUnixTimeMilliseconds();

    /// <summary>Keeps something of a member's own email, which only they may be shown. It replaces what was kept.</summary>
    public Task Save<T>(string id, MemberId member, T content) =>
        Insert(id, member.Value, "", JsonSerializer.Serialize(content, Kinds.Json));

    public async Task<T?> Find<T>(string id, MemberId member) where T : class =>
        await database.Read(connection => connection.ExecuteScalarAsync<string>(
            "select body from incoming_mail where id = @id and member = @Value and member <> '' and at >= @Oldest",
            new { id, member.Value, Oldest })) is { } body
            ? JsonSerializer.Deserialize<T>(body, Kinds.Json)
            : null;

    /// <summary>What is kept of a member's last emails, the newest first.</summary>
    public async Task<ImmutableArray<(string Id, T Content)>> Latest<T>(MemberId member, int count)
    {
        var rows = await database.Read(connection => connection.QueryAsync<(string Id, string Body)>(
            "select id, body from incoming_mail where member = @Value and member <> '' and at >= @Oldest order by at desc limit @count",
            new { member.Value, Oldest, count }));
        return [.. rows.Select(row => (row.Id, JsonSerializer.Deserialize<T>(row.Body, Kinds.Json)!))];
    }

    /// <summary>The newest first.</summary>
    public async Task<ImmutableArray<SetAsideMail>> SetAside(int count)
    {
        var rows = await database.Read(connection => connection.QueryAsync<(long At, string Sender, string Why)>(
            "select at, sender, body from incoming_mail where member = '' and at >= @Oldest order by at desc limit @count",
            new { count, Oldest }));
        return [.. rows.Select(row => new SetAsideMail(DateTimeOffset.FromUnixTimeMilliseconds(row.At), row.Sender, row.Why))];
    }

    internal Task NoteSetAside(string id, string sender, string why) => Insert($"aside-{id}", "", PlainText.Line(sender), why);

    private Task Insert(string id, string member, string sender, string body) => database.Write((connection, transaction) =>
        connection.ExecuteAsync(
            $"""
            delete from incoming_mail where at < @Oldest and {LegalHold.IsOffInSql};
            insert into incoming_mail (id, at, member, sender, body) values (@id, @at, @member, @sender, @body)
            on conflict (id) do update set body = excluded.body where incoming_mail.member = excluded.member
            """, new { id, at = clock.GetUtcNow().ToUnixTimeMilliseconds(), member, sender, body, Oldest }, transaction));
}
