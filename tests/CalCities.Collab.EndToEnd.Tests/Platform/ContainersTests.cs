using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using CalCities.Collab.Settings;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;
using static CalCities.Collab.OutsideProgram;

namespace CalCities.Collab;

/// <summary>The files in docker/, read by the real tools. <see cref="ImageTests"/> builds and runs the image.</summary>
[Long]
public sealed class ContainersTests : IDisposable
{
    private static readonly string[] Hosts = ["host-a", "host-b"];

    private readonly string folder = Directory.CreateTempSubdirectory("collab-containers-").FullName;

    public void Dispose() => Directory.Delete(folder, recursive: true);

    [Fact]
    public async Task Compose_builds_no_tag_twice_and_opens_only_the_proxy_and_only_to_this_computer()
    {
        var images = (await Compose.Config("--images")).Split('\n', StringSplitOptions.RemoveEmptyEntries);
        var file = await Compose.Resolved();

        Assert.Equal(images.Distinct(), images);
        Assert.Equal(
            ["proxy 127.0.0.1"],
            from service in file["services"]!.AsObject()
            from port in service.Value!["ports"]?.AsArray() ?? []
            select $"{service.Key} {port!["host_ip"]}");
        Assert.True((bool)file["networks"]!["cluster"]!["internal"]!);
        Assert.Equal(["front"], file["services"]!["proxy"]!["networks"]!.AsObject().Select(network => network.Key));
    }

    [Fact]
    public async Task Each_host_is_told_its_own_address_the_proxys_network_its_database_and_folders_that_are_volumes()
    {
        var file = await Compose.Resolved();
        var database = file["services"]!["db"]!["environment"]!;

        Assert.Distinct(Hosts.Select(host => Settings(file, host)["Cluster:Address"]));
        Assert.All(Hosts, host =>
        {
            var (service, settings) = (file["services"]![host]!, Settings(file, host));
            var given = new Npgsql.NpgsqlConnectionStringBuilder(settings.GetConnectionString("Hub"));
            Assert.Equal($"{service["networks"]!["cluster"]!["ipv4_address"]}", settings["Cluster:Address"]);
            Assert.Equal($"{file["networks"]!["front"]!["ipam"]!["config"]![0]!["subnet"]}", settings["Proxy:Networks"]);
            Assert.Equal(
                $"db {database["POSTGRES_DB"]} {database["POSTGRES_USER"]} {database["POSTGRES_PASSWORD"]} service_healthy",
                $"{given.Host} {given.Database} {given.Username} {given.Password} {service["depends_on"]!["db"]!["condition"]}");
            Assert.Equal(
                $"{settings["Backups:Folder"]} {settings["Extracts:Folder"]}",
                string.Join(' ', service["volumes"]!.AsArray().Select(volume => volume!["target"])));
        });
    }

    [Fact]
    public async Task Every_setting_for_backups_extracts_the_mailbox_and_OAuth_is_passed_and_none_that_the_hub_does_not_read()
    {
        var file = await Compose.Resolved();
        var wanted = HubSettings.All.Select(setting => setting.Name)
            .Where(name => Regex.IsMatch(name, "^(Backups|Extracts|Mail:OAuth|Mail:Inbox|SignIn:Oidc):"));

        Assert.All(Hosts, host =>
        {
            var settings = Settings(file, host);
            Assert.All(wanted, name => Assert.True(settings[name] is not null, name));
            Assert.DoesNotContain(settings.AsEnumerable(), pair => pair.Value is not null && !SettingsCheck.IsRead(pair.Key));
        });
    }

    [Fact]
    public async Task A_host_starts_with_the_empty_settings_that_Compose_passes_for_variables_left_out()
    {
        await using var database = HubDatabase.OnSqlite();
        await using var host = HostProcess.Prepared(
            database, "--Cluster:Address=127.0.0.1", $"--Backups:Folder={folder}/backups", $"--Extracts:Folder={folder}/extracts");
        foreach (var (name, value) in (await Compose.Resolved())["services"]!["host-a"]!["environment"]!.AsObject())
            host.Variables[name] = $"{value}";

        await host.Start();

        using var browser = new HttpClient { BaseAddress = new($"http://localhost:{host.Address.Port}") };
        Assert.Contains("Sign in", await browser.GetStringAsync("/signin"), StringComparison.Ordinal);
        Assert.DoesNotMatch("fail:|is not a setting", host.Output);
    }

    [Fact]
    public async Task MSBuild_finds_the_same_settings_and_manual_in_what_the_image_copies_as_in_the_repository()
    {
        var lines = await File.ReadAllLinesAsync(Docker("Dockerfile"));
        var copied = lines.Select(line => line.Split(' ')).Where(words => words is ["COPY", not ['-', ..], ..]);
        foreach (var path in copied.SelectMany(words => words[1..^1]))
            await Run("cp", ["-R", "--symbolic-link", Path.Combine(Repository.Root, path), Made(Path.GetDirectoryName(path)!)]);

        var (inImage, here) = (await Evaluated(folder), await Evaluated(Repository.Root));

        Assert.Equal($"{here["Properties"]}", $"{inImage["Properties"]}");
        Assert.Equal(Resources(here), Resources(inImage));
        Assert.All(lines.Where(line => line.StartsWith("ARG ", StringComparison.Ordinal)),
            line => Assert.Equal($"{here["Properties"]!["TargetFramework"]}", $"net{line.Split(' ', ':')[2]}"));

        string Made(string below) => Directory.CreateDirectory(Path.Combine(folder, below)).FullName;

        static IEnumerable<string> Resources(JsonNode project) =>
            project["Items"]!["EmbeddedResource"]!.AsArray().Select(file => $"{file!["Identity"]}").Order();

        static async Task<JsonNode> Evaluated(string root) => JsonNode.Parse(await Run("dotnet",
        [
            "msbuild", Path.Combine(root, "src", "CalCities.Collab.Web"), "-nodeReuse:false", "-getItem:EmbeddedResource",
            "-getProperty:TargetFramework,ManagePackageVersionsCentrally",
        ]))!;
    }

