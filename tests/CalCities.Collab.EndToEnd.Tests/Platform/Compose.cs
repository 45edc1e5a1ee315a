using System.Text.Json.Nodes;
using static CalCities.Collab.OutsideProgram;

namespace CalCities.Collab;

/// <summary>What Docker Compose makes of docker/compose.yaml, given only the database's password.</summary>
internal static class Compose
{
    public static async Task<JsonNode> Resolved() => JsonNode.Parse(await Config("--format", "json"))!;

    /// <summary>"docker compose config", by the plugin's own program, with an engine's address where none can be.</summary>
    public static async Task<string> Config(params string[] arguments)
    {
        const string Install = "Docker Compose 2 or later (docker-compose-plugin)";
        var program = Needs.Program(
            Install, "/usr/libexec/docker/cli-plugins/docker-compose", "/usr/lib/docker/cli-plugins/docker-compose", "docker-compose");
        Assert.SkipWhen((await Run(program, ["version", "--short"])).StartsWith("1.", StringComparison.Ordinal), $"Install {Install}.");
        return await Run(program, ["-f", Path.Combine(Repository.Root, "docker", "compose.yaml"), "config", .. arguments],
            ("COLLAB_DB_PASSWORD", "secret"), ("DOCKER_HOST", "unix:///dev/null/no-engine"));
    }
}
