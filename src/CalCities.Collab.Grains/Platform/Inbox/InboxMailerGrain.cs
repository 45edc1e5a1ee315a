using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace CalCities.Collab.Inbox;

/// <summary>Runs the cluster's one <see cref="InboxMailer"/> and stores its progress. Its key is <see cref="Key"/>.</summary>
[Alias("inbox.IInboxMailerGrain")]
public interface IInboxMailerGrain : IGrainWithStringKey
{
    public const string Key = "inbox-mail";

    /// <summary>Returns when the emails that are due are in the outbox.</summary>
    [Alias("QueueDue")]
    Task QueueDue();
}

/// <inheritdoc cref="IInboxMailerGrain"/>
[GrainType("inbox-mailer")]
internal sealed class InboxMailerGrain(
    [PersistentState("inbox-mail", GrainLog.StorageName)] IPersistentState<MailProgress> progress, InboxMailer mailer)
    : Grain, IInboxMailerGrain
{
    public async Task QueueDue()
    {
        var after = await mailer.QueueDue(progress.State);
        if (after == progress.State)
            return;
        try
        {
            progress.State = after;
            await progress.WriteStateAsync();
        }
        catch
        {
            // The next activation starts from what was stored, and the outbox ignores the emails that it already has.
            DeactivateOnIdle();
            throw;
        }
    }
}

/// <summary>The position up to which notices were considered (null before the first run), and what still waits, by member.</summary>
[GenerateSerializer, Immutable, Alias("inbox.mail-progress")]
internal sealed record MailProgress(long? UpTo, ImmutableDictionary<string, PendingMail> Pending)
{
    public MailProgress() : this(null, ImmutableDictionary.Create<string, PendingMail>(StringComparer.Ordinal)) { }
}

/// <summary>
/// What a member may still be emailed, singly and in a digest: the notices after a position (null: none), and when to look at them.
/// </summary>
[GenerateSerializer, Immutable, Alias("inbox.mail-owed")]
internal sealed record PendingMail(long? SingleAfter, DateTimeOffset SingleDue, long? DigestAfter, DateTimeOffset DigestDue)
{
    public bool IsDue(DateTimeOffset now) => (SingleAfter is not null && SingleDue <= now) || (DigestAfter is not null && DigestDue <= now);
}

/// <summary>The inbox mailer's part of a host.</summary>
public static class InboxMailerHosting
{
    /// <summary>What <see cref="IInboxMailerGrain"/> needs. Needs AddCluster.</summary>
    public static IHostApplicationBuilder AddInboxMailer<TOutbox>(this IHostApplicationBuilder builder) where TOutbox : class, INoticeOutbox
    {
        builder.Services.AddSingleton<INoticeOutbox, TOutbox>();
        builder.Services.AddSingleton<InboxMailer>();
        return builder;
    }
}
