using CalCities.Collab.SignIn;

namespace CalCities.Collab.Briefings;

/// <summary>What <see cref="Presence"/> is to sessions, for rooms that are open by a member's pass. A guest's never ends.</summary>
internal sealed class PassPresence(Reception reception, TimeProvider clock, ILogger<Presence> logger) : IHostedService, IDisposable
{
    /// <summary>In the place of a session, its callers show the address and the stamp of their pass.</summary>
    private readonly Presence presence = new(
        caller => reception.Admits(new(caller.Member.Value), caller.Pass!.Split(' ')[0], caller.Pass.Split(' ')[1]), clock, logger);

    public IDisposable? Watch(Pass pass, Action ended) =>
        pass.Attendee.IsGuest() ? null : presence.Watch(new(new(pass.Attendee.Value), $"{pass.Email} {pass.Stamp}"), ended);

    public Task StartAsync(CancellationToken cancellationToken) => presence.StartAsync(cancellationToken);

    public Task StopAsync(CancellationToken cancellationToken) => presence.StopAsync(cancellationToken);

    public void Dispose() => presence.Dispose();

    internal Task AskAll(CancellationToken cancel) => presence.AskAll(cancel);
}
