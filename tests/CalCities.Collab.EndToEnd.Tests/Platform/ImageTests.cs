using System.Text.Json.Nodes;
using Microsoft.Playwright;
using UglyToad.PdfPig;
using static CalCities.Collab.InvitedCommittee;
using static CalCities.Collab.OutsideProgram;

namespace CalCities.Collab;

/// <summary>
/// Buildah builds docker/Dockerfile on stand-ins for its base images, and runs it in a chroot on this machine's loopback.
/// The build takes all processors for minutes, so no other class runs beside it.
/// </summary>
[Long, Collection(nameof(ImageTests)), CollectionDefinition(nameof(ImageTests), DisableParallelization = true)]
public sealed class ImageTests(Chromium chromium) : IAsyncDisposable
{
    // Several gigabytes, and the tests' own temporary folder may be in memory.
    private readonly string folder = Directory.CreateDirectory($"/var/tmp/collab-image-{Guid.NewGuid():N}").FullName;
    private readonly InvitedCommittee committee = new() { Clock = TestClock.Machine };

    private string[] Store => ["--root", $"{folder}/store", "--runroot", $"{folder}/run", "--storage-driver", "vfs"];

    public async ValueTask DisposeAsync() => await Run("rm", ["-rf", "--one-file-system", folder]);

    [Fact]
    public async Task Two_hosts_with_Composes_settings_hold_a_debate_and_a_vote_and_back_them_up_as_the_images_own_user()
    {
        Needs.Root("Buildah");
        Needs.Program("mmdebstrap (mmdebstrap)", "mmdebstrap");
        var buildah = Needs.Program("Buildah (buildah)", "buildah");
        var services = (await Compose.Resolved())["services"]!;
        await using var database = await HubDatabase.OnPostgres();
        var (first, second) = (FreeAddress(), FreeAddress());
        await using var chair = await chromium.Visit(first);
        await using var member = await chromium.Visit(second);

        await Run(Path.Combine(Repository.Root, "tests", "scripts", "image.sh"), [folder]);
        var image = JsonNode.Parse(await Run(buildah, [.. Store, "inspect", "--type", "image", "localhost/hub"]))!["Docker"]!["config"]!;
        var collab = Words(image["Entrypoint"]!);
        var inFirst = await Container(services["host-a"]!, first, database);
        var inSecond = await Container(services["host-b"]!, second, database);
        await committee.Gather(database, first);
        await using var hostA = new OutsideProgram(buildah, [.. inFirst, .. collab]);
        await hostA.Prints("/first/");
        await using var hostB = new OutsideProgram(buildah, [.. inSecond, .. collab]);
        await hostB.Prints("/first/");

        await Debate(chair, member);
        await Vote(member);

        var check = Words(image["Healthcheck"]!["Test"]!)[1..];
        await Run(buildah, [.. inFirst, .. check.Select(word => word.Replace("/8080", $"/{first.Port}", StringComparison.Ordinal))]);
        await Run(buildah, [.. inFirst, .. collab, "backup", "backups/today.backup"]);
        Assert.Equal("app\napp\n", await Run(buildah, [.. inFirst, "stat", "--format=%U", "backups/today.backup", "extracts"]));
        Assert.DoesNotMatch("fail:|crit:|is not a setting|Cannot load library", hostA.Output + hostB.Output);
        await chair.Leave();
        await member.Leave();
    }

    private static Uri FreeAddress() => new($"http://127.0.0.1:{HostProcess.FreePort()}");

    private static string[] Words(JsonNode command) => [.. command.AsArray().Select(word => $"{word}")];

    /// <summary>Makes a service's container, and returns Buildah's arguments for running a command in it. Only addresses change.</summary>
    private async Task<string[]> Container(JsonNode service, Uri address, HubDatabase database)
    {
        var settings = service["environment"]!.AsObject();
        settings["ConnectionStrings__Hub"] = database.ConnectionString;
        settings["ASPNETCORE_URLS"] = address.ToString();
        settings["Cluster__Address"] = address.Host;
        settings["Cluster__SiloPort"] = HostProcess.FreePort();
        var name = (await Run("buildah", [.. Store, "from", "--pull-never", "localhost/hub"])).Trim();
        return [.. Store, "run", "--isolation", "chroot", .. settings.Select(pair => $"--env={pair.Key}={pair.Value}"), name, "--"];
    }

    private async Task Debate(Visitor chair, Visitor member)
    {
        await committee.Ask();
        await chair.SignIn(committee.SessionOf(Chair), $"/threads/{Rates}");
        await member.SignIn(committee.SessionOf(Council[0]), $"/threads/{Rates}");
        await member.SendsPresses();
        await member.WritingBox().FillAsync("About $40,000 a year.");
        await OnPage.Press(member, "Post");
        await Assertions.Expect(chair.Page.Locator(".post .words")).ToHaveTextAsync(["What do bins cost you?", "About $40,000 a year."]);
    }

    private async Task Vote(Visitor member)
    {
        await committee.Schedule();
        await member.Page.GotoAsync($"/meetings/{June}");
        await committee.Decide();
        await Assertions.Expect(member.Page.Locator("main")).ToContainTextAsync("adopted", new() { IgnoreCase = true });
        await using var answer = await member.Page.APIRequest.GetAsync($"/meetings/{June}/minutes.pdf");
        using var minutes = PdfDocument.Open(await answer.BodyAsync());
        Assert.Contains("buy bins together", minutes.GetPage(1).Text, StringComparison.Ordinal);
    }
}
