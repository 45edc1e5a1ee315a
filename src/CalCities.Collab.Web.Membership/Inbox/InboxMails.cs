using System.Globalization;
using CalCities.Collab.Following;
using CalCities.Collab.Mail;

namespace CalCities.Collab.Inbox;

/// <summary>Which notice an email is about.</summary>
public sealed record NoticeKey(long Position, int Item)
{
    public static NoticeKey Of(InboxRow row) => new(row.Position, row.Item);

    /// <summary>Reads an argument of a <see cref="LegacyMail"/>, such as "12/0".</summary>
    public static NoticeKey Parse(string text) => text.Split('/') is [var position, var item]
        ? new(long.Parse(position, CultureInfo.InvariantCulture), int.Parse(item, CultureInfo.InvariantCulture))
        : throw new FormatException($"“{text}” names no notice.");
}

/// <summary>An email about one notice, which was of this kind when the email was queued.</summary>
[MailType("inbox.notice.v1")]
public sealed record NoticeMail(MemberId Member, NoticeKey Notice, InboxKind Kind) : IBatchedMessage
{
    /// <summary>The thread that it is about, if it is about one.</summary>
    public string? Batch { get; init; }

    /// <summary>The message of one notice, or of several that are sent together.</summary>
    public static IMailMessage Of(MemberId member, ImmutableArray<InboxRow> rows)
    {
        var (row, subject) = (rows[0], rows[0].Notice.Subject);
        if (row.Type.IsSentTogether)
        {
            var notices = rows.Select(one => new NoticeMail(member, NoticeKey.Of(one), one.Kind));
            return new NoticeBatch([.. notices]) { Batch = $"together/{subject}" };
        }

        return new NoticeMail(member, NoticeKey.Of(row), row.Kind) { Batch = subject.Type == SubjectId.Thread ? subject.Value : null };
    }

    public static string MailKindOf(InboxKind kind) => $"inbox-{kind.ToString().ToLowerInvariant()}";

    public IMailMessage Combine(IEnumerable<IBatchedMessage> messages) => new NoticeBatch([.. messages.Cast<NoticeMail>()]);
}

/// <summary>One email about one member's notices of a thread, or those that are sent together.</summary>
[MailType("inbox.batch.v1")]
internal sealed record NoticeBatch(ImmutableArray<NoticeMail> Notices) : IBatchedMessage
{
    /// <summary>Set while other events' notices of the same subject may still join it.</summary>
    public string? Batch { get; init; }

    bool IBatchedMessage.TakesWholeBatch => true;

    public IMailMessage Combine(IEnumerable<IBatchedMessage> messages) =>
        new NoticeBatch([.. messages.Cast<NoticeBatch>().SelectMany(batch => batch.Notices)]);
}

/// <summary>A daily digest of these notices, oldest first.</summary>
[MailType("inbox.digest.v1")]
public sealed record DigestMail(MemberId Member, ImmutableArray<NoticeKey> Notices) : IMailMessage
{
    public const string MailKind = "digest";
}

/// <summary>A copy of a member's invitation for the assistant whom they had named when it was queued.</summary>
[MailType("inbox.assistant.v1")]
public sealed record AssistantMail(MemberId Member, NoticeKey Notice, string Assistant) : IMailMessage
{
    public const string MailKind = "assistant";
}
