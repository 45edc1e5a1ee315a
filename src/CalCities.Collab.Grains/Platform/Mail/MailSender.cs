using CalCities.Collab.Kernel.Log;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using Orleans.Concurrency;

namespace CalCities.Collab.Mail;

/// <summary>The one sender of the cluster; its key is <see cref="Key"/>. Calling it starts it.</summary>
[Alias("accounts.IMailSenderGrain")]
public interface IMailSenderGrain : IGrainWithStringKey
{
    public const string Key = "mail";

    /// <summary>A mail may be due.</summary>
    [OneWay, AlwaysInterleave, Alias("Poke")]
    Task Poke();
}

/// <inheritdoc cref="IMailSenderGrain"/>
[GrainType("mail-sender")]
internal sealed class MailSenderGrain(MailSender sender, DiskRoom disk, IHubDatabase database, ILogger<MailSenderGrain> logger)
    : Grain, IMailSenderGrain
{
    private bool sending;
    private bool again;

    public async Task Poke()
    {
        // That a mail has gone could not be stored, so it would go again and again.
        if (disk.IsFull)
            return;
        again = true;
        if (sending)
            return;
        sending = true;
        try
        {
            while (again)
            {
                again = false;
                sender.IsHeld = await RecoveryMark.Restored.IsSet(database);
                sender.KeepsOldRows = await new LegalHold(database).IsOn();
                await sender.SendDue();
            }
        }
        catch (Exception failure) // The database is away: the next poke tries again.
        {
            logger.LogWarning(failure, "Emails could not be sent now.");
        }
        finally
        {
            sending = false;
        }
    }
}

