using CalCities.Collab.Kernel.Log;
using MailKit;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using MimeKit;
using Orleans.Concurrency;

namespace CalCities.Collab.Mail;

/// <summary>The one reader of the cluster's mailbox; its key is <see cref="Key"/>.</summary>
[Alias("mail.IMailboxGrain")]
public interface IMailboxGrain : IGrainWithStringKey
{
    public const string Key = "mailbox";

    /// <summary>Reads what has arrived and clears the Sent folder if that is due, unless it is doing so already.</summary>
    [OneWay, AlwaysInterleave, Alias("Poke")]
    Task Poke();

    /// <summary>Why the mailbox can't be read now; null while it can.</summary>
    [AlwaysInterleave, Alias("Problem")]
    Task<string?> Problem();

    /// <summary>Why the hub's emails can't be deleted from the Sent folder now; null while they can.</summary>
    [AlwaysInterleave, Alias("SentFolderProblem")]
    Task<string?> SentFolderProblem();
}

/// <inheritdoc cref="IMailboxGrain"/>
[GrainType("mailbox")]
internal sealed class MailboxGrain(
    MailboxReader reader, SentCopies copies, DiskRoom disk, IHubDatabase database, IHostApplicationLifetime host) : Grain, IMailboxGrain
{
    private Task reading = Task.CompletedTask, removing = Task.CompletedTask;

    public async Task Poke()
    {
        // A restored hub may be a rehearsal, which must not take the real hub's replies.
        if (await RecoveryMark.Restored.IsSet(database))
            return;
        // On the pool: parsing a large email would hold up this grain's turns.
        if (reading.IsCompleted && !disk.IsFull)
            reading = Task.Run(() => reader.ReadAll(host.ApplicationStopping), host.ApplicationStopping);
        if (removing.IsCompleted)
            removing = Task.Run(() => copies.SweepIfDue(host.ApplicationStopping), host.ApplicationStopping);
    }

    public Task<string?> Problem() => Task.FromResult(reader.Problem);

    public Task<string?> SentFolderProblem() => Task.FromResult(copies.Problem);
}

/// <summary>Gives the mailbox its turn in the mail loop.</summary>
internal sealed class MailboxPoll(IGrainFactory grains, IOptions<MailSettings> settings) : IMailSource
{
    public Task QueueDue(CancellationToken cancel) =>
        settings.Value is { Inbox.Host.Length: > 0 } or { KeepsCopies: true }
            ? grains.GetGrain<IMailboxGrain>(IMailboxGrain.Key).Poke()
            : Task.CompletedTask;
}

/// <summary>Handles each email in the mailbox, and only then moves it out. After a crash it is handled again, to no effect.</summary>
internal sealed class MailboxReader(
    MailDispatcher dispatcher, IncomingLog log, IHubDatabase database, IOptions<MailSettings> settings, TimeProvider clock,
    ILogger<MailboxReader> logger) : IDisposable
{
    /// <summary>Long enough for a member's rate limit to allow more posts.</summary>
    private static readonly TimeSpan Postponed = TimeSpan.FromSeconds(30);

    private static readonly TimeSpan JunkPeriod = TimeSpan.FromMinutes(1);

    private readonly MailboxConnection connection = new(clock, logger);
    private readonly HashSet<UniqueId> refusedOnce = [];
    private Dictionary<UniqueId, DateTimeOffset> notBefore = [];
    private DateTimeOffset junkIsDue;

    public string? Problem => connection.Problem;

    public Task ReadAll(CancellationToken cancel) => settings.Value is { Inbox.Host.Length: > 0 } mail
        ? connection.Use(mail, mail.Inbox, open => ReadAll(open, cancel), failure => failure.Message, cancel)
        : Task.CompletedTask;

    public void Dispose() => connection.Dispose();

    private async Task ReadAll(Mailbox open, CancellationToken cancel)
    {
        if (clock.GetUtcNow() >= junkIsDue)
        {
            junkIsDue = clock.GetUtcNow() + JunkPeriod;
            await open.RescueJunk(IsMeantForTheHub, cancel);
        }

        notBefore = notBefore.Where(one => one.Value > clock.GetUtcNow()).ToDictionary();
        foreach (var waiting in (await open.Waiting(cancel)).Where(one => !notBefore.ContainsKey(one.UniqueId)))
            await Read(open, waiting, cancel);
    }

    /// <summary>It went to a discussion or group, or may be a bounce or an answer to an invitation. It is then checked like any.</summary>
    private bool IsMeantForTheHub(IMessageSummary junk)
    {
        var recipients = from header in junk.Headers!
                         where header.Id is HeaderId.To or HeaderId.Cc
                         from mailbox in InternetAddressList.TryParse(header.RawValue, out var list) ? list.Mailboxes : []
                         select mailbox.Address;
        return !IncomingMail.TagsOf(recipients, settings.Value).IsEmpty || junk.BodyParts.Any(part =>
            part.ContentType.IsMimeType("text", "calendar") || part.ContentType.IsMimeType("message", "delivery-status"));
    }

    private async Task Read(Mailbox open, IMessageSummary waiting, CancellationToken cancel)
    {
        var outcome = await Handle(open, waiting, cancel);
        if (outcome is MailOutcome.Later)
        {
            notBefore[waiting.UniqueId] = clock.GetUtcNow() + Postponed;
            return;
        }

        if (outcome is MailOutcome.Done { IsOwnBounce: true } && !await new LegalHold(database).IsOn())
            await open.DeleteForGood(waiting.UniqueId, cancel);
        else
            await open.Move(waiting.UniqueId, outcome is MailOutcome.Done ? Mailbox.Handled : Mailbox.SetAside, cancel);
        refusedOnce.Remove(waiting.UniqueId);
    }

    private async Task<MailOutcome> Handle(Mailbox open, IMessageSummary waiting, CancellationToken cancel)
    {
        var isTooLarge = waiting.Size > IncomingMail.MaxBytes;
        MimeMessage message;
        try
        {
            message = await open.Read(waiting.UniqueId, headersOnly: isTooLarge, cancel);
        }
        catch (CommandException) when (refusedOnce.Add(waiting.UniqueId)) // A busy server may hand it over the next time.
        {
            return new MailOutcome.Later();
        }
        catch (Exception failure) when (failure is FormatException or MessageNotFoundException or CommandException)
        {
            await log.NoteSetAside(Guid.NewGuid().ToString("N"), "", MailDispatcher.Unreadable);
            return new MailOutcome.SetAside(MailDispatcher.Unreadable);
        }

        try
        {
            return await dispatcher.Receive(message, isTooLarge);
        }
        catch (Exception failure) when (CommandDispatcher.IsTransient(failure))
        {
            logger.LogWarning(failure, "An incoming email will be read again.");
            return new MailOutcome.Later();
        }
        finally
        {
            message.Dispose();
        }
    }
}
