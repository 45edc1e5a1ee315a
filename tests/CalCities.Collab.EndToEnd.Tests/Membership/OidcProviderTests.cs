using Microsoft.Playwright;
using static CalCities.Collab.InvitedCommittee;
using static CalCities.Collab.OnPage;

namespace CalCities.Collab;

/// <summary>Signing in through npm's oidc-provider, which tests/sign-on sets up. To the browser it is another site than the hub.</summary>
[Long]
public sealed class OidcProviderTests(Chromium chromium) : IAsyncLifetime
{
    private readonly HubDatabase database = HubDatabase.OnSqlite();
    private readonly InvitedCommittee committee = new();
    private readonly int port = HostProcess.FreePort();
    private HostProcess? host;
    private OutsideProgram? provider;

    public async ValueTask InitializeAsync()
    {
        var (npm, folder) = (Needs.Program("Node and npm (npm)", "npm"), Path.Combine(database.Folder, "sign-on"));
        await OutsideProgram.Run("cp", ["-R", Path.Combine(Repository.Root, "tests", "sign-on"), folder]);
        await OutsideProgram.Run(npm, ["ci", "--prefix", folder, "--ignore-scripts", "--no-audit", "--no-fund", "--prefer-offline"]);
        host = HostProcess.Prepared(database, $"--SignIn:Oidc:Authority=http://localhost:{port}", "--SignIn:Oidc:ClientId=hub",
            "--SignIn:Oidc:ClientSecret=secret", "--SignIn:Oidc:Name=League ID");
        provider = new("node", Path.Combine(folder, "provider.mjs"), $"{port}", $"{host.Address}signin/sign-on/back");
        await committee.Gather(database, host.Address);
        await host.Start();
        await provider.Prints("Listening");
    }

    public async ValueTask DisposeAsync()
    {
        if (provider is not null)
            await provider.DisposeAsync();
        if (host is not null)
            await host.DisposeAsync();
        await database.DisposeAsync();
    }

    [Fact]
    public async Task A_mayor_with_a_verified_address_cancels_once_then_signs_in_and_reaches_the_page_that_she_wanted()
    {
        await using var mayor = await Visit();
        await mayor.Page.GotoAsync("/me");
        await Follow(mayor, "Sign in with League ID");
        await Follow(mayor, "Cancel");
        await Assertions.Expect(mayor.Page.GetByText("Signing in with that service didn’t work.")).ToBeVisibleAsync();

        await Follow(mayor, "Sign in with League ID");
        await SignOn(mayor, "mayor");

        await Assertions.Expect(mayor.Page).ToHaveURLAsync($"{host!.Address}me");
        await Assertions.Expect(mayor.Page.Locator("main")).ToContainTextAsync(AddressOf(Mayor));
        await mayor.Leave();
    }

    [Fact]
    public async Task A_chair_whose_address_is_not_verified_links_her_sign_on_which_a_colleague_at_her_computer_cannot()
    {
        await using var desk = await Visit();
        await desk.Page.GotoAsync("/me");
        await Follow(desk, "Sign in with League ID");
        await SignOn(desk, "chair");
        await Assertions.Expect(desk.Page.GetByText("did not confirm your email address")).ToBeVisibleAsync();

        foreach (var (member, answer) in new[] { (Council[0], "belongs to another account"), (Chair, "You can sign in with it now") })
        {
            await desk.SignIn(committee.SessionOf(member), "/me/sign-on");
            await Follow(desk, "Link a sign-on");
            Assert.Equal(AddressOf(Chair), await desk.Page.Locator("#offer b").TextContentAsync());
            await Press(desk, "Link it to my account");
            await Assertions.Expect(desk.Page.Locator("main")).ToContainTextAsync(answer);
        }

        await desk.Page.Context.ClearCookiesAsync();
        await desk.Page.GotoAsync("/me");
        await Follow(desk, "Sign in with League ID");
        await SignOn(desk, "chair");
        await Assertions.Expect(desk.Page.Locator("main")).ToContainTextAsync(AddressOf(Chair));
        await desk.Leave();
    }

    private static Task Follow(Visitor visitor, string link) => visitor.Page.GetByRole(AriaRole.Link, new() { Name = link }).ClickAsync();

    private static async Task SignOn(Visitor visitor, string name)
    {
        await visitor.Page.Locator("[name=login]").FillAsync(name);
        await visitor.Page.Locator("[name=password]").FillAsync("any");
        await Press(visitor, "Sign-in");
        await Press(visitor, "Continue");
    }

    private async Task<Visitor> Visit()
    {
        var visitor = await chromium.Visit(host!.Address);
        visitor.Forgive($"http://localhost:{port}/");
        // The provider's pages name a font, which provider.mjs forbids the browser to load.
        visitor.Forgive("family=Roboto");
        return visitor;
    }
}
