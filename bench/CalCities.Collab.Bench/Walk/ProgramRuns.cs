using System.Diagnostics;
using CalCities.Collab.Testing;

namespace CalCities.Collab.Bench;

/// <summary>Each command of the program, once, as a process of its own. Its memory is the peak working set.</summary>
internal static class ProgramRuns
{
    /// <summary>About a day's changes.</summary>
    private const int ImportedBills = 100;

    /// <summary>Takes the files that the commands read from a running hub.</summary>
    public static async Task<List<Step>> Prepare(WalkedHub hub)
    {
        var extract = Path.Combine(hub.Folder, "extract.zip");
        Extracts.Make(extract, ImportedBills, changedEvery: 0);
        var (receipt, key) = (await Download("/ledger/entries/1/receipt.tlog-proof"), await Download("/ledger/key"));
        var ballots = Path.Combine(hub.Folder, "ballots.blt");
        await File.WriteAllTextAsync(ballots, "3 1\n200 1 2 0\n176 2 3 0\n100 3 2 0\n0\n\"Davis\"\n\"Lodi\"\n\"Napa\"\n\"President\"\n");
        const string Restored = "--ConnectionStrings:Hub=Data Source=restored.db";
        return
        [
            Run("settings"), Run("check"), Run("verify"), Run("verify-proof", receipt, "--key", key), Run("count", ballots),
            Run("backup", "hub.backup"), Run("restore", "hub.backup", Restored), Run("finish-restore"),
            Run("admin", "clerk@example.org"), Run("import", extract), new("`collab serve`, until it is ready", Serve),
        ];

        async Task<string> Download(string address)
        {
            var file = Path.Combine(hub.Folder, Path.GetFileName(address));
            await File.WriteAllBytesAsync(file, await hub.Browser(AgedLeague.Staff).GetByteArrayAsync(new Uri(hub.Host.Address, address)));
            return file;
        }
    }

    private static Step Run(params string[] words) => new($"`collab {words[0]}`", async hub =>
    {
        var (report, since) = (Path.Combine(hub.Folder, "usage"), Stopwatch.GetTimestamp());
        string[] settings = [.. SizedLeague.Settings(hub.Database), $"--Cluster:SiloPort={Ports.Reserve()}", "--Backups:Folder=off"];
        var (own, command) = (words.ToLookup(word => word.Contains('=', StringComparison.Ordinal)), MeasuredHost.Command);
        using var process = Process.Start(new ProcessStartInfo(command[0], [.. command[1..], .. own[false], .. settings, .. own[true]])
        {
            WorkingDirectory = hub.Folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            Environment = { ["DOTNET_STARTUP_HOOKS"] = typeof(StartupHook).Assembly.Location, [UsageReport.FileSetting] = report },
        })!;
        var printed = await process.StandardOutput.ReadToEndAsync();
        await process.WaitForExitAsync();
        var bytes = words[0] == "backup" ? new FileInfo(Path.Combine(hub.Folder, words[1])).Length : printed.Length;
        return new(Usage.Parse(await File.ReadAllTextAsync(report)), bytes, Stopwatch.GetElapsedTime(since),
            process.ExitCode == 0 ? "" : FormattableString.Invariant($"exit code {process.ExitCode}"));
    });

    private static async Task<Cost> Serve(WalkedHub hub)
    {
        var since = Stopwatch.GetTimestamp();
        await using var host = await SizedLeague.StartHost(hub.Database);
        return new(new(host.ProcessorTime, host.WorkingSet), 0, Stopwatch.GetElapsedTime(since), "");
    }
}
