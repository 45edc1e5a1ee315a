using System.Diagnostics;

namespace CalCities.Collab;

/// <summary>A real proxy with the project's example for it. Only names, ports and paths are changed: it stays on loopback.</summary>
internal sealed class ProxyProcess : IAsyncDisposable
{
    private readonly Process process;
    private readonly Task<string> errors;
    private readonly string folder;

    /// <param name="folder">Holds hub.pem, hub.key and hub-with-key.pem.</param>
    public ProxyProcess(string program, string folder, int port, Uri hub)
    {
        this.folder = folder;
        var file = Path.Combine(folder, $"{program}.conf");
        var (example, arguments) = program switch
        {
            "nginx" => (Nginx(port), new[] { "-c", file, "-e", "stderr" }),
            "caddy" => (Caddy(port), ["run", "--adapter", "caddyfile", "--config", file]),
            _ => (HaProxy(port), ["-db", "-f", file]),
        };
        File.WriteAllText(file, Changed(example,
            ("hub.example.org", "localhost"), ("127.0.0.1:5080", hub.Authority), ("/etc/ssl/certs", folder), ("/etc/ssl/private", folder)));
        process = Process.Start(new ProcessStartInfo(Needs.Program(program, program), arguments)
        {
            RedirectStandardError = true,
            UseShellExecute = false,
            Environment = { ["XDG_DATA_HOME"] = folder, ["XDG_CONFIG_HOME"] = folder },
        })!;
        errors = process.StandardError.ReadToEndAsync();
    }

    /// <summary>In the place of port 80.</summary>
    public int PlainPort { get; } = HostProcess.FreePort();

    /// <summary>What it said when it ended; null while it runs.</summary>
    public async Task<string?> LastWords() => process.HasExited ? await errors : null;

    /// <summary>Ends it, and gives all that it wrote to the journal and to log files.</summary>
    public async Task<string> Logged()
    {
        process.Kill(entireProcessTree: true);
        return await errors + string.Concat(Directory.GetFiles(folder, "*.log").Select(File.ReadAllText));
    }

    public async ValueTask DisposeAsync()
    {
        process.Kill(entireProcessTree: true);
        await process.WaitForExitAsync();
        process.Dispose();
    }

    private string Nginx(int port)
    {
        var site = Changed(Example("nginx.conf"),
            ("listen 80;", $"listen 127.0.0.1:{PlainPort};"), ("listen 443", $"listen 127.0.0.1:{port}"), ("/var/log/nginx", folder));
        string[] kinds = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];
        var temporary = kinds.Select(kind => $"{kind}_temp_path {folder}/{kind};");
        return $$"""
            daemon off; master_process off; pid {{folder}}/nginx.pid; events {}
            http { access_log {{folder}}/access.log; {{string.Join(' ', temporary)}}
            {{site}}
            }
            """;
    }

    private string Caddy(int port) => Changed(Example("Caddyfile"), ("\n{\n", $$"""

        {
            admin off
            default_bind 127.0.0.1
            http_port {{PlainPort}}
            https_port {{port}}

        """));

    /// <summary>Only root can become another user.</summary>
    private string HaProxy(int port)
    {
        var example = Changed(Example("haproxy.cfg"), ("bind :80", $"bind 127.0.0.1:{PlainPort}"), ("bind :443", $"bind 127.0.0.1:{port}"));
        return Environment.IsPrivilegedProcess ? example : Changed(example, ("user haproxy", ""), ("group haproxy", ""));
    }

    private static string Example(string name) => File.ReadAllText(Path.Combine(Repository.Root, "packaging", "proxies", name));

    private static string Changed(string text, params (string From, string To)[] changes) =>
        changes.Aggregate(text, (so, change) => so.Replace(change.From, change.To, StringComparison.Ordinal));
}
