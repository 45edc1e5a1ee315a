using System.Security.Cryptography;
using CalCities.Collab.Members;
using Microsoft.AspNetCore.DataProtection;

namespace CalCities.Collab.Inbox;

/// <summary>Links that turn off one kind of email for a member. Only this hub can make their secret, which does nothing else.</summary>
internal sealed class StopLinks(IDataProtectionProvider protection)
{
    public const string Path = "/inbox/stop/", Page = "/inbox/stopping/";

    private readonly IDataProtector protector = protection.CreateProtector("inbox-stop");

    /// <summary>Of a kind; null: of the digest.</summary>
    public string Of(MemberId member, InboxKind? kind) => $"{Path}{protector.Protect($"{member.Value} {kind?.ToString() ?? "Digest"}")}";

    /// <summary>Whose mails of which kind (null: the digest) a link turns off; null for what this hub never wrote.</summary>
    public (MemberId Member, InboxKind? Kind)? Read(string token)
    {
        try
        {
            return protector.Unprotect(token).Split(' ') is [var member, var kind]
                ? (new(member), Enum.TryParse<InboxKind>(kind, out var known) ? known : null)
                : null;
        }
        catch (CryptographicException)
        {
            return null;
        }
    }
}
