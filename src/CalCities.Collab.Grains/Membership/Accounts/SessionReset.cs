using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Log;
using Dapper;
using Microsoft.Extensions.Hosting;

namespace CalCities.Collab.Accounts;

/// <summary>Signs everyone out everywhere before the hub answers, if a restore asked for that.</summary>
internal sealed class SessionReset(IHubDatabase database, IGrainFactory grains, IAudit audit) : IHostedService
{
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        if (await RecoveryMark.EndSessions.Read(database) is not { } asked)
            return;
        // From the log, since the lists may not be rebuilt yet.
        var members = await database.Read(connection => connection.QueryAsync<string>(
            "select stream from events where version = 1 and stream like 'member/%'"), cancellationToken);
        await Parallel.ForEachAsync(members, cancellationToken,
            async (stream, _) => await grains.GetGrain<IAccessGrain>(StreamId.Parse(stream).Key).EndAllBut(null));
        await audit.Note("restore", AuditActions.AllSessionsEnded, "Everyone’s sessions, tokens and emailed links were ended.");
        await RecoveryMark.EndSessions.Clear(database, asked);
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
