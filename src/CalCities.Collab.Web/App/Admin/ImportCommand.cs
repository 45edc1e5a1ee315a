using System.Globalization;
using System.Net.NetworkInformation;
using System.Text.Json;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Admin;

/// <summary>The program's command "import &lt;folder or zip&gt;": a host without HTTP that brings the Legislature's extract in and ends.</summary>
internal static class ImportCommand
{
    /// <summary>More than this nobody reads on a screen; the summary counts them all.</summary>
    private const int MaxRowsShown = 100;

    public static async Task<int> Run(HostApplicationBuilder builder, string path)
    {
        // Beside a running host on PostgreSQL it joins as one more, on a port of its own.
        builder.Configuration["Cluster:SiloPort"] = FreePort(builder.Configuration.GetConnectionString("Hub") ?? "").ToString(CultureInfo.InvariantCulture);
        builder.AddEventLog();
        builder.AddCluster();
        using var host = builder.Build();
        await host.StartAsync();
        try
        {
            return await Import(host.Services, path);
        }
        finally
        {
            await host.StopAsync();
        }
    }

    /// <summary>The same for a database each time, if it is free: where one that was killed is followed at its own address, the others know at once that it is gone, elsewhere after two minutes.</summary>
    private static int FreePort(string database)
    {
        const int first = 12_000, ports = 8_000;
        var taken = IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners().Select(listener => listener.Port).ToHashSet();
        var wished = database.Aggregate(0, (sum, letter) => ((sum * 31) + letter) % ports);
        return Enumerable.Range(0, ports).Select(step => first + ((wished + step) % ports)).First(port => !taken.Contains(port));
    }

    private static async Task<int> Import(IServiceProvider services, string path)
    {
        var bar = new ProgressBar();
        ImportResult result;
        try
        {
            result = await BillImport.Of(services).Run(path, bar.Show, services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping);
        }
        catch (OperationCanceledException)
        {
            bar.End();
            await Console.Error.WriteLineAsync("Stopped. Progress is saved; import again to continue.");
            return 1;
        }
        catch (TimeoutException late)
        {
            bar.End();
            await Console.Error.WriteLineAsync(late.Message);
            return 1;
        }

        bar.End();
        if (result.NotAnExtract is { } reason)
        {
            await Console.Error.WriteLineAsync($"Nothing was imported. {reason}");
            return 1;
        }

        foreach (var row in result.Rows.Take(MaxRowsShown))
            await Console.Error.WriteLineAsync($"Not taken: {row}.");
        if (result.Refused > Math.Min(result.Rows.Length, MaxRowsShown))
            await Console.Error.WriteLineAsync(string.Create(CultureInfo.InvariantCulture, $"… and {result.Refused - Math.Min(result.Rows.Length, MaxRowsShown)} more."));
        // Advice is for a person at a terminal. Scripts parse the output, and take anything on standard error for a fault.
        if (!Console.IsErrorRedirected)
        {
            if (result.IsOlder)
                await Console.Error.WriteLineAsync(ImportResult.OlderNote);
            if (result.AnalysesWithoutFiles > 0)
                await Console.Error.WriteLineAsync($"Analyses without their files: {result.AnalysesWithoutFiles}.");
            foreach (var advice in await services.GetRequiredService<BillQueries>().UnconfirmedSessions())
                await Console.Error.WriteLineAsync(advice);
        }

        await Console.Out.WriteLineAsync(JsonSerializer.Serialize(new
        {
            bills = result.Bills,
            @new = result.New,
            changed = result.Changed,
            unchanged = result.Unchanged,
            events = result.Events,
            refused = result.Refused,
            seconds = result.Seconds,
        }));
        return 0;
    }

    /// <summary>One line that is drawn over itself, on a terminal only.</summary>
    private sealed class ProgressBar
    {
        private const int Width = 30;

        private readonly bool isTerminal = !Console.IsErrorRedirected;
        private readonly Lock guard = new();
        private string drawn = "";

        public void Show(ImportProgress progress)
        {
            if (!isTerminal)
                return;
            var done = progress.Of == 0 ? Width : progress.Done * Width / progress.Of;
            var line = string.Create(CultureInfo.InvariantCulture, $"{progress.Doing,-13} [{new string('#', done)}{new string('.', Width - done)}] {100L * progress.Done / Math.Max(progress.Of, 1),3} %");
            lock (guard)
            {
                if (line == drawn)
                    return;
                drawn = line;
                Console.Error.Write($"\r{line}");
            }
        }

        public void End()
        {
            if (drawn.Length > 0)
                Console.Error.WriteLine();
        }
    }
}
