using CalCities.Collab.Accounts;
using CalCities.Collab.Front;
using CalCities.Collab.Sessions;
using CalCities.Collab.Testing;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.SignIn;

/// <summary>A provider on loopback that signs its tokens in Google's name.</summary>
public sealed class GoogleSignOnTests : IAsyncLifetime
{
    private const string Google = "https://accounts.google.com", Unverified = "/signin?problem=SignOnUnverified";

    private readonly string folder = Migrated.Folder();
    private SignOnProvider provider = null!;

    public async ValueTask InitializeAsync()
    {
        provider = await SignOnProvider.Start("");
        provider.Issuer = Google;
    }

    public async ValueTask DisposeAsync()
    {
        await provider.DisposeAsync();
        Directory.Delete(folder, recursive: true);
    }

    [Fact]
    public async Task Only_a_Gmail_or_Workspace_address_signs_in_without_being_linked_first()
    {
        await using var host = await Start();
        (string Email, string? Workspace, string Leads)[] cases =
        [
            ("admin@league.example", null, Unverified),
            ("admin@gmail.com.example", null, Unverified),
            ("clerk@davis.example", "davis.example", "/"),
            ("stand-in@Gmail.com", null, "/"),
            ("stand-in@googlemail.com", null, "/"),
        ];
        foreach (var (number, (email, workspace, leads)) in cases.Index())
        {
            await Member(host, $"member-{number}", email);
            Assert.Equal((email, leads), (email, await SignOn(host, $"subject-{number}", email, workspace)));
        }

        await LinkFromASession(host, new("member-0"), "subject-0", cases[0].Email);
        Assert.Equal("/", await SignOn(host, "subject-0", cases[0].Email));
    }

    [Fact]
    public async Task A_link_that_an_earlier_release_made_by_itself_ends_with_its_sessions_and_other_links_stay()
    {
        await using (var before = await Start())
        {
            var admin = await Member(before, "admin", "admin@league.example");
            await LinkAsEarlierReleasesDid(before, admin, "stranger");
            Assert.Equal("/", await SignOn(before, "stranger", "admin@league.example"));
            await before.Grains.GetGrain<IAccessGrain>(admin.Value).Begin("A browser", "link");
            await LinkAsEarlierReleasesDid(before, await Member(before, "clerk", "clerk@davis.example"), "clerk");
            await LinkFromASession(before, await Member(before, "mayor", "mayor@davis.example"), "mayor", "mayor@davis.example");
            await Member(before, "manager", "manager@davis.example");
            Assert.Equal("/", await SignOn(before, "manager", "manager@davis.example", "davis.example"));
        }

        await using var host = await Start();

        Assert.Equal(["link"], (await host.Grains.GetGrain<IAccessGrain>("admin").Sessions()).Select(session => session.By));
        Assert.Single(await host.Grains.GetGrain<IAccessGrain>("manager").Sessions());
        Assert.Equal(Unverified, await SignOn(host, "stranger", "admin@league.example"));
        Assert.Equal("/", await SignOn(host, "clerk", "clerk@davis.example", "davis.example"));
        Assert.Equal("/", await SignOn(host, "mayor", "mayor@davis.example"));
    }

    private Task<WholeHost> Start() =>
        WholeHost.Start([$"--ConnectionStrings:Hub=Data Source={Path.Combine(folder, "collab.db")}", .. provider.Settings]);

    private static async Task<MemberId> Member(WholeHost host, string id, string email)
    {
        var member = await host.Join(id, "Analyst", null, Duty.Staff);
        await host.Services.GetRequiredService<IAccountBook>().Save([(member, email)], TestContext.Current.CancellationToken);
        return member;
    }

    private static async Task LinkAsEarlierReleasesDid(WholeHost host, MemberId member, string subject)
    {
        await using var scope = host.Services.CreateAsyncScope();
        var users = scope.ServiceProvider.GetRequiredService<UserManager<Account>>();
        var name = host.Services.GetRequiredService<SignOn>().Name;
        await users.AddLoginAsync((await users.FindByIdAsync(member.Value))!, new(Google, subject, name));
    }

    private async Task LinkFromASession(WholeHost host, MemberId member, string subject, string email)
    {
        Vouch(subject, email, workspace: null);
        using var browser = await host.Browser(member);
        var start = (await browser.Read(SignOnLinks.Page)).QuerySelector("a[href*='/start']")!.GetAttribute("href")!;
        await browser.Press(await browser.Read(await SignOnTests.SignOn(browser, start)), "Link it to my account");
    }

    private async Task<string> SignOn(WholeHost host, string subject, string email, string? workspace = null)
    {
        Vouch(subject, email, workspace);
        using var browser = await host.Browser(null);
        return await SignOnTests.SignOn(browser);
    }

    /// <summary>UserInfo says the same as the token.</summary>
    private void Vouch(string subject, string email, string? workspace)
    {
        Dictionary<string, object> claims = new(StringComparer.Ordinal) { ["sub"] = subject, ["email"] = email, ["email_verified"] = true };
        if (workspace is not null)
            claims["hd"] = workspace;
        provider.Says = claims;
    }
}
