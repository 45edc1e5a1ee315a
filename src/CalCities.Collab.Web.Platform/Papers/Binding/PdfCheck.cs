using System.Diagnostics;
using System.Text.Json;
using CalCities.Collab.Contributions;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Papers.Binding;

/// <summary>
/// Binds or reads uploads, one after another, in a process of its own. A PDF whose objects refer to each other in a circle overflows the
/// parser's stack, which nothing can catch and which would end the host.
/// </summary>
public sealed class PdfCheck : IDisposable
{
    /// <summary>Makes the program check the PDFs on its standard input instead of starting a hub.</summary>
    public const string Argument = "--check-pdf";

    private const string Started = "started";

    /// <summary>Less than any thread of a host has, so that a file which passes here is safe there.</summary>
    private const int StackBytes = 512 * 1024;

    /// <summary>One gigabyte, in hexadecimal.</summary>
    private const string MaxHeap = "40000000";

    private static readonly TimeSpan MaxTime = TimeSpan.FromMinutes(2);

    /// <summary>One check at a time leaves a processor for meetings.</summary>
    private static readonly SemaphoreSlim Turn = new(1, 1);

    private Process? process;

    private enum Question
    {
        MayBeBound,
        Words,
        Covers,
        HiddenParts,
    }

    /// <summary>The checking process: it says that it has started, and then answers each file with a line of JSON.</summary>
    public static int Answer()
    {
        Console.WriteLine(Started);
        using var input = Console.OpenStandardInput();
        var length = new byte[sizeof(int)];
        while (input.ReadAtLeast(length, length.Length, throwOnEndOfStream: false) == length.Length)
        {
            var content = new byte[BitConverter.ToInt32(length)];
            input.ReadExactly(content);
            Func<byte[], object?> answer = (Question)input.ReadByte() switch
            {
                Question.Words => PdfWords.Of,
                Question.Covers => PdfBinder.CoversIn,
                Question.HiddenParts => pdf => PdfSearch.In(pdf),
                _ => PdfBinder.Validate,
            };
            var checking = new Thread(() => Console.WriteLine(JsonSerializer.Serialize(answer(content))), StackBytes);
            checking.Start();
            checking.Join();
        }

        return 0;
    }

    /// <summary>Why this file may not be bound; null if it may.</summary>
    /// <exception cref="InvalidOperationException">The program could not be started again.</exception>
    public Task<Refusal?> Validate(byte[] content, CancellationToken cancel) =>
        InTurn<Refusal?>(Question.MayBeBound, content, refusal => refusal, cancel);

    /// <summary>Names the first failed redaction of a file that need not be bound; null if it has none, or can't be read.</summary>
    public Task<Refusal?> CoversIn(byte[] content, CancellationToken cancel) =>
        InTurn<Refusal?>(Question.Covers, content, _ => null, cancel);

    public Task<HiddenParts> HiddenPartsOf(byte[] content, CancellationToken cancel) =>
        InTurn(Question.HiddenParts, content, _ => HiddenParts.PdfUnchecked, cancel);

    /// <summary>The file's text, if it may be bound.</summary>
    public Task<PdfWords> Words(byte[] content, CancellationToken cancel) =>
        InTurn(Question.Words, content, refusal => new PdfWords([], refusal), cancel);

    public void Dispose() => EndProcess();

    private async Task<T> InTurn<T>(Question question, byte[] content, Func<Refusal, T> refused, CancellationToken cancel)
    {
        await Turn.WaitAsync(cancel);
        string? answer = null;
        try
        {
            // A process that started and ends without an answer has met a damaged file.
            answer = await Ask(question, content).WaitAsync(MaxTime, cancel);
            return answer is null ? refused(FileFormatRefusals.Damaged) : JsonSerializer.Deserialize<T>(answer)!;
        }
        catch (TimeoutException)
        {
            return refused(PdfRefusals.TooDetailed);
        }
        finally
        {
            Turn.Release();
            if (answer is null)
                EndProcess();
        }
    }

    private void EndProcess()
    {
        process?.Kill();
        process?.Dispose();
        process = null;
    }

    private async Task<string?> Ask(Question question, byte[] content)
    {
        var isNew = process is null;
        process ??= Process.Start(ThisProgram())!;
        var (input, output) = (process.StandardInput.BaseStream, process.StandardOutput);
        if (isNew)
        {
            var complaints = process.StandardError.ReadToEndAsync(CancellationToken.None);
            if (await output.ReadLineAsync(CancellationToken.None) != Started)
                throw new InvalidOperationException($"The process that checks PDF files did not start. {await complaints}");
        }

        await input.WriteAsync(BitConverter.GetBytes(content.Length), CancellationToken.None);
        await input.WriteAsync(content, CancellationToken.None);
        await input.WriteAsync(new[] { (byte)question }, CancellationToken.None);
        await input.FlushAsync(CancellationToken.None);
        return await output.ReadLineAsync(CancellationToken.None);
    }

    /// <summary>By dotnet if this process was started so, and otherwise by the program's own executable.</summary>
    private static ProcessStartInfo ThisProgram()
    {
        var assembly = PageLibraries.Program;
        var running = Environment.ProcessPath!;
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
