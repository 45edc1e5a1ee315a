using System.Text.Json;
using CalCities.Collab.Kernel.Log;
using Dapper;

namespace CalCities.Collab.Mail;

/// <summary>What the hub sent with each reply address, for <see cref="IncomingLog.KeptFor"/>.</summary>
public sealed class SentLog(IHubDatabase database, TimeProvider clock)
{
    /// <summary>A reply to an email that so many of the same discussion have followed waits for its author.</summary>
    private const int MaxCompared = 300;

    /// <summary>Does nothing for an email that can't be answered.</summary>
    public async Task Record(WrittenMail mail)
    {
        if (mail.ReplyTo?.Split('+', '@').FirstOrDefault(ReplyKeys.IsKey) is not { } tag)
            return;
        var (body, now) = (JsonSerializer.Serialize(SentText.Of(mail.Passages), Kinds.Json), clock.GetUtcNow());
        var oldest = (now - IncomingLog.KeptFor).ToUnixTimeMilliseconds();
        await database.Write((connection, transaction) => connection.ExecuteAsync(
            $"""
            delete from sent_mail where at < @oldest and {LegalHold.IsOffInSql};
            insert into sent_mail (reply_key, hash, at, body) values (@tag, @hash, @at, @body) on conflict (reply_key, hash) do nothing
            """, new { tag, hash = OutgoingMail.IdOf(body), at = now.ToUnixTimeMilliseconds(), body, oldest }, transaction));
    }

    /// <summary>The newest first.</summary>
    public async Task<IReadOnlyList<SentText>> With(string tag)
    {
        var bodies = await database.Read(connection => connection.QueryAsync<string>(
            "select body from sent_mail where reply_key = @tag order by at desc limit @MaxCompared", new { tag, MaxCompared }));
        return [.. bodies.Select(body => JsonSerializer.Deserialize<SentText>(body, Kinds.Json)!)];
    }
}
