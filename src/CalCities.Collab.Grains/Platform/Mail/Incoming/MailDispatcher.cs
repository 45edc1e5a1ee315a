using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using MimeKit;

namespace CalCities.Collab.Mail;

/// <summary>What became of an incoming email.</summary>
public closed record MailOutcome
{
    /// <summary>It had its effect, was answered, or needed neither.</summary>
    public sealed record Done : MailOutcome
    {
        /// <summary>It is a bounce of one of the hub's emails, and may return that email's sign-in link. The mailbox keeps none.</summary>
        public bool IsOwnBounce { get; init; }
    }

    /// <summary>It is listed for the admin with this reason.</summary>
    public sealed record SetAside(string Why) : MailOutcome;

    /// <summary>It stays in the mailbox, and is read again.</summary>
    public sealed record Later : MailOutcome;

    /// <summary>For a command that may pass when it is sent again.</summary>
    public static bool IsWorthRepeating(Outcome outcome) => outcome is Outcome.Unknown
        || (outcome is Outcome.Refused { Refusal: var refusal }
            && (refusal == KernelRefusals.TooFast || refusal == KernelRefusals.DiskFull));
}

/// <summary>A slice that takes some emails. An email can come again after a crash, and must then have no second effect.</summary>
public interface IMailHandler
{
    /// <summary>Null if the email is not for this slice.</summary>
    Task<MailOutcome?> Handle(IncomingMail mail);
}

/// <summary>The one way in for email.</summary>
public interface IMailDispatcher
{
    /// <param name="isTooLarge">The message has only its headers.</param>
    Task<MailOutcome> Receive(MimeMessage message, bool isTooLarge = false);

    /// <summary>For an email that a signed-in person wrote on one of the hub's pages, so that no server has checked its sender.</summary>
    Task<MailOutcome> ReceiveVerified(MimeMessage message);
}

/// <inheritdoc cref="IMailDispatcher"/>
internal sealed class MailDispatcher(
    IEnumerable<IMailHandler> handlers, Outbox outbox, MessageIds messageIds, IncomingLog log, IOptions<MailSettings> settings,
    ILogger<MailDispatcher> logger) : IMailDispatcher
{
    public const string Unreadable = "It could not be read.";

    private const int MaxWhy = 300, MaxSender = 254;

    public Task<MailOutcome> Receive(MimeMessage message, bool isTooLarge = false) =>
        Handle(message, mail => mail with { IsTooLarge = isTooLarge });

    public Task<MailOutcome> ReceiveVerified(MimeMessage message) => Handle(message, mail => mail with { IsSenderVerified = true });

    private async Task<MailOutcome> Handle(MimeMessage message, Func<IncomingMail, IncomingMail> complete)
    {
        var outcome = await Attempt(message, complete);
        if (outcome is MailOutcome.SetAside { Why: var why })
        {
            var sender = message.From.Mailboxes.FirstOrDefault()?.Address ?? "";
            var id = OutgoingMail.IdOf(FormattableString.Invariant($"{sender}/{message.MessageId}/{message.Date:O}"));
            await log.NoteSetAside(id, sender[..Math.Min(sender.Length, MaxSender)], why);
        }

        return outcome;
    }

    private async Task<MailOutcome> Attempt(MimeMessage message, Func<IncomingMail, IncomingMail> complete)
    {
        try
        {
            if (message.BodyParts.OfType<MessageDeliveryStatus>().FirstOrDefault() is { } report)
                return await Bounce(message, report);
            return await Dispatch(complete(IncomingMail.Of(message, settings.Value)));
        }
        catch (Exception failure)
            when (!CommandDispatcher.IsTransient(failure) && failure is not (OperationCanceledException or ObjectDisposedException))
        {
            logger.LogError(failure, "An incoming email could not be read, and is set aside.");
            return new MailOutcome.SetAside(Unreadable);
        }
    }

    private async Task<MailOutcome> Dispatch(IncomingMail mail)
    {
        // Google marks a person's answer to an invitation as automatic.
        if (mail is { IsAutomatic: true, CalendarReply: null })
            return new MailOutcome.Done();
        foreach (var handler in handlers)
        {
            if (await handler.Handle(mail) is { } outcome)
                return outcome;
        }

        return new MailOutcome.SetAside("It is not addressed to a discussion or a group.");
    }

    /// <summary>Only a report that names an email of the hub counts, so that a stranger can't mark an address (RFC 3464).</summary>
    private async Task<MailOutcome> Bounce(MimeMessage message, MessageDeliveryStatus report)
    {
        var failed = report.StatusGroups
            .FirstOrDefault(one => one["Action"]?.Trim().Equals("failed", StringComparison.OrdinalIgnoreCase) == true);
        if (failed is null)
            return new MailOutcome.Done();
        var why = PlainText.Line(failed["Diagnostic-Code"]?.Split(';', 2)[^1] ?? failed["Status"]);
        var ids = message.BodyParts.OfType<MessagePart>()
            .SelectMany(returned => new[] { returned.Message?.Headers[MimeMessages.IdHeader], returned.Message?.MessageId });
        foreach (var messageId in ids.Append(message.InReplyTo).OfType<string>())
        {
            var id = await messageIds.OutboxIdOf(messageId.Split('@')[0]);
            // A bounce can come before the sender has noted that the email went, as after a crash or a slow answer from the server.
            if (await outbox.IsWaiting(id))
                return new MailOutcome.Later();
            if (await outbox.MarkBounced(id, PlainText.Line(why[..Math.Min(why.Length, MaxWhy)])))
                return new MailOutcome.Done { IsOwnBounce = true };
        }

        return new MailOutcome.SetAside("It is a bounce of an email that the hub doesn’t know.");
    }
}
