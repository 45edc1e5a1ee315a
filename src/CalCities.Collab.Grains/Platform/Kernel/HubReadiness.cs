using CalCities.Collab.Kernel.Log;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace CalCities.Collab.Kernel;

/// <summary>
/// Ready: the log answers within two seconds, and the table of hosts has this one as active. No other host is asked: one that is frozen
/// must not take the rest out of the proxy.
/// </summary>
internal sealed class HubReadiness(IEventStore store, Outage outage, IClusterMembershipService hosts, ILocalSiloDetails self) : IHealthCheck
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);

    public async Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        if (outage.IsOn)
            return HealthCheckResult.Unhealthy("PostgreSQL is away.");
        try
        {
            // Read anew: a host that wakes doesn't know yet that it was voted out.
            await Task.WhenAll(store.Head(cancellationToken), hosts.Refresh(default, cancellationToken).AsTask())
                .WaitAsync(Patience, cancellationToken);
            return hosts.CurrentSnapshot.GetSiloStatus(self.SiloAddress) is SiloStatus.Active
                ? HealthCheckResult.Healthy()
                : HealthCheckResult.Unhealthy("This host is not part of the cluster now.");
        }
        catch (Exception failure) when (!cancellationToken.IsCancellationRequested) // Whatever it is, a proxy should ask another host.
        {
            return HealthCheckResult.Unhealthy("The log or the table of hosts doesn't answer.", failure);
        }
    }
}
