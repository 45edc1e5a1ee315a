using System.Diagnostics;
using System.Globalization;
using System.IO.Pipes;
using System.Net;

namespace CalCities.Collab.Bench;

/// <summary>The hub as a process of its own, in a new folder; it tells how much memory it holds.</summary>
internal sealed class MeasuredHost : IAsyncDisposable
{
    private static readonly TimeSpan StartLimit = TimeSpan.FromMinutes(10);

    private readonly string folder = Directory.CreateTempSubdirectory("collab-bench-").FullName;
    private readonly string pipe;
    private readonly Process process;
    private StreamReader? usage;

    private MeasuredHost(string[] settings)
    {
        Address = new Uri(FormattableString.Invariant($"http://127.0.0.1:{Ports.Reserve()}"));
        pipe = Path.Combine(folder, "memory");
        process = Process.Start(new ProcessStartInfo(Command[0],
            [.. Command[1..], "--urls", Address.ToString(), "--Limits:WritingPerMinute=1000000", "--Limits:OrdinaryPerMinute=1000000",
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

    /// <summary>What starts the program: another build if one is named, or else the one in this program's configuration.</summary>
    public static string[] Command { get; } = Environment.GetEnvironmentVariable("COLLAB_BENCH_PROGRAM") is { Length: > 0 } other
        ? [other]
        : ["dotnet", Path.Combine(Repository.Root, "src", "CalCities.Collab.Web", "bin", Configuration, "CalCities.Collab.Web.dll")];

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

    private static string Configuration =>
        Path.GetRelativePath(Path.Combine(Repository.Root, "bench", "CalCities.Collab.Bench", "bin"), AppContext.BaseDirectory);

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

    /// <summary>Its processor time and the bytes that it has allocated, so far.</summary>
    public async Task<Usage> Spent()
    {
        if (usage is null)
        {
            var line = new NamedPipeClientStream(".", UsageReport.PipeBeside(pipe), PipeDirection.InOut, PipeOptions.Asynchronous);
            await line.ConnectAsync(10_000);
            usage = new StreamReader(line);
        }

        await usage.BaseStream.WriteAsync(new byte[1]);
        return Usage.Parse((await usage.ReadLineAsync())!);
    }

    /// <summary>Waits until it has used less than a twentieth of a processor for this long, and returns what it has spent.</summary>
    public async Task<Usage> Idle(TimeSpan quiet)
    {
        while (true)
        {
            var before = await Spent();
            await Task.Delay(quiet);
            var after = await Spent();
            if ((after - before).Processor < quiet / 20)
                return after;
        }
    }

    public async ValueTask DisposeAsync()
    {
        usage?.Dispose();
        if (!process.HasExited)
            process.Kill();
        await process.WaitForExitAsync();
        process.Dispose();
        Directory.Delete(folder, recursive: true);
    }
}
