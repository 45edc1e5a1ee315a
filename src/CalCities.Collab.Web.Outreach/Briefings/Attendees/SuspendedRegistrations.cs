using CalCities.Collab.Sessions;

namespace CalCities.Collab.Briefings.Attendees;

/// <summary>
/// Frees the places of suspended members and registers reinstated ones again. A policy can't, since a suspension names no briefing.
/// Both commands do nothing the second time, so every host may send them.
/// </summary>
internal sealed class SuspendedRegistrations(
    BriefingQueries briefings, ICommandDispatcher dispatcher, IGrainFactory grains, TimeProvider clock,
        ILogger<SuspendedRegistrations> logger)
    : PeriodicJob(TimeSpan.FromSeconds(3), clock, logger)
{
    protected override async Task RunOnce(CancellationToken cancel)
    {
        foreach (var (briefing, member) in await briefings.ToReleaseOrRestore(Clock.GetUtcNow()))
        {
            // The list may be behind, so the member's profile decides.
            BriefingCommand command = await Presence.ProfileOf(grains, member) is null
                ? new BriefingCommand.Release(new(member.Value))
                : new BriefingCommand.Restore(new(member.Value));
            await dispatcher.Execute(new Actor.Program("suspension"), briefing, new(Guid.NewGuid().ToString("N")), command, cancel);
        }
    }
}
