using CalCities.Collab.Briefings.Attendees;
using CalCities.Collab.Mail;

namespace CalCities.Collab.Briefings.Emails;

/// <summary>Queues the emails that the briefings index lists as owed.</summary>
internal sealed class BriefingMailSource(
    BriefingQueries briefings, Reception reception, IOutbox outbox, IGrainFactory grains, TimeProvider clock) : IMailSource
{
    /// <summary>If the stored position is lost, this keeps emails that the outbox has forgotten from being sent again.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromDays(7);

    public async Task QueueDue(CancellationToken cancel)
    {
        var progress = grains.GetGrain<IBriefingMailProgressGrain>(IBriefingMailProgressGrain.Key);
        var notices = await briefings.Notices(await progress.Position(), clock.GetUtcNow() - MaxAge);
        foreach (var notice in notices)
        {
            cancel.ThrowIfCancellationRequested();
            if (await reception.RecipientOf(notice.Attendee) is { } to)
                await outbox.Send(BriefingMails.About(notice, to));
        }
        if (notices is [.., var last])
            await progress.AdvanceTo(last.Position);
    }
}
