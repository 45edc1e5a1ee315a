using System.Text.RegularExpressions;
using MimeKit;
using MimeKit.Cryptography;

namespace CalCities.Collab.Mail;

/// <summary>What the server that received an email found out about its sender (Authentication-Results, RFC 8601).</summary>
internal static partial class SenderVerdict
{
    /// <summary>Exchange removes this header from email that enters the organization, and then writes its own.</summary>
    private const string ExchangeHeader = "X-MS-Exchange-Organization-AuthAs";

    [GeneratedRegex(@"\bdmarc\s*=\s*fail", MailWords.Linear)]
    private static partial Regex DmarcFailure { get; }

    /// <summary>Google and OpenDMARC write "p=REJECT", Microsoft "action=oreject" or "action=pct.reject", others "policy=reject".</summary>
    [GeneratedRegex(@"\bdmarc\s*=\s*fail[^;]*\b(p|dis|action|policy(\.dmarc)?)=(o|pct\.)?(reject|quarantine)", MailWords.Linear)]
    private static partial Regex EnforcedDmarcFailure { get; }

    /// <summary>It must end the header, since a sender chooses some of the values before it.</summary>
    [GeneratedRegex(@";\s*dmarc=fail\s+action=none\s[^;]*;\s*compauth=pass\s+reason=130[;\s]*$", MailWords.Linear)]
    private static partial Regex PassedByTrustedGateway { get; }

    /// <summary>
    /// Whether it fails DMARC for a domain that asks to have such email rejected or quarantined. Under "p=none" a city is still setting
    /// DMARC up, and its officials' own email often fails. That email is only unverified, so its sender can confirm it.
    /// </summary>
    public static bool FailsDmarcPolicy(MimeMessage message) =>
        VerdictsOf(message).Any(header => EnforcedDmarcFailure.IsMatch(header.Value));

    /// <summary>Whether the receiving server confirms that the email comes from its sender's domain.</summary>
    /// <param name="checker">That server's name. Without one, even the topmost header may be a forger's.</param>
    public static bool IsVerified(MimeMessage message, string? checker)
    {
        if (checker is null || message.From.Mailboxes.ToList() is not [var from])
            return false;
        if (UnexcusedVerdicts(message).Any(DmarcFailure.IsMatch))
            return false;
        var isMicrosoft = IsSame(checker, MailProvider.MicrosoftChecker);
        if (isMicrosoft && IsFromOwnOrganization(message))
            return true;
        if (VerdictsOf(message).FirstOrDefault() is not { } topmost || !AuthenticationResults.TryParse(topmost.RawValue, out var verdict))
            return false;
        // Microsoft often leaves out its name.
        if (!IsSame(verdict.AuthenticationServiceIdentifier ?? MailProvider.MicrosoftChecker, checker))
            return false;
        return (isMicrosoft && PassedByTrustedGateway.IsMatch(topmost.Value)) || verdict.Results.Any(result => Passes(result, from.Domain));
    }

    /// <summary>
    /// A forger can add a verdict, but can't remove that of the receiving server. So any failure counts, and only the topmost header, which
    /// is that server's, can excuse its own.
    /// </summary>
    private static IEnumerable<string> UnexcusedVerdicts(MimeMessage message) => VerdictsOf(message).Select(header => header.Value)
        .Where((verdict, place) => place > 0 || !PassedByTrustedGateway.IsMatch(verdict));

    private static IEnumerable<Header> VerdictsOf(MimeMessage message) =>
        message.Headers.Where(header => header.Id == HeaderId.AuthenticationResults);

    /// <summary>Inside one Microsoft 365 organization the sender has signed in, so nothing is signed or checked.</summary>
    private static bool IsFromOwnOrganization(MimeMessage message) =>
        message.Headers.Where(header => IsSame(header.Field, ExchangeHeader)).ToList() is [var only] && IsSame(only.Value, "Internal");

    private static bool Passes(AuthenticationMethodResult result, string domain)
    {
        // Microsoft says "bestguesspass" where DMARC would pass, but the domain publishes no policy.
        if (!IsSame(result.Result, "pass") && !IsSame(result.Result, "bestguesspass"))
            return false;
        return result.Method.ToLowerInvariant() switch
        {
            "dmarc" => IsSame(DomainIn("header", "from"), domain),
            "dkim" => IsAligned(DomainIn("header", "d") ?? DomainIn("header", "i"), domain),
            "spf" => IsAligned(DomainIn("smtp", "mailfrom"), domain),
            _ => false,
        };

        string? DomainIn(string type, string name) =>
            result.Properties.FirstOrDefault(one => IsSame(one.PropertyType, type) && IsSame(one.Property, name))?.Value.Split('@')[^1];
    }

    /// <summary>One is the other or lies under it. Siblings don't count: many cities share an ending such as ca.gov or ca.us.</summary>
    private static bool IsAligned(string? passed, string domain) =>
        passed is not null && (IsSame(passed, domain) || IsUnder(passed, domain) || IsUnder(domain, passed));

    private static bool IsUnder(string child, string parent) =>
        parent.Contains('.', StringComparison.Ordinal) && child.EndsWith($".{parent}", StringComparison.OrdinalIgnoreCase);

    private static bool IsSame(string? one, string other) => other.Equals(one?.Trim(), StringComparison.OrdinalIgnoreCase);
}
