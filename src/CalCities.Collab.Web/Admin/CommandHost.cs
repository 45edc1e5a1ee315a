using System.Globalization;
using System.Net.NetworkInformation;
using CalCities.Collab.Accounts;
using CalCities.Collab.Demo;
using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Admin;

/// <summary>A host without HTTP for one command of the program. Beside a running host on PostgreSQL it joins as one more.</summary>
internal static class CommandHost
{
    private const int FirstPort = 12_000, Ports = 8_000;

    public static async Task<int> Run(HostApplicationBuilder builder, Func<IServiceProvider, Task<int>> work)
    {
        var port = FreePort(builder.Configuration.GetConnectionString("Hub") ?? "");
        builder.Configuration["Cluster:SiloPort"] = port.ToString(CultureInfo.InvariantCulture);
        builder.AddEventLog();
        builder.AddCluster();
        builder.AddDemonstrationClock();
        builder.AddSessionReset();   // or the next start would end a sign-in link that this command prints
        using var host = builder.Build();
        await host.StartAsync();
        try
        {
            return await work(host.Services);
        }
        finally
        {
            await host.StopAsync();
        }
    }

    /// <summary>
    /// The same port for a database each time, if it is free. When a killed host is followed at its own address, the others know at once
    /// that it is gone. Otherwise that takes two minutes.
    /// </summary>
    private static int FreePort(string database)
    {
        var taken = IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Select(listener => listener.Port).ToHashSet();
        var wished = database.Aggregate(0, (sum, letter) => ((sum * 31) + letter) % Ports);
        return Enumerable.Range(0, Ports).Select(step => FirstPort + ((wished + step) % Ports)).First(port => !taken.Contains(port));
    }
}
