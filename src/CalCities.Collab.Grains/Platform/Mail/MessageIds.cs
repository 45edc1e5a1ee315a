using System.Security.Cryptography;
using System.Text.RegularExpressions;
using CalCities.Collab.Kernel.Log;
using Dapper;
using MimeKit;

namespace CalCities.Collab.Mail;

/// <summary>
/// The ids that emails carry, without their domain. An outbox id is a hash of things that its recipient can guess, such as a position in
/// the log, so it leaves the hub only encrypted. The same email always gets the same id, also after a restore.
/// </summary>
internal sealed partial class MessageIds(IHubDatabase database)
{
    private const string Prefix = "collab-";

    private byte[]? key;

    [GeneratedRegex("^[0-9a-f]{32}$", MailWords.Linear)]
    private static partial Regex OutboxId { get; }

    /// <summary>For an email that bypasses the outbox.</summary>
    public static string Random() => $"{Prefix}{Guid.NewGuid():N}";

    /// <summary>
    /// Whether a hub that deletes its copies wrote the email with these headers. The prefix came with that feature, so an email without it
    /// was sent when copies were kept, and may be someone's record. A person's reply or forward has an id of its own.
    /// </summary>
    public static bool IsSweepable(HeaderList headers)
    {
        var messageId = headers[HeaderId.MessageId]?.Trim(' ', '<').Split('@')[0] ?? "";
        return IsEncrypted(messageId) || IsEncrypted(headers[MimeMessages.IdHeader]?.Trim() ?? "");
    }

    /// <summary>An outbox id is exactly one block of AES.</summary>
    public async Task<string> Of(string outboxId)
    {
        using var cipher = await Cipher();
        return Prefix + Convert.ToHexStringLower(cipher.EncryptEcb(Convert.FromHexString(outboxId), PaddingMode.None));
    }

    /// <summary>The reverse of <see cref="Of"/>. Emails from earlier releases carry the outbox's id as it is.</summary>
    public async Task<string> OutboxIdOf(string messageId)
    {
        if (!IsEncrypted(messageId))
            return messageId;
        using var cipher = await Cipher();
        return Convert.ToHexStringLower(cipher.DecryptEcb(Convert.FromHexString(messageId[Prefix.Length..]), PaddingMode.None));
    }

    private static bool IsEncrypted(string id) => id.StartsWith(Prefix, StringComparison.Ordinal) && OutboxId.IsMatch(id[Prefix.Length..]);

    private async Task<Aes> Cipher()
    {
        key ??= Convert.FromHexString(await ReadOrCreateKey());
        var cipher = Aes.Create();
        cipher.Key = key;
        return cipher;
    }

    private async Task<string> ReadOrCreateKey()
    {
        var secret = RandomNumberGenerator.GetHexString(64);
        await database.Write((connection, transaction) => connection.ExecuteAsync(
            "insert into message_id_key (id, secret) values (1, @secret) on conflict (id) do nothing", new { secret }, transaction));
        return await database.Read(connection => connection.QuerySingleAsync<string>("select secret from message_id_key"));
    }
}
