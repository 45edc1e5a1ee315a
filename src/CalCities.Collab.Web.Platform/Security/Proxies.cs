using System.Net;
using CalCities.Collab.Settings;
using Microsoft.AspNetCore.HttpOverrides;
using IPNetwork = System.Net.IPNetwork;

namespace CalCities.Collab.Security;

/// <summary>Whose X-Forwarded-For, -Proto and -Host are believed: this computer's, and those that Proxy:Networks names.</summary>
internal static class Proxies
{
    public static void AddProxies(this WebApplicationBuilder builder)
    {
        IPNetwork[] trusted = [Alone(IPAddress.Loopback), Alone(IPAddress.IPv6Loopback), .. Named(builder.Configuration)];
        builder.Services.Configure<ForwardedHeadersOptions>(forwarded =>
        {
            forwarded.ForwardedHeaders =
                ForwardedHeaders.XForwardedFor | ForwardedHeaders.XForwardedProto | ForwardedHeaders.XForwardedHost;
            // A proxy passes on what it doesn't set itself, and a sign-in link must never be written for a stranger's name.
            forwarded.AllowedHosts = Addresses.Names(builder.Configuration);
            forwarded.KnownProxies.Clear();
            forwarded.KnownIPNetworks.Clear();
            foreach (var network in trusted)
                forwarded.KnownIPNetworks.Add(network);
        });
    }

    /// <summary>The proxies that the settings name.</summary>
    public static IPNetwork[] Named(IConfiguration settings) => [.. Form.Parts(settings["Proxy:Networks"]).Select(Read)];

    /// <summary>
    /// A request under the hub's public name came by its public address, with that scheme and port: so forms work behind a proxy that
    /// tells neither, or is not believed.
    /// </summary>
    public static void UsePublicAddress(this WebApplication app)
    {
        if (Addresses.Public(app.Configuration) is not { } address)
            return;
        var host = address.IsDefaultPort ? new HostString(address.Host) : new HostString(address.Host, address.Port);
        app.Use((http, next) =>
        {
            if (address.Host.Equals(http.Request.Host.Host, StringComparison.OrdinalIgnoreCase))
                (http.Request.Scheme, http.Request.Host) = (address.Scheme, host);
            return next(http);
        });
    }

    private static IPNetwork Read(string written) =>
        IPNetwork.TryParse(written, out var network) ? network : Alone(IPAddress.Parse(written));

    private static IPNetwork Alone(IPAddress address) => new(address, 8 * address.GetAddressBytes().Length);
}
