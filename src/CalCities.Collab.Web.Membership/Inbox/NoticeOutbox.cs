using CalCities.Collab.Accounts;
using CalCities.Collab.Mail;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Inbox;

/// <summary>Gives the inbox mailer its turn in the mail loop.</summary>
internal sealed class InboxMailSource(IGrainFactory grains) : IMailSource
{
    public Task QueueDue(CancellationToken cancel) => grains.GetGrain<IInboxMailerGrain>(IInboxMailerGrain.Key).QueueDue();
}

/// <inheritdoc cref="INoticeOutbox"/>
internal sealed class NoticeOutbox(
    IOutbox outbox, IAccountBook book, AccountDirectory accounts, InboxReader reader, MailLinks links, IOptions<MailSettings> settings)
    : INoticeOutbox
{
    public bool IsConfigured => settings.Value.IsSet && links.Origin is not null;

    public async Task<bool> CanReach(MemberId member) =>
        await accounts.Of(member) is { Email: not null } and ({ SignedIn: not null } or { Invited: not null });

    public async Task<ImmutableArray<InboxRow>> Unread(MemberId member, InboxList list) =>
    [
        .. (await reader.Read(member, list)).Where(entry => entry.IsUnread).SelectMany(entry => entry.Rows)
            .OrderBy(row => row.Position).ThenBy(row => row.Item),
    ];

    public async Task QueueNotices(MemberId member, IReadOnlyList<(string Id, ImmutableArray<InboxRow> Rows)> emails)
    {
        if ((await book.EmailsOf([member])).TryGetValue(member, out var to))
            await outbox.SendAll([.. emails.Select(email => MailOf(member, to, email.Id, email.Rows))]);
    }

    private OutgoingMail MailOf(MemberId member, string to, string id, ImmutableArray<InboxRow> rows)
    {
        var (row, message) = (rows[0], NoticeMail.Of(member, rows));
        return new(member, NoticeMail.MailKindOf(row.Kind), to, message, row.Due ?? DateTimeOffset.MaxValue)
        {
            Id = id,
            NotBefore = row.Type.WaitsForEdits ? MailTimes.AfterEdits(row, TimeSpan.FromSeconds(settings.Value.MentionWaitSeconds)) : null,
        };
    }

    public async Task QueueDigest(MemberId member, string id, ImmutableArray<InboxRow> rows)
    {
        if (!(await book.EmailsOf([member])).TryGetValue(member, out var to))
            return;
        var message = new DigestMail(member, [.. rows.Select(NoticeKey.Of)]);
        await outbox.Send(new(member, DigestMail.MailKind, to, message, DateTimeOffset.MaxValue) { Id = id });
    }

    public Task QueueForAssistant(MemberId member, string id, InboxRow row, string assistant)
    {
        var message = new AssistantMail(member, NoticeKey.Of(row), assistant);
        return outbox.Send(new(member, AssistantMail.MailKind, assistant, message, row.Due ?? DateTimeOffset.MaxValue) { Id = id });
    }
}
