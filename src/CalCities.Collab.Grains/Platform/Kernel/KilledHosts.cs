using System.Net;
using System.Net.Sockets;
using CalCities.Collab.Kernel.Log;
using Microsoft.Extensions.Logging;

namespace CalCities.Collab.Kernel;

/// <summary>
/// Drops a host from the cluster as soon as its process has ended. Orleans needs three missed probes, which a busy host sends up to four
/// seconds apart. A process has ended if its <see cref="SiloSeat"/> is free and its port refuses connections. A busy or frozen host's
/// port still accepts them, so that host is left to the probes, like one whose machine is gone.
/// </summary>
internal sealed class KilledHosts(
    IClusterMembershipService cluster, ILocalSiloDetails self, IHubDatabase database, TimeProvider clock, ILogger<KilledHosts> logger)
    : PeriodicJob(Every, clock, logger)
{
    private static readonly TimeSpan Every = TimeSpan.FromMilliseconds(500), ConnectWithin = TimeSpan.FromSeconds(1);

    private readonly ILogger log = logger;

    internal async Task Drop(CancellationToken cancel)
    {
        SiloAddress[] others =
        [
            .. from member in cluster.CurrentSnapshot.Members.Values
               where member.Status == SiloStatus.Active && !member.SiloAddress.Equals(self.SiloAddress)
               select member.SiloAddress,
        ];
        if (others.Length == 0)
            return;
        var free = await database.Read(connection => SiloSeat.FreeAmong(connection, others.Select(other => other.Endpoint)), cancel);
        foreach (var other in others.Where(other => free.Contains(other.Endpoint)))
        {
            if (await Refuses(other.Endpoint, cancel) && await cluster.TryKill(other))
                log.LogWarning("The host at {Address} has ended, and is dropped from the cluster.", other.Endpoint);
        }
    }

    protected override Task RunOnce(CancellationToken cancel) => Drop(cancel);

    private static async Task<bool> Refuses(IPEndPoint address, CancellationToken cancel)
    {
        using var caller = new TcpClient(address.AddressFamily);
        using var patience = CancellationTokenSource.CreateLinkedTokenSource(cancel);
        patience.CancelAfter(ConnectWithin);
        try
        {
            await caller.ConnectAsync(address, patience.Token);
            return false;
        }
        catch (Exception failure) when (failure is SocketException or OperationCanceledException)
        {
            return failure is SocketException { SocketErrorCode: SocketError.ConnectionRefused };
        }
    }
}
