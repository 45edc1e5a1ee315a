using System.Collections.Immutable;
using System.Globalization;
using CalCities.Collab.Accounts;
using CalCities.Collab.Kernel;
using CalCities.Collab.Ledger;
using CalCities.Collab.Mail;
using CalCities.Collab.Members;
using CalCities.Collab.SignIn;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Inbox;

/// <summary>Which notice an email is about.</summary>
internal sealed record NoticeKey(long Position, int Item)
{
    public static NoticeKey Of(InboxRow row) => new(row.Position, row.Item);

    /// <summary>Reads an argument of a <see cref="LegacyMail"/>, such as "12/0".</summary>
    public static NoticeKey Parse(string text) => text.Split('/') is [var position, var item]
        ? new(long.Parse(position, CultureInfo.InvariantCulture), int.Parse(item, CultureInfo.InvariantCulture))
        : throw new FormatException($"“{text}” names no notice.");
}

/// <summary>An email about one notice, which was of this kind when the email was queued.</summary>
[MailType("inbox.notice.v1")]
internal sealed record NoticeMail(MemberId Member, NoticeKey Notice, InboxKind Kind) : IMailMessage
{
    public static string MailKindOf(InboxKind kind) => $"inbox-{kind.ToString().ToLowerInvariant()}";
}

/// <summary>A daily digest of these notices, oldest first.</summary>
[MailType("inbox.digest.v1")]
internal sealed record DigestMail(MemberId Member, ImmutableArray<NoticeKey> Notices) : IMailMessage
{
    public const string MailKind = "digest";
}

/// <summary>Reads the notices of an email that is about to be sent.</summary>
internal sealed class MailedNotices(InboxQueries queries, IAccountBook book, IGrainFactory grains, LedgerReader ledger, TimeProvider clock)
{
    /// <summary>The member's address, and the notices that they may still read and that are not past due. Null if there are none.</summary>
    public async Task<(string To, ImmutableArray<InboxRow> Rows)?> Read(MemberId member, ImmutableArray<NoticeKey> notices)
    {
        var list = await queries.Within(member, notices[0].Position, notices[^1].Position)
            ?? throw new InvalidOperationException("The inbox is being rebuilt.");
        if (await Presence.StandingOf(grains, member) is not { } standing)
            return null;
        if (!(await book.EmailsOf([member])).TryGetValue(member, out var to))
            return null;
        var (keys, now) = (notices.ToHashSet(), clock.GetUtcNow());
        var rows = InboxList.For(new(member, standing), list).Rows.RemoveAll(row => !keys.Contains(NoticeKey.Of(row)) || row.Due <= now);
        return rows.IsEmpty ? null : (to, rows);
    }

    /// <summary>A paragraph for an email that tells of a result, so that members hold heads outside the hub. Empty for any other.</summary>
    public async Task<string> LedgerHead(ImmutableArray<InboxRow> rows) =>
        rows.Any(row => row.Kind == InboxKind.Results) && (await ledger.Public(CancellationToken.None)).Head is { } head
            ? $"\nThis is the head of the ledger of results. Keep this email, and the record can be checked against it.\n{head.Checkpoint}"
            : "";
}

internal sealed class NoticeMailWriter(MailedNotices notices, IGrainFactory grains, StopLinks stopLinks, MailLinks links)
    : MailWriter<NoticeMail>
{
    public override async Task<WrittenMail?> Write(NoticeMail message)
    {
        if (await notices.Read(message.Member, [message.Notice]) is not (var to, [var row, ..]))
            return null;
        // When a mention is edited out, its notice may become a reply or a post, which the member may not want at once.
        if (row.Kind != message.Kind
            && (await grains.GetGrain<IInboxGrain>(message.Member.Value).Choices()).WayOf(row.Kind) != MailWay.AtOnce)
            return null;

        var (origin, entry) = (links.RequiredOrigin, new InboxEntry([row], IsUnread: true));
        var stop = origin + stopLinks.Of(message.Member, row.Kind);
        var text = $"""
            {InboxWords.Text(entry)}

            {origin}{InboxWords.Address(entry)}
            {await notices.LedgerHead([row])}
            --
            You received this because of your email settings or because it is urgent. Everything is in your inbox: {origin}/inbox
            No more emails about “{InboxWords.Of(row.Kind)}”: {stop}
            Email settings: {origin}/me/notices
            """;
        return new(to, row.Notice.Sentence, text) { Unsubscribe = stop };
    }

    public override IMailMessage? Upgrade(LegacyMail mail) =>
        Enum.GetValues<InboxKind>().Where(kind => NoticeMail.MailKindOf(kind) == mail.Kind)
            .Select(kind => new NoticeMail(new(mail.RecipientId), NoticeKey.Parse(mail.Arguments[0]), kind)).FirstOrDefault();
}

internal sealed class DigestMailWriter(MailedNotices notices, StopLinks stopLinks, MailLinks links) : MailWriter<DigestMail>
{
    /// <summary>As many as someone reads in one sitting; the inbox shows the rest.</summary>
    private const int MaxEntries = 40;

    public override async Task<WrittenMail?> Write(DigestMail message)
    {
        if (await notices.Read(message.Member, message.Notices) is not var (to, rows))
            return null;

        var origin = links.RequiredOrigin;
        var stop = origin + stopLinks.Of(message.Member, null);
        var entries = InboxEntry.Of(new([.. rows.Reverse()]), InboxMarks.None, ImmutableDictionary<ThreadId, Versions>.Empty);
        var paragraphs = entries.Take(MaxEntries).Select(entry => $"{InboxWords.Text(entry)}\n{origin}{InboxWords.Address(entry)}");
        if (entries.Length > MaxEntries)
            paragraphs = paragraphs.Append(FormattableString.Invariant($"And {entries.Length - MaxEntries} more in your inbox."));
        var subject = entries is [var only]
            ? InboxWords.Title(only)
            : FormattableString.Invariant($"{entries.Length} updates in CalCities Collab");
        var text = $"""
            {string.Join("\n\n", paragraphs)}
            {await notices.LedgerHead(rows)}
            --
            This is your daily digest. Everything is in your inbox: {origin}/inbox
            No more digests: {stop}
            Email settings: {origin}/me/notices
            """;
        return new(to, subject, text) { Unsubscribe = stop };
    }

    public override IMailMessage? Upgrade(LegacyMail mail) =>
        mail.Kind == DigestMail.MailKind ? new DigestMail(new(mail.RecipientId), [.. mail.Arguments.Select(NoticeKey.Parse)]) : null;
}
