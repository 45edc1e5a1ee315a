using System.Diagnostics;

namespace CalCities.Collab;

/// <summary>A Debian machine with the hub installed (tests/scripts/machine.sh). Disposing of it is like losing it in a fire.</summary>
internal sealed class ThrowawayMachine(Process holder, string id) : IAsyncDisposable
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <param name="mounted">The folder that it sees at /mnt/copies.</param>
    public static async Task<ThrowawayMachine> Start(string mounted)
    {
        Assert.SkipUnless(Directory.Exists("/usr/lib/postgresql/15"), "This needs Debian 12 with PostgreSQL 15 (postgresql).");
        using var trial = Process.Start(Needs.Program("unshare (util-linux)", "unshare"), ["--mount", "--pid", "--fork", "true"]);
        await trial.WaitForExitAsync(Cancel);
        Assert.SkipUnless(trial.ExitCode == 0, "This needs root, on a machine that allows namespaces.");

        var script = Path.Combine(Repository.Root, "tests", "scripts", "machine.sh");
        var holder = Launch("bash", script, Path.GetDirectoryName(HostProcess.WebDll)!, mounted);
        return await holder.StandardOutput.ReadLineAsync(Cancel) is { } id
            ? new(holder, id)
            : throw new InvalidOperationException(await holder.StandardError.ReadToEndAsync(Cancel));
    }

    /// <summary>Runs commands as root, each of which must succeed, and returns what they printed.</summary>
    public async Task<string> Run(string commands, string typed = "")
    {
        using var shell = Launch("nsenter", "-t", id, "-m", "-p", "-i", "-r", "-w", "bash", "-ec", $"exec 2>&1\n{commands}");
        await shell.StandardInput.WriteAsync(typed.AsMemory(), Cancel);
        shell.StandardInput.Close();
        var output = await shell.StandardOutput.ReadToEndAsync(Cancel).WaitAsync(5 * Effort.Patience, Cancel);
        await shell.WaitForExitAsync(Cancel);
        TestContext.Current.TestOutputHelper?.WriteLine($"# {commands}\n{output}");
        Assert.True(shell.ExitCode == 0, $"{commands}\n{output}");
        return output;
    }

    public async ValueTask DisposeAsync()
    {
        await Run("tail -20 /var/log/collab.log || true");
        holder.StandardInput.Close();
        await holder.WaitForExitAsync(CancellationToken.None);
        holder.Dispose();
    }

    private static Process Launch(string program, params string[] arguments)
    {
        var start = new ProcessStartInfo(program, arguments)
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["TMPDIR"] = "/tmp", ["SSH_ASKPASS"] = "/usr/bin/answer-ssh", ["SSH_ASKPASS_REQUIRE"] = "force" },
        };
        foreach (var (name, value) in TestClock.Variables)
            start.Environment[name] = value;
        return Process.Start(start)!;
    }
}
