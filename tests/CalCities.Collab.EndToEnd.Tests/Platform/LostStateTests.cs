using System.Text.RegularExpressions;
using CalCities.Collab.Testing;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>A league's own hub on SQLite, as a process, after the loss of one file and after the loss of all.</summary>
[Long]
public sealed class LostStateTests(Chromium chromium)
{
    private const string Address = "admin@league.example", FirstLink = "has no admin yet";

    [Fact]
    public async Task Without_its_state_file_a_hub_lets_its_admin_in_by_an_emailed_link_and_names_what_is_gone()
    {
        await using var mail = new MailServer();
        await using var database = HubDatabase.OnSqlite();
        var backups = Path.Combine(database.Folder, "backups");
        await using var host = await HostProcess.Start(database,
            ["--Hub:Address=https://hub.league.example/", .. mail.Settings.Select(setting => $"--{setting.Key}={setting.Value}")]);
        await using var admin = await chromium.Visit(host.Address);
        await BecomeAdmin(admin, await Printed(host, @"once: https://hub\.league\.example(/first/[0-9a-f]+)"));
        await host.Kill();

        File.Delete(Path.Combine(database.Folder, "collab.db-state"));
        var (code, _, errors) = await HostProcess.RunToEnd(host.Folder, "verify", $"--ConnectionStrings:Hub={database.ConnectionString}");
        Assert.Equal(1, code);
        Assert.Contains("collab.db-state is missing or empty. Gone with it: sessions, ", errors, StringComparison.Ordinal);

        await using var next = await HostProcess.Start(database,
            [$"--Backups:Folder={backups}", .. mail.Settings.Select(setting => $"--{setting.Key}={setting.Value}")]);
        await using var back = await chromium.Visit(next.Address);
        await SignIn(back, mail);
        var archive = await Printed(next, @"A new backup is in (\S+\.backup)");
        await back.Page.GotoAsync("/admin");
        await Assertions.Expect(Row(back, "State file")).ToContainTextAsync("Problem");
        await Assertions.Expect(Row(back, "State file")).ToContainTextAsync("programs' tokens, feed and calendar addresses");
        await Assertions.Expect(Row(back, "Last good backup")).ToContainTextAsync(archive);
        Assert.Empty(await back.SeriousBarriers());
        await back.Picture("admin-state-lost");
        await back.See(new(Width: 390));
        await back.Picture("admin-state-lost-phone");
        await back.Leave();
        Assert.DoesNotContain(FirstLink, next.Output, StringComparison.Ordinal);

        await using var other = HubDatabase.OnSqlite();
        var restore = await HostProcess.RunToEnd(host.Folder, "restore", archive, $"--ConnectionStrings:Hub={other.ConnectionString}");
        Assert.Equal(0, restore.Code);
        await using var restored = await HostProcess.Start(other, mail.Settings.Select(setting => $"--{setting.Key}={setting.Value}"));
        await using var again = await chromium.Visit(restored.Address);
        await SignIn(again, mail);
        await again.Leave();
        Assert.DoesNotContain(FirstLink, restored.Output, StringComparison.Ordinal);
    }

    private static ILocator Row(Visitor visitor, string name) => visitor.Page.GetByRole(AriaRole.Row).Filter(new() { HasText = name });

    private static async Task BecomeAdmin(Visitor visitor, string link)
    {
        await visitor.Page.GotoAsync(link);
        await visitor.Page.GetByLabel("Your email address").FillAsync(Address);
        await visitor.Page.GetByLabel("Your name").FillAsync("A Name");
        await visitor.Page.GetByLabel("Your office").FillAsync("Hub administrator");
        await visitor.Page.GetByRole(AriaRole.Button, new() { Name = "Become the first admin" }).ClickAsync();
        await Assertions.Expect(visitor.Page.GetByRole(AriaRole.Heading, new() { Name = "Welcome" })).ToBeVisibleAsync();
        await visitor.Leave();
    }

    private static async Task SignIn(Visitor visitor, MailServer mail)
    {
        await visitor.Page.GotoAsync("/signin?returnUrl=%2Fme");
        await visitor.Page.GetByLabel("Your email address").FillAsync(Address);
        await visitor.Page.GetByRole(AriaRole.Button, new() { Name = "Send me a link" }).ClickAsync();
        await visitor.Page.GotoAsync((await mail.Next()).Link("/signin/link/").PathAndQuery);
        await visitor.Page.GetByRole(AriaRole.Button, new() { Name = "Sign in on this device" }).ClickAsync();
        await Assertions.Expect(visitor.Page.GetByRole(AriaRole.Heading, new() { Name = "Your account" })).ToBeVisibleAsync();
    }

    /// <summary>The pattern's one group, once the host has printed it.</summary>
    private static async Task<string> Printed(HostProcess host, string pattern)
    {
        using var patience = new CancellationTokenSource(Effort.Patience);
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        while (!Regex.IsMatch(host.Output, pattern))
            await poll.WaitForNextTickAsync(patience.Token);
        return Regex.Match(host.Output, pattern).Groups[1].Value;
    }
}
