using System.Globalization;
using System.Text.Json;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Admin;

/// <summary>The program's command "import &lt;folder or zip&gt;": a host without HTTP that brings the Legislature's extract in and ends.</summary>
internal static class ImportCommand
{
    /// <summary>More than this nobody reads on a screen; the summary counts them all.</summary>
    private const int MaxRowsShown = 100;

    public static Task<int> Run(HostApplicationBuilder builder, string path) =>
        CommandHost.Run(builder, services => Import(services, path));

    private static async Task<int> Import(IServiceProvider services, string path)
    {
        var bar = new ProgressBar();
        ImportResult result;
        try
        {
            var stopping = services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
            result = await BillImport.Of(services).Run(path, at => bar.Show(at.Doing, at.Done, at.Of), stopping);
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
        if (result.HasLaterDates() && services.GetService<Demo.DemoClock>() is { HasOwnDay: true })
            await Console.Error.WriteLineAsync(Settings.Demonstration.LaterDatesNote);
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
}
