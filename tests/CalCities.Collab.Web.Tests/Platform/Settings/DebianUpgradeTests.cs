using System.Diagnostics;

namespace CalCities.Collab.Settings;

[Quick]
public sealed class DebianUpgradeTests : IDisposable
{
    private readonly DirectoryInfo run;

    public DebianUpgradeTests()
    {
        Needs.Linux("The package is for Linux.");
        run = Directory.CreateTempSubdirectory("collab-run-");
    }

    public void Dispose() => run.Delete(recursive: true);

    /// <summary>The package's script, with a folder in the place of /run and a function in that of systemctl.</summary>
    [Theory]
    [InlineData("upgrade", "active", true)]
    [InlineData("upgrade", "activating", true)]
    [InlineData("upgrade", "inactive", false)]
    [InlineData("upgrade", "failed", false)]
    [InlineData("remove", "active", false)]
    public async Task An_upgrade_starts_the_hub_again_if_it_ran_or_waited_for_its_restart(string occasion, string state, bool startsAgain)
    {
        run.CreateSubdirectory("systemd/system");
        var prerm = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "packaging", "debian", "prerm"));
        var systemctl = $$"""systemctl() { case $* in *is-active*) echo {{state}}; [ {{state}} = active ] ;; esac; }""";

        using var script = Process.Start(
            "sh", ["-c", $"{systemctl}\n{prerm.Replace("/run/", $"{run.FullName}/", StringComparison.Ordinal)}", "prerm", occasion]);
        await script.WaitForExitAsync();

        Assert.Equal((0, startsAgain), (script.ExitCode, File.Exists(Path.Combine(run.FullName, "collab-was-running"))));
    }

    /// <summary>With a folder in the place of /var/lib/collab, and functions in that of what only root may do.</summary>
    [Theory]
    [InlineData(false, "backups extracts")]
    [InlineData(true, "backups")]
    public async Task Installing_makes_the_folders_that_the_settings_name_and_leaves_a_file_in_their_place_alone(bool hasFile, string made)
    {
        var home = run.CreateSubdirectory("collab");
        if (hasFile)
            await File.WriteAllTextAsync(Path.Combine(home.FullName, "extracts"), "A zip that was copied to the folder's name.");
        var postinst = (await File.ReadAllTextAsync(Path.Combine(Repository.Root, "packaging", "debian", "postinst")))
            .Replace("/run/", $"{run.FullName}/", StringComparison.Ordinal)
            .Replace("/var/lib/collab", home.FullName, StringComparison.Ordinal)
            .Replace("-o collab -g collab", "", StringComparison.Ordinal);

        using var script = Process.Start("sh", ["-c", $"getent() {{ :; }}; chgrp() {{ :; }}\n{postinst}", "postinst", "configure", "1.0"]);
        await script.WaitForExitAsync();

        Assert.Equal((0, made), (script.ExitCode, string.Join(' ', home.GetDirectories().Select(folder => folder.Name).Order())));
    }
}
