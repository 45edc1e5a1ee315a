using System.Globalization;
using System.IO.Pipes;

namespace CalCities.Collab.Bench;

/// <summary>Runs inside a measured program, and tells its processor time in ticks and the bytes that it has allocated.</summary>
internal static class UsageReport
{
    /// <summary>The environment variable that names a file for a last report, which has the peak working set instead.</summary>
    public const string FileSetting = "COLLAB_BENCH_USAGE_FILE";

    public static string PipeBeside(string memoryPipe) => memoryPipe + "-usage";

    /// <summary>Answers each byte that it is sent.</summary>
    public static void Answer(string memoryPipe)
    {
        using var pipe = new NamedPipeServerStream(PipeBeside(memoryPipe), PipeDirection.InOut);
        pipe.WaitForConnection();
        using var answer = new StreamWriter(pipe) { AutoFlush = true };
        while (pipe.ReadByte() >= 0)
            answer.WriteLine(Line(GC.GetTotalAllocatedBytes(precise: false)));
    }

    public static void WriteAtExit(string file) => AppDomain.CurrentDomain.ProcessExit += (_, _) =>
    {
        using var self = System.Diagnostics.Process.GetCurrentProcess();
        File.WriteAllText(file, Line(self.PeakWorkingSet64));
    };

    private static string Line(long bytes) =>
        string.Create(CultureInfo.InvariantCulture, $"{Environment.CpuUsage.TotalTime.Ticks} {bytes}");
}