    [Fact]
    public async Task HAProxy_accepts_its_file_without_a_warning() =>
        await Run(Needs.Program("haproxy", "haproxy"), ["-c", "-dW", "-f", Docker("haproxy.cfg")], ("COLLAB_SCHEME", "http"));

    [Theory]
    [InlineData("http", "192.0.2.7", "127.0.0.1")]
    [InlineData("https", "192.0.2.7", "192.0.2.7")]
    [InlineData("https", null, "127.0.0.1")]
    public async Task HAProxy_passes_on_a_browsers_address_only_from_a_proxy_in_front_of_it(string scheme, string? claimed, string told)
    {
        await using var cluster = await ProxiedHosts.Start(folder, scheme);
        if (claimed is not null)
            cluster.Browser.DefaultRequestHeaders.Add("X-Forwarded-For", claimed);

        Assert.EndsWith($" {scheme} {told}", await cluster.Answer(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task HAProxy_keeps_a_browser_on_its_host_and_reaches_a_live_host_while_none_is_ready()
    {
        await using var cluster = await ProxiedHosts.Start(folder, "http");
        var first = await cluster.Answer();
        for (var again = 0; again < 4; again++)
            Assert.Equal(first, await cluster.Answer());

        cluster.AreReady = false;
        await cluster.StopFirstHost();

        // Only a ready host's answer sets the cookie that names it, so an answer without one came by a backup server.
        await Polling.Until("the backup server answers", async () =>
        {
            using var newcomer = new HttpClient { BaseAddress = cluster.Browser.BaseAddress };
            using var answer = await newcomer.GetAsync("/");
            return answer.IsSuccessStatusCode && !Regex.IsMatch(answer.Headers.ToString(), "host=[ab]");
        });
    }

    private static string Docker(string file) => Path.Combine(Repository.Root, "docker", file);

    private static IConfigurationRoot Settings(JsonNode file, string host) => new ConfigurationBuilder().AddInMemoryCollection(
        file["services"]![host]!["environment"]!.AsObject().Select(
            pair => KeyValuePair.Create(pair.Key.Replace("__", ":", StringComparison.Ordinal), (string?)pair.Value))).Build();

    /// <summary>HAProxy with its file, on loopback, in front of two servers that answer with what they were told.</summary>
    private sealed class ProxiedHosts : IAsyncDisposable
    {
        private readonly List<WebApplication> servers = [];
        private Process? proxy;

        public HttpClient Browser { get; } = new() { BaseAddress = new($"http://127.0.0.1:{HostProcess.FreePort()}") };

        public bool AreReady { get; set; } = true;

        public static async Task<ProxiedHosts> Start(string folder, string scheme)
        {
            var (program, file) = (Needs.Program("haproxy", "haproxy"), Path.Combine(folder, "haproxy.cfg"));
            var cluster = new ProxiedHosts();
            var text = (await File.ReadAllTextAsync(Docker("haproxy.cfg")))
                .Replace("bind :8080", $"bind {cluster.Browser.BaseAddress!.Authority}", StringComparison.Ordinal);
            foreach (var host in Hosts)
                text = text.Replace($"{host}:8080", await cluster.Serve(host), StringComparison.Ordinal);
            await File.WriteAllTextAsync(file, text.Replace("resolvers names init-addr none", "", StringComparison.Ordinal));
            cluster.proxy = Process.Start(new ProcessStartInfo(program, ["-q", "-db", "-f", file])
            {
                UseShellExecute = false,
                Environment = { ["COLLAB_SCHEME"] = scheme },
            });
            return cluster;
        }

        /// <summary>The host's name, the scheme and the browser's address, once the proxy listens.</summary>
        public async Task<string?> Answer()
        {
            string? answer = null;
            await Polling.Until("the proxy answers", async () =>
            {
                try
                {
                    answer = await Browser.GetStringAsync("/");
                    return true;
                }
                catch (HttpRequestException)
                {
                    return false;
                }
            });
            return answer;
        }

        public Task StopFirstHost() => servers[0].StopAsync();

        public async ValueTask DisposeAsync()
        {
            proxy?.Kill();
            proxy?.Dispose();
            Browser.Dispose();
            foreach (var server in servers)
                await server.DisposeAsync();
        }

        private async Task<string> Serve(string name)
        {
            var builder = WebApplication.CreateSlimBuilder(["--urls=http://127.0.0.1:0"]);
            builder.Logging.ClearProviders();
            var server = builder.Build();
            servers.Add(server);
            server.MapGet("/health/live", () => Results.Ok());
            server.MapGet("/health/ready", () => Results.StatusCode(AreReady ? 200 : 503));
            server.MapGet("/", (HttpRequest asked) => $"{name} {asked.Headers["X-Forwarded-Proto"]} {asked.Headers["X-Forwarded-For"]}");
            await server.StartAsync();
            return new Uri(server.Urls.Single()).Authority;
        }
    }
}
