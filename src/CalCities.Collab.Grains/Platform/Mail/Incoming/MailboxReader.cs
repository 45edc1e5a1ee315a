using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Log;
using MailKit;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Concurrency;

namespace CalCities.Collab.Mail;

/// <summary>The one reader of the cluster's mailbox; its key is <see cref="Key"/>.</summary>
[Alias("mail.IMailboxGrain")]
public interface IMailboxGrain : IGrainWithStringKey
{
    public const string Key = "mailbox";

    /// <summary>Reads what has arrived, unless it is reading already.</summary>
    [OneWay, AlwaysInterleave, Alias("Poke")]
    Task Poke();

    /// <summary>Why the mailbox can't be read now; null while it can.</summary>
    [AlwaysInterleave, Alias("Problem")]
    Task<string?> Problem();
}

/// <inheritdoc cref="IMailboxGrain"/>
[GrainType("mailbox")]
internal sealed class MailboxGrain(MailboxReader reader, DiskRoom disk, IHostApplicationLifetime host) : Grain, IMailboxGrain
{
    private Task reading = Task.CompletedTask;

    public Task Poke()
    {
        // On the pool: parsing a large email would hold up this grain's turns.
        if (reading.IsCompleted && !disk.IsFull)
            reading = Task.Run(() => reader.ReadAll(host.ApplicationStopping), host.ApplicationStopping);
        return Task.CompletedTask;
    }

    public Task<string?> Problem() => Task.FromResult(reader.Problem);
}

/// <summary>Gives the mailbox its turn in the mail loop.</summary>
internal sealed class MailboxPoll(IGrainFactory grains, IOptions<MailSettings> settings) : IMailSource
{
    public Task QueueDue(CancellationToken cancel) =>
        settings.Value.Inbox.Host.Length > 0 ? grains.GetGrain<IMailboxGrain>(IMailboxGrain.Key).Poke() : Task.CompletedTask;
}

/// <summary>Handles each email in the mailbox, and only then moves it out. After a crash it is handled again, to no effect.</summary>
internal sealed class MailboxReader(
    MailDispatcher dispatcher, IncomingLog log, IOptions<MailSettings> settings, TimeProvider clock, ILogger<MailboxReader> logger)
    : IDisposable
{
    /// <summary>Long enough for a member's rate limit to allow more posts.</summary>
    private static readonly TimeSpan Postponed = TimeSpan.FromSeconds(30);

    private readonly MailTokens tokens = new(clock);
    private readonly HashSet<UniqueId> refusedOnce = [];
    private Dictionary<UniqueId, DateTimeOffset> notBefore = [];
    private Mailbox? mailbox;
    private DateTimeOffset pausedUntil;
    private int failures;

    public string? Problem { get; private set; }

    public async Task ReadAll(CancellationToken cancel)
    {
        if (clock.GetUtcNow() < pausedUntil)
            return;
        var wasOpen = mailbox is not null;
        try
        {
            mailbox ??= await Mailbox.Open(settings.Value, tokens, cancel);
            notBefore = notBefore.Where(one => one.Value > clock.GetUtcNow()).ToDictionary();
            foreach (var waiting in (await mailbox.Waiting(cancel)).Where(one => !notBefore.ContainsKey(one.UniqueId)))
                await Read(mailbox, waiting, cancel);
            (Problem, failures) = (null, 0);
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested) // Whatever it was, the emails are still in the mailbox.
        {
            Dispose();
            // Servers end connections now and then. A wrong password that is tried every few seconds would lock the mailbox.
            if (wasOpen)
                return;
            logger.LogWarning("The mailbox can’t be read: {Why}", failure.Message);
            var pause = MailSender.PauseAfter(failures++);
            (Problem, pausedUntil) = (failure.Message, clock.GetUtcNow() + (pause < MailPace.LongestPause ? pause : MailPace.LongestPause));
        }
    }

    public void Dispose()
    {
        mailbox?.Dispose();
        mailbox = null;
    }

    private async Task Read(Mailbox open, IMessageSummary waiting, CancellationToken cancel)
    {
        var outcome = await Handle(open, waiting, cancel);
        if (outcome is MailOutcome.Later)
        {
            notBefore[waiting.UniqueId] = clock.GetUtcNow() + Postponed;
            return;
        }

        await open.Move(waiting.UniqueId, outcome is MailOutcome.Done ? Mailbox.Handled : Mailbox.SetAside, cancel);
        refusedOnce.Remove(waiting.UniqueId);
    }

    private async Task<MailOutcome> Handle(Mailbox open, IMessageSummary waiting, CancellationToken cancel)
    {
        var isTooLarge = waiting.Size > IncomingMail.MaxBytes;
        MimeKit.MimeMessage message;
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
        catch (Exception failure) when (Door.IsTransient(failure))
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
