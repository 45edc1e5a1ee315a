using System.Diagnostics;
using System.Globalization;
using System.IO.Pipes;
using System.Net;

namespace CalCities.Collab.Bench;

/// <summary>The hub as a process of its own, in a new folder; it tells how much memory it holds.</summary>
internal sealed class MeasuredHost : IAsyncDisposable
{
    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(120);

    private readonly string folder = Directory.CreateTempSubdirectory("collab-bench-").FullName;
    private readonly string pipe;
    private readonly Process process;

    private MeasuredHost(string[] settings)
    {
        Address = new Uri(FormattableString.Invariant($"http://127.0.0.1:{Ports.Reserve()}"));
        pipe = Path.Combine(folder, "memory");
        // The host as the build made it, in the same configuration as this program.
        var program = Path.Combine(Repository.Root, "src", "CalCities.Collab.Web", "bin",
            Path.GetRelativePath(Path.Combine(Repository.Root, "bench", "CalCities.Collab.Bench", "bin"), AppContext.BaseDirectory), "CalCities.Collab.Web.dll");
        var other = Environment.GetEnvironmentVariable("COLLAB_BENCH_PROGRAM");
        string[] command = string.IsNullOrEmpty(other) ? ["dotnet", program] : [other];
        process = Process.Start(new ProcessStartInfo(command[0],
            [.. command[1..], "--urls", Address.ToString(), "--Limits:WritingPerMinute=1000000", "--Limits:OrdinaryPerMinute=1000000",
                $"--Cluster:SiloPort={Ports.Reserve()}", "--Backups:Folder=off", .. settings])
        {
            WorkingDirectory = folder,
            UseShellExecute = false,
            RedirectStandardOutput = true,
            Environment =
            {
                ["ASPNETCORE_ENVIRONMENT"] = "Production",
                ["DOTNET_STARTUP_HOOKS"] = typeof(StartupHook).Assembly.Location,
                [StartupHook.PipeSetting] = pipe,
            },
        })!;
        // Read and let go, so that the report stands alone; errors are shown.
        process.BeginOutputReadLine();
    }

    public Uri Address { get; }

    /// <summary>Processor time spent so far, over all processors.</summary>
    public TimeSpan ProcessorTime
    {
        get
        {
            process.Refresh();
            return process.TotalProcessorTime;
        }
    }

    public long WorkingSet
    {
        get
        {
            process.Refresh();
            return process.WorkingSet64;
        }
    }

    /// <summary>Starts it and waits until it is ready.</summary>
    public static async Task<MeasuredHost> Start(params string[] settings)
    {
        var host = new MeasuredHost(settings);
        try
        {
            using var http = new HttpClient { Timeout = TimeSpan.FromSeconds(5) };
            for (var since = Stopwatch.GetTimestamp(); ; await Task.Delay(100))
            {
                if (host.process.HasExited || Stopwatch.GetElapsedTime(since) > StartLimit)
                    throw new InvalidOperationException("The host did not start.");
                try
                {
                    using var answer = await http.GetAsync(new Uri(host.Address, "/health/ready"));
                    if (answer.StatusCode == HttpStatusCode.OK)
                        return host;
                }
                catch (Exception e) when (e is HttpRequestException or TaskCanceledException)
                {
                    // It does not listen yet.
                }
            }
        }
        catch
        {
            await host.DisposeAsync();
            throw;
        }
    }

    /// <summary>Bytes after a full, compacting collection: what is alive on the managed heap, and the whole working set.</summary>
    public async Task<(long Heap, long WorkingSet)> Memory()
    {
        await using var ask = new NamedPipeClientStream(".", pipe, PipeDirection.In, PipeOptions.Asynchronous);
        await ask.ConnectAsync(10_000);
        using var answer = new StreamReader(ask);
        var heap = long.Parse((await answer.ReadLineAsync())!, CultureInfo.InvariantCulture);
        return (heap, WorkingSet);
    }

    /// <summary>Ends it without warning, as kill -9 does.</summary>
    public void Kill() => process.Kill();

    public async ValueTask DisposeAsync()
    {
        if (!process.HasExited)
            process.Kill();
        await process.WaitForExitAsync();
        process.Dispose();
        Directory.Delete(folder, recursive: true);
    }
}
