using CalCities.Collab.Kernel.Log;
using MailKit;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using MimeKit;

namespace CalCities.Collab.Mail;

/// <summary>Deletes the provider's copies of the hub's emails from the Sent folder. They hold sign-in links and private posts.</summary>
internal sealed class SentCopies(
    Outbox outbox, IHubDatabase database, IOptions<MailSettings> settings, TimeProvider clock, ILogger<SentCopies> logger) : IDisposable
{
    /// <summary>Sweeps follow the last email by these times, since a provider files its copy a while after it has taken it.</summary>
    private static readonly TimeSpan[] Delays = [TimeSpan.Zero, TimeSpan.FromMinutes(1), TimeSpan.FromMinutes(15), TimeSpan.FromHours(2)];

    private readonly MailboxConnection connection = new(clock, logger);

    /// <summary>When the last sweep began. Null while one is owed: after a start, a failure or a legal hold.</summary>
    private DateTimeOffset? swept;

    /// <summary>Why the copies can't be deleted now; null while they can.</summary>
    public string? Problem => connection.Problem;

    /// <summary>Null if the mailbox has no Sent folder, and its provider isn't known to keep copies.</summary>
    /// <exception cref="MailSetupException">The hub could not delete from it.</exception>
    public static async Task<IMailFolder?> FindFolder(Mailbox mailbox, MailSettings mail, CancellationToken cancel)
    {
        if (await mailbox.Find(FolderAttributes.Sent, cancel) is not { } sent)
            return mail.KeepsCopies ? throw new MailSetupException("The mailbox doesn’t show its Sent folder to IMAP.") : null;
        if (await mailbox.FindTrash(cancel) is { } trash)
            await Mailbox.OpenToDelete(trash, cancel);
        await Mailbox.OpenToDelete(sent, cancel);
        return sent;
    }

    /// <summary>What is at stake, the cause, and what would work.</summary>
    public static string Explain(Exception failure, MailSettings mail)
    {
        var remedy = mail.SentMailbox?.Host switch
        {
            MailProvider.Gmail => "Allow IMAP for the mailbox, and leave “Show in IMAP” on for Sent and Trash",
            _ when mail.KeepsCopies => "Give the application the permission IMAP.AccessAsApp, and turn on IMAP for the mailbox",
            _ => "Let the account delete from Sent and Trash",
        };
        return "The hub can’t delete its emails from the Sent folder, so whoever opens that mailbox can use members’ sign-in links. "
            + $"{failure.Message} {remedy}. Or send through a relay, which keeps no copies.";
    }

    public static bool IsDue(DateTimeOffset? swept, DateTimeOffset? lastSent, DateTimeOffset now) =>
        swept is null || Delays.Any(delay => swept < lastSent + delay && lastSent + delay <= now);

    public async Task SweepIfDue(CancellationToken cancel)
    {
        var mail = settings.Value;
        if (mail.SentMailbox is not { } account)
            return;
        if (await new LegalHold(database).IsOn())
        {
            swept = null;
            connection.Reset();
            return;
        }

        var now = clock.GetUtcNow();
        if (!IsDue(swept, await outbox.LastSent(), now))
            return;
        var isDone = await connection.Use(
            mail, account, mailbox => Remove(mailbox, mail, cancel), failure => Explain(failure, mail), cancel);
        swept = isDone ? now : null;
    }

    public void Dispose() => connection.Dispose();

    private static async Task Remove(Mailbox mailbox, MailSettings mail, CancellationToken cancel)
    {
        if (await FindFolder(mailbox, mail, cancel) is { } sent)
            await mailbox.DeleteForGood(sent, email => IsCopy(email, mail), cancel);
    }

    /// <summary>At Gmail, an email to the mailbox itself is one message in both Sent and the inbox, so it must stay.</summary>
    private static bool IsCopy(IMessageSummary email, MailSettings mail)
    {
        if (email.Headers is not { } headers || !MessageIds.IsSweepable(headers))
            return false;
        if (email.GMailLabels?.Contains("\\Inbox", StringComparer.OrdinalIgnoreCase) == true)
            return false;
        var to = MailboxAddress.TryParse(headers[HeaderId.To] ?? "", out var recipient) ? recipient.Address : null;
        return to is null || !new[] { mail.Sender, mail.UserName }.Contains(to, StringComparer.OrdinalIgnoreCase);
    }
}
