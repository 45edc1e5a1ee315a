namespace CalCities.Collab.Groups;

/// <summary>
/// Makes the caucuses of earlier versions private, before the host answers anyone. A caucus records that this was done, so one that its
/// officers open again stays open.
/// </summary>
internal sealed class CaucusUpgrade(GroupQueries groups, IGrainFactory grains, ICommandDispatcher dispatcher) : IHostedService
{
    private static readonly Actor.Program Upgrade = new("league");

    /// <exception cref="TimeoutException">The log did not answer. The host must not start with caucuses that are still open.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        long position = 0;
        foreach (var caucus in (await groups.All(withEnded: true)).Where(row => row.Kind == GroupKind.Caucus))
        {
            if (await grains.FactOf(caucus.Group) is not { HasPrivacyDefaults: false })
                continue;
            GroupCommand command = new GroupCommand.ApplyPrivacyDefaults();
            var outcome = await dispatcher.Execute(Upgrade, caucus.Group, new("privacy-defaults"), command, cancellationToken);
            if (outcome is not Outcome.Recorded recorded)
                throw new TimeoutException($"The log did not answer when {caucus.Group} was made private.");
            position = Math.Max(position, recorded.Position);
        }

        if (position > 0)
            await grains.GetGrain<IFeedRunner>(IFeedRunner.Key).WaitFor(position).WaitAsync(cancellationToken);
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
