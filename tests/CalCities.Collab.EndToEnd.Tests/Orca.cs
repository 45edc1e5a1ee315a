using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.RegularExpressions;
using System.Threading.Channels;

namespace CalCities.Collab;

/// <summary>The screen reader Orca, on a virtual display and a D-Bus session of its own. A user can run only one at a time.</summary>
internal sealed partial class Orca : IAsyncDisposable
{
    /// <summary>Orca runs this at its start. It prints its id, its desktop's addresses and its speech, without sound or braille.</summary>
    private const string Customizations = """
        import logging, os, sys
        from orca import settings
        settings.speechServerFactory = None
        settings.enableBraille = settings.enableSound = settings.enableKeyEcho = settings.sayAllOnLoad = False
        logging.getLogger("speech").addHandler(logging.StreamHandler(sys.stdout))
        print(f"PID={os.getpid()}")
        for name in ("DISPLAY", "XAUTHORITY", "DBUS_SESSION_BUS_ADDRESS"):
            print(f"DESKTOP={name}={os.environ[name]}", flush=True)
        """;

    private readonly string keyboard = Needs.Program("xdotool (xdotool)", "xdotool");
    private readonly Channel<string> speech = Channel.CreateUnbounded<string>();
    private readonly ConcurrentDictionary<string, string> desktop = new(StringComparer.Ordinal);
    private readonly ITestOutputHelper? output = TestContext.Current.TestOutputHelper;
    private readonly DirectoryInfo home;
    private readonly Process process;
    private string? pid;

    public Orca()
    {
        var start = new ProcessStartInfo(
            Needs.Program("a virtual display (xvfb, xauth, dbus-x11)", "xvfb-run"),
            ["-a", "-s", "-screen 0 1500x1100x24", "dbus-run-session", Needs.Program("Orca (orca, at-spi2-core)", "orca")]);
        home = Directory.CreateTempSubdirectory("orca");
        File.WriteAllText(Path.Combine(home.CreateSubdirectory("orca").FullName, "orca-customizations.py"), Customizations);
        desktop["HOME"] = desktop["XDG_DATA_HOME"] = desktop["XDG_RUNTIME_DIR"] = desktop["TMPDIR"] = home.FullName;
        (desktop["LANG"], desktop["GSETTINGS_BACKEND"], desktop["ACCESSIBILITY_ENABLED"]) = ("C.UTF-8", "memory", "1");
        desktop["PATH"] = Environment.GetEnvironmentVariable("PATH")!;
        (start.RedirectStandardOutput, start.RedirectStandardError) = (true, true);
        process = OnDesktop(start);
        process.OutputDataReceived += (_, line) => Read(line.Data);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
    }

    /// <summary>The environment of a program that Orca is to read. It is complete once Orca has spoken.</summary>
    public IReadOnlyDictionary<string, string> Desktop => desktop;

    [GeneratedRegex("^SPEECH OUTPUT: '(?<words>.*)'( voice=\\w+)?$", RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture)]
    private static partial Regex Utterance { get; }

    /// <summary>All that Orca has said since the last call, up to the first utterance with these words.</summary>
    public async Task<List<string>> Until(string words)
    {
        using var patience = new CancellationTokenSource(Effort.Patience);
        output?.WriteLine($"Waiting for “{words}”");
        List<string> said = [];
        while (said.Count == 0 || !said[^1].Contains(words, StringComparison.Ordinal))
        {
            said.Add(await speech.Reader.ReadAsync(patience.Token));
            output?.WriteLine($"  {said[^1]}");
        }

        return said;
    }

    /// <summary>Presses a key by its X11 name, such as "shift+Tab". Orca gets it before the page does.</summary>
    public Task Press(string key) => Send("key", key);

    public Task Type(string text) => Send("type", text);

    /// <summary>There is no window manager to give the browser the keyboard.</summary>
    public Task FocusBrowser() => Send("search", "--sync", "--onlyvisible", "--class", "chromium", "windowfocus");

    public async ValueTask DisposeAsync()
    {
        process.Kill(entireProcessTree: true);
        await process.WaitForExitAsync();
        process.Dispose();
        // Orca stays in the process list until init collects it, and the next Orca won't start while it is there.
        await Polling.Until("Orca is gone", () => Task.FromResult(pid is null || !Directory.Exists($"/proc/{pid}")));
        home.Delete(recursive: true);
    }

    private void Read(string? line)
    {
        if (line is null)
            speech.Writer.TryComplete(new InvalidOperationException("Orca has ended. It doesn't start beside another Orca."));
        else if (line.Split('=') is ["PID", var id])
            pid = id;
        else if (line.Split('=', 3) is ["DESKTOP", var name, var value])
            desktop[name] = value;
        else if (Utterance.Match(line).Groups["words"].Value.Trim() is { Length: > 0 } words)
            speech.Writer.TryWrite(words);
    }

    private async Task Send(params string[] arguments)
    {
        using var patience = new CancellationTokenSource(Effort.Patience);
        using var sending = OnDesktop(new(keyboard, arguments));
        await sending.WaitForExitAsync(patience.Token);
        Assert.Equal(0, sending.ExitCode);
    }

    /// <summary>Nothing of the user's own desktop is passed on.</summary>
    private Process OnDesktop(ProcessStartInfo start)
    {
        start.Environment.Clear();
        foreach (var (name, value) in desktop)
            start.Environment[name] = value;
        return Process.Start(start)!;
    }
}
