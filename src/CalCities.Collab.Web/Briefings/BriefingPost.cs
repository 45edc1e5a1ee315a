using CalCities.Collab.Mail;

namespace CalCities.Collab.Briefings;

/// <summary>Puts the emails that are owed into the outbox, which takes each once: so any host may, and again after a crash.</summary>
internal sealed class BriefingPost(
    BriefingQueries briefings, Reception reception, IOutbox outbox, IGrainFactory grains, TimeProvider clock, ILogger<BriefingPost> logger)
    : BackgroundService
{
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(3);

    /// <summary>Should the position be lost, nothing goes again that the outbox has forgotten.</summary>
    private static readonly TimeSpan StillNews = TimeSpan.FromDays(7);

    internal async Task PostOwed(CancellationToken cancel)
    {
        var progress = grains.GetGrain<IBriefingPostGrain>(IBriefingPostGrain.Key);
        var owed = await briefings.Notices(await progress.Reach(0), clock.GetUtcNow() - StillNews);
        foreach (var notice in owed)
        {
            cancel.ThrowIfCancellationRequested();
            if (await reception.RecipientOf(notice.Attendee) is { } to)
                await outbox.Send(BriefingMails.Owed(notice, to));
        }
        if (owed is [.., var last])
            await progress.Reach(last.Position);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Every, clock);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                await PostOwed(stoppingToken).WaitAsync(stoppingToken);
            }
            catch (Exception failure) when (!stoppingToken.IsCancellationRequested) // The database is away: the next round tries again.
            {
                logger.LogWarning(failure, "Emails about briefings could not be queued now.");
            }
        }
    }
}
