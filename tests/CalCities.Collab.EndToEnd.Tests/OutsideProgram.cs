using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;

namespace CalCities.Collab;

/// <summary>Another program, which runs until it is disposed of. What it printed then goes to the test's output.</summary>
internal sealed class OutsideProgram : IAsyncDisposable
{
    private readonly ConcurrentQueue<string?> lines = new();
    private readonly Process process;

    public OutsideProgram(string program, params string[] arguments)
    {
        process = Process.Start(Redirected(program, arguments))!;
        process.OutputDataReceived += (_, line) => lines.Enqueue(line.Data);
        process.ErrorDataReceived += (_, line) => lines.Enqueue(line.Data);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
    }

    public string Output => string.Join('\n', lines);

    /// <summary>Runs a program to its end and returns its standard output. The test fails if the program does.</summary>
    public static async Task<string> Run(string program, string[] arguments, params (string Name, string Value)[] variables)
    {
        var start = Redirected(program, arguments);
        foreach (var (name, value) in variables)
            start.Environment[name] = value;
        using var process = Process.Start(start)!;
        var said = await Task.WhenAll(process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync();
        Assert.True(process.ExitCode == 0, string.Concat(said));
        return said[0];
    }

    public Task Prints(string words) => Polling.Until($"{process.StartInfo.FileName} prints “{words}”", () =>
    {
        Assert.False(process.HasExited, Output);
        return Task.FromResult(Output.Contains(words, StringComparison.Ordinal));
    });

    public async ValueTask DisposeAsync()
    {
        // Buildah ends its container on SIGTERM, but leaves it running when it is killed.
        if (!process.HasExited)
            await Run("kill", ["-TERM", process.Id.ToString(CultureInfo.InvariantCulture)]);
        await process.WaitForExitAsync().WaitAsync(Effort.Patience);
        process.Dispose();
        TestContext.Current.TestOutputHelper?.WriteLine(Output);
    }

    private static ProcessStartInfo Redirected(string program, string[] arguments) => new(program, arguments)
    {
        UseShellExecute = false,
        RedirectStandardOutput = true,
        RedirectStandardError = true,
    };
}
