using System.Collections.Immutable;
using System.Text.RegularExpressions;
using CalCities.Collab.Kernel;
using MimeKit;

namespace CalCities.Collab.Mail;

/// <param name="ContentId">Set for a picture that stands in the text.</param>
public sealed record IncomingFile(string Name, byte[] Content, string? ContentId);

/// <summary>An email from the hub's mailbox. Nothing in it is to be believed before its sender is checked.</summary>
/// <param name="Id">The same when the same email is read again, or was delivered twice.</param>
/// <param name="From">Empty unless it names exactly one sender.</param>
/// <param name="Tags">What follows the plus sign in each of the hub's addresses that it went to.</param>
public sealed partial record IncomingMail(
    string Id, string From, string FromName, ImmutableArray<string> Tags, string Subject, string Text, DateTimeOffset Sent)
{
    /// <summary>A post's largest file in base64, and room for its text.</summary>
    public const int MaxBytes = 35 * 1024 * 1024;

    public const string MayBeForged = "The mail server found that its sender may be forged (DMARC).";

    private const int MaxSubject = 300;

    private const RegexOptions Linear = RegexOptions.IgnoreCase | RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture;

    public ImmutableArray<IncomingFile> Files { get; private init; } = [];

    /// <summary>The ids of the messages that it follows, without their domains.</summary>
    public ImmutableArray<string> References { get; private init; } = [];

    /// <summary>An answer to an invitation (RFC 5546), or a proposal of another time.</summary>
    public string? CalendarReply { get; private init; }

    /// <summary>A program wrote it: an out-of-office reply, a receipt, a reaction, a list, or the hub itself.</summary>
    public bool IsAutomatic { get; private init; }

    /// <summary>A forger can add a verdict, but can't remove that of the receiving server. So any failure counts.</summary>
    public bool FailsDmarc { get; private init; }

    /// <summary>Only its headers were read.</summary>
    public bool IsTooLarge { get; internal init; }

    [GeneratedRegex(@"\bdmarc\s*=\s*fail", Linear)]
    private static partial Regex DmarcFailure { get; }

    [GeneratedRegex(@"^\s*(automatic reply|auto(matic)?[ -]?(reply|response)|out of (the )?office( auto ?reply)?|auto|read):", Linear)]
    private static partial Regex AutomaticSubject { get; }

    internal static IncomingMail Of(MimeMessage message, MailSettings settings)
    {
        var from = message.From.Mailboxes.ToList() is [var only] ? only : null;
        var (subject, text) = (PlainText.Line(message.Subject), MailText.Of(message.Body));
        var id = OutgoingMail.IdOf(FormattableString.Invariant($"{from?.Address}/{message.MessageId}/{message.Date:O}/{text}"));
        var parts = message.BodyParts.ToList();
        return new(id, from?.Address ?? "", from?.Name ?? "", TagsOf(message, settings.ReplyAddress ?? ""),
            PlainText.Line(subject[..Math.Min(subject.Length, MaxSubject)]), ReplyKeys.WithoutSecrets(text), message.Date)
        {
            Files = [.. parts.Where(MailText.IsFile).Select(FileOf)],
            References = [.. message.References.Select(earlier => earlier.Split('@')[0])],
            CalendarReply = parts.OfType<TextPart>().FirstOrDefault(IsCalendarReply)?.Text,
            IsAutomatic = IsFromAProgram(message) || IsSame(from?.Address, settings.Sender) || IsSame(from?.Address, settings.ReplyAddress),
            FailsDmarc = message.Headers.Any(header => header.Id == HeaderId.AuthenticationResults && DmarcFailure.IsMatch(header.Value)),
        };
    }

    private static ImmutableArray<string> TagsOf(MimeMessage message, string own)
    {
        var delivered = from header in message.Headers
                        where IsSame(header.Field, "Delivered-To") || IsSame(header.Field, "X-Original-To")
                        select header.Value.Trim(' ', '<', '>');
        var tags = from address in message.To.Mailboxes.Concat(message.Cc.Mailboxes).Select(mailbox => mailbox.Address).Concat(delivered)
                   let plus = address.IndexOf('+', StringComparison.Ordinal)
                   let at = address.LastIndexOf('@')
                   where plus > 0 && at > plus && IsSame(address[..plus] + address[at..], own)
                   select address[(plus + 1)..at].ToLowerInvariant();
        return [.. tags.Distinct(StringComparer.Ordinal).Take(10)];
    }

    private static bool IsFromAProgram(MimeMessage message)
    {
        var headers = message.Headers;
        return headers["Auto-Submitted"]?.Trim().StartsWith("no", StringComparison.OrdinalIgnoreCase) == false
            || headers["Precedence"]?.Trim().ToLowerInvariant() is "bulk" or "junk" or "list" or "auto_reply"
            || headers.Contains("X-Autoreply") || headers.Contains("X-Autorespond") || headers[HeaderId.ReturnPath]?.Trim() == "<>"
            || AutomaticSubject.IsMatch(message.Subject ?? "") || message.Body is MultipartReport
            || message.BodyParts.Any(part => part.ContentType.IsMimeType("text", "vnd.google.email-reaction+json"));
    }

    private static bool IsCalendarReply(TextPart part) =>
        part.ContentType.IsMimeType("text", "calendar")
            && part.ContentType.Parameters["method"]?.ToUpperInvariant() is "REPLY" or "COUNTER";

    private static IncomingFile FileOf(MimeEntity part)
    {
        using var content = new MemoryStream();
        if (part is MimePart { Content: { } stored })
            stored.DecodeTo(content);
        else
            part.WriteTo(content);
        var isPicture = part.ContentType.IsMimeType("image", "*") && !part.IsAttachment;
        var name = (part as MimePart)?.FileName ?? (part is MessagePart ? "An attached email" : "A file without a name");
        return new(PlainText.Line(name), content.ToArray(), isPicture ? part.ContentId : null);
    }

    private static bool IsSame(string? one, string? other) => one is not null && one.Equals(other, StringComparison.OrdinalIgnoreCase);
}
