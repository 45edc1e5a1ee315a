using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Mail;

/// <summary>Keeps a mailbox open between uses, and pauses while it can't be used.</summary>
internal sealed class MailboxConnection(TimeProvider clock, ILogger logger) : IDisposable
{
    private readonly MailTokens tokens = new(clock);

    /// <summary>It outlasts a connection, which the server ends between sweeps. A Sent folder may hold years of older email.</summary>
    private readonly HashSet<(string Folder, uint Validity, uint Id)> leftAlone = [];

    private Mailbox? mailbox;
    private DateTimeOffset pausedUntil;
    private int failures;

    /// <summary>Why the last use failed; null if it didn't.</summary>
    public string? Problem { get; private set; }

    /// <summary>Returns whether the work was done.</summary>
    /// <param name="explain">Words a failure for the admin.</param>
    public async Task<bool> Use(
        MailSettings mail, MailboxSettings account, Func<Mailbox, Task> work, Func<Exception, string> explain, CancellationToken cancel)
    {
        if (clock.GetUtcNow() < pausedUntil)
            return false;
        var wasOpen = mailbox is not null;
        try
        {
            mailbox ??= await Mailbox.Open(mail, account, tokens, cancel);
            mailbox.LeftAlone = leftAlone;
            await work(mailbox);
            (Problem, failures) = (null, 0);
            return true;
        }
        catch (Exception failure) when (!cancel.IsCancellationRequested) // Whatever it was, the emails are still in the mailbox.
        {
            Dispose();
            // Servers end connections now and then. A wrong password that is tried every few seconds would lock the mailbox.
            if (wasOpen)
                return false;
            var pause = MailSender.PauseAfter(failures++);
            pausedUntil = clock.GetUtcNow() + (pause < MailPace.LongestPause ? pause : MailPace.LongestPause);
            Problem = explain(failure);
            logger.LogWarning("The mailbox can’t be used: {Why}", Problem);
            return false;
        }
    }

    /// <summary>Closes the mailbox, and forgets that it failed.</summary>
    public void Reset()
    {
        Dispose();
        Problem = null;
        failures = 0;
    }

    public void Dispose()
    {
        mailbox?.Dispose();
        mailbox = null;
    }
}