/// <summary>Sends what is due, one after the other, and tries again with growing pauses what the server didn't take.</summary>
internal sealed class MailSender(
    Outbox outbox, MailCodec codec, SentLog sent, MessageIds ids, IOptions<MailSettings> settings, TimeProvider clock,
    ILogger<MailSender> logger)
{
    /// <summary>The pauses double from the first: most servers that say "later" mean a minute or a quarter of an hour.</summary>
    public static readonly TimeSpan FirstPause = TimeSpan.FromSeconds(15);

    public static readonly TimeSpan LongestPause = TimeSpan.FromHours(1);

    /// <summary>What is taken from the outbox at once.</summary>
    private const int AtOnce = 20;

    /// <summary>Gmail cuts off an email at about 100 KB.</summary>
    private const int MaxBatch = 25, MaxWholeBatch = 250;

    private const int MaxWhy = 400;

    private readonly MailTokens tokens = new(clock);
    private readonly MailPace pace = new(clock);

    /// <summary>After a restore, only links that someone has just asked for go out.</summary>
    public bool IsHeld { get; set; }

    /// <summary>Under a legal hold, the log of sent emails is kept whole.</summary>
    public bool KeepsOldRows { get; set; }

    /// <summary>Sends what is due, as far as the pace and the daily budget allow, and gives up expired emails.</summary>
    public async Task SendDue()
    {
        var mail = settings.Value;
        await outbox.Expire(mail.IsSet ? pace.PausedFor ?? "It expired before its turn came." : "No mail server is set (Mail:Host).");
        if (!KeepsOldRows)
            await outbox.DeleteOldRows();
        if (!mail.IsSet)
            return;
        while (true)
        {
            var budget = await outbox.Budget(mail.DailyLimit);
            // Briefing links that the budget holds back must not block the emails that come after them.
            var holdsLinks = budget.Validate(MailKinds.BriefingLink) is not null;
            if (holdsLinks || budget.Validate(MailKinds.Weekly) is not null)
                await outbox.NoteHeld(budget);
            var due = await outbox.Due(AtOnce, skipsBriefingLinks: holdsLinks);
            if (due.IsEmpty || !MayGo(mail, budget, due[0]))
                return;
            await Send(mail, budget, due);
        }
    }

    public static TimeSpan PauseAfter(long tries) => tries >= 8 ? LongestPause : FirstPause * (1 << (int)tries);

    private bool MayGo(MailSettings mail, DailyBudget budget, DueMail due) => budget.Validate(due.Kind) is null
        && (!IsHeld || MailKinds.IsAwaited(due.Kind)) && pace.Allows(MailKinds.IsAwaited(due.Kind), mail.Pace);

    private async Task Send(MailSettings mail, DailyBudget budget, IReadOnlyCollection<DueMail> due)
    {
        using var server = new PatientSmtpClient(clock);
        var merged = new HashSet<string>(StringComparer.Ordinal);
        foreach (var (place, one) in due.Index().Where(next => !merged.Contains(next.Item.Id)))
        {
            if (!MayGo(mail, budget, one))
                break;
            try
            {
                if (await codec.Write(one.Recipient, await Batched(one, merged)) is not { } written)
                {
                    await (DailyBudget.Outdated(one.Why) is { } why ? outbox.GiveUp(one, why) : outbox.Drop(one));
                    continue;
                }
                await sent.Record(written);
                await Offer(mail, server, await ids.Of(one.Id), written);
                budget = budget.After(one.Kind);
                await written.MarkSent();
                await outbox.MarkSent(one);
            }
            catch (MailSetupException failure)
            {
                // The others would meet the same, and a wrong password that is tried for each of them locks the mailbox.
                pace.Pause(Why(failure));
                await RecordFailure([.. due.Skip(place).Where(left => !merged.Contains(left.Id))], failure);
                break;
            }
            catch (Exception failure) // Whatever is wrong with one, the others go until the pace says that it is wrong with all.
            {
                var isBadAddress = MailFailures.IsBadAddress(failure);
                if (!isBadAddress && MailFailures.IsOfTheServer(failure))
                    pace.Refused(one.Id, Why(failure));
                await RecordFailure([one], failure);
                if (server.IsConnected)
                    await server.DisconnectAsync(quit: isBadAddress);
            }
        }

        if (server.IsConnected)
            await server.DisconnectAsync(quit: true);
    }

    /// <summary>The batch is stored before it is sent, so that after a crash the same id stands for the same email.</summary>
    private async Task<IMailMessage> Batched(DueMail first, HashSet<string> merged)
    {
        var message = codec.Read(first);
        if (message is not IBatchedMessage { Batch: { } batch } own)
            return message;
        var others = (await outbox.DueTo(first.Member, includeLater: own.TakesWholeBatch)).Where(other => other.Id != first.Id)
            .Select(other => (other.Id, Message: codec.ReadBatched(other))).Where(other => other.Message?.Batch == batch)
            .Take((own.TakesWholeBatch ? MaxWholeBatch : MaxBatch) - 1).ToList();
        var combined = own.Combine([own, .. others.Select(other => other.Message!)]);
        await outbox.Merge(first, combined, [.. others.Select(other => other.Id)]);
        merged.UnionWith(others.Select(other => other.Id));
        return combined;
    }

    private async Task Offer(MailSettings mail, PatientSmtpClient server, string id, WrittenMail written)
    {
        if (mail.Host.Length > 0 && !server.IsConnected)
            await server.Open(mail, tokens, CancellationToken.None);
        pace.Offering();
        if (mail.Host.Length > 0)
        {
            using var message = MimeMessages.Of(mail, id, written);
            await server.HandOver(message);
        }
        else
        {
            await MimeMessages.SaveToFolder(mail, id, written, CancellationToken.None);
        }
        pace.Accepted();
    }

    private async Task RecordFailure(DueMail[] mails, Exception failure)
    {
        logger.LogWarning("Mail did not go ({Count}, the first is {Id}): {Why}", mails.Length, mails[0].Id, Why(failure));
        foreach (var one in mails)
            await (MailFailures.IsBadAddress(failure)
                ? outbox.GiveUp(one, Why(failure))
                : outbox.RetryAfter(one, Why(failure), PauseAfter(one.Tries)));
    }

    private static string Why(Exception failure) => failure.Message.Length <= MaxWhy ? failure.Message : failure.Message[..MaxWhy];
}
