using System.Text.RegularExpressions;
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

    /// <summary>A reaction says what it is within so many characters, a gateway's warning included.</summary>
    private const int ReactionLength = 600;

    public ImmutableArray<IncomingFile> Files { get; private init; } = [];

    /// <summary>The ids of the messages that it follows, without their domains.</summary>
    public ImmutableArray<string> References { get; private init; } = [];

    /// <summary>An answer to an invitation (RFC 5546), or a proposal of another time.</summary>
    public string? CalendarReply { get; private init; }

    /// <summary>A program wrote it: an out-of-office reply, a receipt, a list, or the hub itself.</summary>
    public bool IsAutomatic { get; private init; }

    /// <summary>A thumbs-up or the like, which Gmail and Outlook send as an email.</summary>
    public bool IsReaction { get; private init; }

    /// <summary>Outlook's request to take back an earlier email.</summary>
    public bool IsRecall => Subject.Split(']', 2).Any(part => part.TrimStart().StartsWith("Recall:", StringComparison.Ordinal))
        && (string.IsNullOrWhiteSpace(Text) || Text.Contains("like to recall", StringComparison.Ordinal));

    /// <summary>Marked Personal, Private or Confidential.</summary>
    public bool IsMarkedPrivate { get; private init; }

    /// <summary>The hub is in Cc or Bcc only.</summary>
    public bool IsOnlyCopied { get; private init; }

    /// <summary>The address of whoever sent it on its author's behalf.</summary>
    public string? SentBy { get; private init; }

    public bool IsEncrypted { get; private init; }

    /// <summary>Words are struck in Outlook's Rich Text, which the hub doesn't read. In the plain form they stand as if meant.</summary>
    public bool HasLostStrikeOuts { get; private init; }

    /// <summary>Its sender's domain disowns it. A failure under a policy of "none" only leaves it unverified.</summary>
    public bool FailsDmarc { get; private init; }

    /// <summary>It is known to come from its sender's domain. Nothing is recorded in a member's name without this or her word.</summary>
    public bool IsSenderVerified { get; internal init; }

    /// <summary>Only its headers were read.</summary>
    public bool IsTooLarge { get; internal init; }

    [GeneratedRegex(@"(?m)reacted (to your message:|via Gmail( ?<\S+>)?)[\s|]*$", MailWords.Linear)]
    private static partial Regex Reaction { get; }

    [GeneratedRegex(@"^\s*(automatic reply|auto(matic)?[ -]?(reply|response)|out of (the )?office( auto ?reply)?|auto|read):",
        MailWords.Linear)]
    private static partial Regex AutomaticSubject { get; }

    internal static IncomingMail Of(MimeMessage message, MailSettings settings)
    {
        var from = message.From.Mailboxes.ToList() is [var only] ? only : null;
        var plain = MailText.Plain(message.Body);
        var id = OutgoingMail.IdOf(FormattableString.Invariant($"{from?.Address}/{message.MessageId}/{message.Date:O}/{plain}"));
        MailWrappers.Open(message);
        var (subject, text) = (PlainText.Line(message.Subject), IncomingLinks.Clean(MailText.Of(message.Body)));
        var parts = message.BodyParts.ToList();
        return new(id, from?.Address ?? "", from?.Name ?? "", TagsOf(RecipientsOf(message), settings),
            PlainText.Line(subject[..Math.Min(subject.Length, MaxSubject)]), text, message.Date)
        {
            Files = [.. parts.Where(MailText.IsFile).Select(part => FileOf(part, text))],
            References = [.. message.References.Append(message.InReplyTo).OfType<string>().Select(earlier => earlier.Split('@')[0])],
            CalendarReply = parts.OfType<TextPart>().FirstOrDefault(IsCalendarReply)?.Text,
            IsAutomatic = IsFromAProgram(message) || IsSame(from?.Address, settings.Sender) || IsSame(from?.Address, settings.ReplyAddress),
            IsReaction = parts.Exists(part => part.ContentType.IsMimeType("text", "vnd.google.email-reaction+json"))
                || Reaction.IsMatch(text.AsSpan(0, Math.Min(text.Length, ReactionLength))),
            IsMarkedPrivate = message.Headers[HeaderId.Sensitivity]?.Trim() is [_, ..] sensitivity && !IsSame(sensitivity, "Normal"),
            IsOnlyCopied = TagsOf(message.To.Mailboxes.Select(mailbox => mailbox.Address), settings).IsEmpty,
            SentBy = IsSame(message.Sender?.Address, from?.Address) ? null : message.Sender?.Address,
            IsEncrypted = parts.Exists(MailWrappers.IsEncrypted),
            HasLostStrikeOuts = parts.Exists(part => part is TextPart { IsRichText: true } rich && MailText.IsBody(rich)
                && (rich.Text.Contains("\\strike", StringComparison.Ordinal) || rich.Text.Contains("<s>", StringComparison.Ordinal))),
            FailsDmarc = SenderVerdict.FailsDmarcPolicy(message),
            IsSenderVerified = SenderVerdict.IsVerified(message, settings.Inbox.Checker),
        };
    }

    private static IEnumerable<string> RecipientsOf(MimeMessage message) =>
        message.To.Mailboxes.Concat(message.Cc.Mailboxes).Select(mailbox => mailbox.Address).Concat(
            from header in message.Headers
            where IsSame(header.Field, "Delivered-To") || IsSame(header.Field, "X-Original-To")
            select header.Value.Trim(' ', '<', '>'));

    internal static ImmutableArray<string> TagsOf(IEnumerable<string> addresses, MailSettings settings)
    {
        var tags = from address in addresses
                   let plus = address.IndexOf('+', StringComparison.Ordinal)
                   let at = address.LastIndexOf('@')
                   where plus > 0 && at > plus && IsSame(address[..plus] + address[at..], settings.ReplyAddress)
                   select address[(plus + 1)..at].ToLowerInvariant();
        return [.. tags.Distinct(StringComparer.Ordinal).Take(10)];
    }

    private static bool IsFromAProgram(MimeMessage message)
    {
        var headers = message.Headers;
        return headers["Auto-Submitted"]?.Trim().StartsWith("no", StringComparison.OrdinalIgnoreCase) == false
            || headers["Precedence"]?.Trim().ToLowerInvariant() is "bulk" or "junk" or "list" or "auto_reply"
            || headers.Contains("X-Autoreply") || headers.Contains("X-Autorespond") || headers[HeaderId.ReturnPath]?.Trim() == "<>"
            || AutomaticSubject.IsMatch(message.Subject ?? "") || message.Body is MultipartReport;
    }

    private static bool IsCalendarReply(TextPart part) =>
        part.ContentType.IsMimeType("text", "calendar")
            && part.ContentType.Parameters["method"]?.ToUpperInvariant() is "REPLY" or "COUNTER";

    private static IncomingFile FileOf(MimeEntity part, string text)
    {
        using var content = new MemoryStream();
        if (part is MimePart { Content: { } stored })
            stored.DecodeTo(content);
        else
            part.WriteTo(content);
        var isPicture = part.ContentType.IsMimeType("image", "*")
            && (!part.IsAttachment || text.Contains($"[cid:{part.ContentId}]", StringComparison.Ordinal));
        var name = (part as MimePart)?.FileName ?? (part is MessagePart ? "An attached email" : "A file without a name");
        return new(PlainText.Line(name), content.ToArray(), isPicture ? part.ContentId : null);
    }

    private static bool IsSame(string? one, string? other) => one is not null && one.Equals(other, StringComparison.OrdinalIgnoreCase);
}
