using CalCities.Collab.Kernel;
using CalCities.Collab.SignIn;

namespace CalCities.Collab.Briefings;

/// <summary>
/// Frees the places of suspended members and registers reinstated ones again. A policy can't, since a suspension names no briefing.
/// Both commands do nothing the second time, so every host may send them.
/// </summary>
internal sealed class SuspendedPlaces(
    BriefingQueries briefings, IDoor door, IGrainFactory grains, TimeProvider clock, ILogger<SuspendedPlaces> logger) : BackgroundService
{
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(3);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Every, clock);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                await Settle(stoppingToken).WaitAsync(stoppingToken);
            }
            catch (Exception failure) when (!stoppingToken.IsCancellationRequested) // The database is away: the next round tries again.
            {
                logger.LogWarning(failure, "The briefing places of suspended members could not be checked now.");
            }
        }
    }

    private async Task Settle(CancellationToken cancel)
    {
        foreach (var (briefing, member) in await briefings.ToReleaseOrRestore(clock.GetUtcNow()))
        {
            // The list may be behind, so the member's standing decides.
            BriefingCommand command = await Presence.StandingOf(grains, member) is null
                ? new BriefingCommand.Release(new(member.Value))
                : new BriefingCommand.Restore(new(member.Value));
            await door.Execute(new Actor.Program("suspension"), briefing, new(Guid.NewGuid().ToString("N")), command, cancel);
        }
    }
}
