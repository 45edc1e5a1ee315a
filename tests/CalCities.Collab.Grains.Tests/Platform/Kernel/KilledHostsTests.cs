using System.Net;
using System.Net.Sockets;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Orleans.Configuration;

namespace CalCities.Collab.Kernel;

public sealed class KilledHostsTests(PostgresFixture database) : IClassFixture<PostgresFixture>
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_host_whose_process_has_ended_is_dropped_without_probes_and_one_that_is_only_silent_is_not()
    {
        await using var hub = await GrainHost.Start(database.ConnectionString, host =>
            host.Services.PostConfigure<ClusterMembershipOptions>(probes => probes.NumMissedProbesLimit = 10_000));
        var cluster = hub.Services.GetRequiredService<IClusterMembershipService>();
        using TcpListener frozenPort = new(IPAddress.Loopback, 0), lastPort = new(IPAddress.Loopback, 0);
        frozenPort.Start();
        lastPort.Start();
        var frozen = await AddMember(hub, (IPEndPoint)frozenPort.LocalEndpoint);
        var last = await AddMember(hub, (IPEndPoint)lastPort.LocalEndpoint);
        var killed = await AddMember(hub, new(IPAddress.Loopback, Ports.Reserve()));

        await hub.Services.GetServices<IHostedService>().OfType<KilledHosts>().Single().Drop(Cancel);

        // Orleans drops hosts in the order in which it was asked to.
        await cluster.TryKill(last);
        var members = await cluster.MembershipUpdates.FirstAsync(now => now.GetSiloStatus(last) == SiloStatus.Dead, Cancel);
        frozenPort.Stop();
        Assert.Equal((SiloStatus.Dead, SiloStatus.Active), (members.GetSiloStatus(killed), members.GetSiloStatus(frozen)));
    }

    /// <summary>The row that a host leaves in the cluster's table.</summary>
    private static async Task<SiloAddress> AddMember(GrainHost hub, IPEndPoint address)
    {
        var (table, now) = (hub.Services.GetRequiredService<IMembershipTable>(), TestClock.Now.UtcDateTime);
        var member = new MembershipEntry
        {
            SiloAddress = SiloAddress.New(address, hub.Services.GetRequiredService<ILocalSiloDetails>().SiloAddress.Generation),
            Status = SiloStatus.Active,
            HostName = "other",
            SiloName = "other",
            StartTime = now,
            IAmAliveTime = now,
        };
        var version = (await table.ReadAllAsync(Cancel)).Version.Next();
        Assert.True(await table.InsertRowAsync(member, version, Cancel));
        await hub.Services.GetRequiredService<IClusterMembershipService>().Refresh(new(version.Version), Cancel);
        return member.SiloAddress;
    }
}
