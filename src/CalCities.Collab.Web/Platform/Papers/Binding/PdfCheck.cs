using System.Diagnostics;
using CalCities.Collab.Kernel;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Papers;

/// <summary>
/// Tries to bind an upload in a process of its own. A PDF whose objects refer to each other in a circle overflows the parser's stack,
/// which nothing can catch and which would end the host.
/// </summary>
internal static class PdfCheck
{
    /// <summary>Makes the program check the PDF on its standard input instead of starting a hub.</summary>
    public const string Argument = "--check-pdf";

    private const string Started = "started", Accepted = "accepted";

    /// <summary>Less than any thread of a host has, so that a file which passes here is safe there.</summary>
    private const int StackBytes = 512 * 1024;

    /// <summary>One gigabyte, in hexadecimal.</summary>
    private const string MaxHeap = "40000000";

    private static readonly TimeSpan MaxTime = TimeSpan.FromMinutes(2);

    /// <summary>One check at a time leaves a processor for meetings.</summary>
    private static readonly SemaphoreSlim Turn = new(1, 1);

    private static readonly Refusal[] Reasons = [PdfRefusals.Encrypted, PdfRefusals.TooManyPages, PdfRefusals.TooDetailed];

    /// <summary>Why this file could not be bound; null if it can.</summary>
    /// <exception cref="InvalidOperationException">The program could not be started again.</exception>
    public static async Task<Refusal?> Against(byte[] content, CancellationToken cancel)
    {
        await Turn.WaitAsync(cancel);
        try
        {
            using var process = Process.Start(ThisProgram())!;
            try
            {
                return await Ask(process, content).WaitAsync(MaxTime, cancel);
            }
            catch (TimeoutException)
            {
                return PdfRefusals.TooDetailed;
            }
            finally
            {
                process.Kill();
            }
        }
        finally
        {
            Turn.Release();
        }
    }

    /// <summary>The checking process: it says that it has started, and then its answer.</summary>
    public static int Answer()
    {
        Console.WriteLine(Started);
        using var input = Console.OpenStandardInput();
        using var content = new MemoryStream();
        input.CopyTo(content);
        var checking = new Thread(() => Console.WriteLine(PdfBinder.Against(content.ToArray())?.Code ?? Accepted), StackBytes);
        checking.Start();
        checking.Join();
        return 0;
    }

    /// <summary>A process that started and ends without an answer has met a damaged file.</summary>
    private static async Task<Refusal?> Ask(Process process, byte[] content)
    {
        var complaints = process.StandardError.ReadToEndAsync(CancellationToken.None);
        if (await process.StandardOutput.ReadLineAsync(CancellationToken.None) != Started)
            throw new InvalidOperationException($"The process that checks PDF files did not start. {await complaints}");
        await process.StandardInput.BaseStream.WriteAsync(content, CancellationToken.None);
        process.StandardInput.Close();
        var answer = await process.StandardOutput.ReadLineAsync(CancellationToken.None);
        return answer == Accepted ? null : Array.Find(Reasons, reason => reason.Code == answer) ?? FileFormatRefusals.Damaged;
    }

    /// <summary>By dotnet if this process was started so, and otherwise by the program's own executable.</summary>
    private static ProcessStartInfo ThisProgram()
    {
        var (assembly, running) = (typeof(PdfCheck).Assembly, Environment.ProcessPath!);
        var beside = Path.Combine(AppContext.BaseDirectory, assembly.GetName().Name!);
        var start = Path.GetFileNameWithoutExtension(running) == "dotnet"
            ? new ProcessStartInfo(running, [$"{beside}.dll", Argument])
            : new ProcessStartInfo(System.Reflection.Assembly.GetEntryAssembly() == assembly ? running : beside, [Argument]);
        (start.RedirectStandardInput, start.RedirectStandardOutput, start.RedirectStandardError) = (true, true, true);
        start.Environment["DOTNET_GCHeapHardLimit"] = MaxHeap;
        start.Environment["DOTNET_gcServer"] = "0";
        start.Environment["DOTNET_EnableDiagnostics"] = "0";
        return start;
    }
}
