using System.Net;
using CalCities.Collab.Accounts;
using CalCities.Collab.Demo;
using CalCities.Collab.Front;
using CalCities.Collab.Sessions;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.SignIn;

/// <summary>The league's own sign-on, by a real provider on loopback.</summary>
public sealed class SignOnTests(SignOnTests.Both shared) : IClassFixture<SignOnTests.Both>, IAsyncLifetime
{
    private readonly SignOnProvider provider = shared.Provider;
    private readonly WholeHost host = shared.Host;
    private readonly string clerk = Guid.NewGuid().ToString("N");

    private string Email => $"clerk-{clerk}@davis.example";

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        (provider.Wrong, provider.Tells) = ("", null);
        var member = await host.Join(clerk, "City Clerk", "Davis", Duty.CityClerk);
        await host.Services.GetRequiredService<IAccountBook>().Save([(member, Email)], Cancel);
    }

    public ValueTask DisposeAsync() => ValueTask.CompletedTask;

    [Fact]
    public async Task A_verified_address_of_an_account_signs_in_and_from_then_on_the_person_whatever_their_address()
    {
        provider.Says = Claims(("sub", clerk), ("email", Email.ToUpperInvariant()), ("email_verified", true));
        using var browser = await host.Browser(null);
        using (var page = await browser.Open("/signin"))
            Assert.Contains("Sign in with the league’s sign-on", WebUtility.HtmlDecode(await page.Text()), StringComparison.Ordinal);
        Assert.Equal("/bills", await SignOn(browser, "/signin/sign-on?returnUrl=%2Fbills"));
        using (var me = await browser.Open("/me"))
            Assert.Contains("by sign-on", await me.Text(), StringComparison.Ordinal);

        provider.Says = Claims(("sub", clerk), ("email", "other@davis.example"));
        using var later = await host.Browser(null);
        Assert.Equal("/", await SignOn(later));
        provider.Says = Claims(("sub", "43"), ("email", "other@davis.example"), ("email_verified", true));
        using var stranger = await host.Browser(null);
        Assert.Equal("/signin?problem=SignOnUnknown", await SignOn(stranger));
    }

    [Fact]
    public async Task An_address_that_the_provider_has_not_verified_lets_nobody_in()
    {
        provider.Says = Claims(("sub", "7"), ("email", Email), ("email_verified", false));
        using var browser = await host.Browser(null);
        Assert.Equal("/signin?problem=SignOnUnverified", await SignOn(browser));
        provider.Says = Claims(("sub", "7"), ("email", Email));
        Assert.Equal("/signin?problem=SignOnUnverified", await SignOn(browser));
    }

    [Fact]
    public async Task The_sign_on_works_in_a_demonstration_with_its_own_day()
    {
        await using var demo = await WholeHost.StartWith(
            services => services.Remove(services.Single(service => service.ImplementationType == typeof(DemoFill))),
            ["--Demo:Enabled=true", "--Demo:Small=true", "--Demo:Actors=false", .. provider.Settings]);
        demo.Services.GetRequiredService<DemoClock>().GoOnFrom(DemoDay.FirstMorning);
        await demo.Services.GetRequiredService<IAccountBook>().Save([(await demo.Join(clerk, "City Clerk", "Davis"), Email)], Cancel);
        provider.Says = Claims(("sub", clerk), ("email", Email), ("email_verified", true));
        using var browser = await demo.Browser(null);

        Assert.Equal("/", await SignOn(browser));
    }

    [Fact]
    public async Task A_provider_that_is_away_leads_back_to_the_other_ways_in()
    {
        string[] settings;
        await using (var gone = await SignOnProvider.Start(""))
            settings = gone.Settings;
        await using var alone = await WholeHost.Start(settings);
        using var browser = await alone.Browser(null);

        using var answer = await browser.Open("/signin/sign-on");

        Assert.Equal("/signin?problem=SignOnFailed", answer.Headers.Location?.OriginalString);
        using var onTheWay = await browser.Open("/signin/sign-on?returnUrl=%2Fbills");
        Assert.Equal("/signin?problem=SignOnFailed&returnUrl=%2Fbills", onTheWay.Headers.Location?.OriginalString);
    }

    [Theory]
    [InlineData("", "%2Fbills%3Fq%3Dwater", "SignOnUnverified&returnUrl=%2Fbills%3Fq%3Dwater")]
    [InlineData("code", "%2Fbills%3Fq%3Dwater", "SignOnFailed&returnUrl=%2Fbills%3Fq%3Dwater")]
    [InlineData("", "%2F%2Fother.example", "SignOnUnverified")]
    public async Task A_sign_on_that_fails_remembers_which_page_of_the_hub_was_wanted(string wrong, string wanted, string problem)
    {
        (provider.Says, provider.Wrong) = (Claims(("sub", clerk), ("email", Email)), wrong);
        using var browser = await host.Browser(null);
        Assert.Equal($"/signin?problem={problem}", await SignOn(browser, $"/signin/sign-on?returnUrl={wanted}"));
    }

    [Fact]
    public async Task Someone_suspended_is_known_there_and_not_let_in_here()
    {
        await host.Do(new MemberId(clerk), new MemberCommand.Suspend("Left"));
        provider.Says = Claims(("sub", clerk), ("email", Email), ("email_verified", true));
        using var browser = await host.Browser(null);
        Assert.Equal("/signin?problem=NoStanding", await SignOn(browser));
    }

    [Theory]
    [InlineData("signature")]
    [InlineData("nonce")]
    [InlineData("no nonce")]
    [InlineData("audience")]
    [InlineData("late")]
    [InlineData("code")]
    public async Task What_is_not_the_providers_own_word_for_this_browser_is_refused(string wrong)
    {
        provider.Says = Claims(("sub", clerk), ("email", Email), ("email_verified", true));
        provider.Wrong = wrong;
        using var browser = await host.Browser(null);
        Assert.Equal("/signin?problem=SignOnFailed", await SignOn(browser));
        provider.Wrong = "";
        Assert.Equal("/", await SignOn(browser));
    }

    [Fact]
    public async Task A_thin_token_as_Okta_sends_it_is_completed_by_what_UserInfo_says_of_the_same_person()
    {
        using var browser = await host.Browser(null);
        provider.Says = Claims(("sub", clerk), ("email", Email));
        provider.Tells = Claims(("sub", "43"), ("email", Email), ("email_verified", true));
        Assert.Equal("/signin?problem=SignOnUnverified", await SignOn(browser));
        provider.Tells = Claims(("sub", clerk), ("email", "other@davis.example"), ("email_verified", true));
        Assert.Equal("/signin?problem=SignOnUnknown", await SignOn(browser));

        provider.Says = Claims(("sub", clerk));
        provider.Tells = Claims(("sub", clerk), ("email", Email), ("email_verified", true));
        provider.Wrong = "userinfo";
        Assert.Equal("/signin?problem=SignOnFailed", await SignOn(browser));
        provider.Wrong = "";
        Assert.Equal("/", await SignOn(browser));
    }

    [Fact]
    public async Task Entra_ID_vouches_for_an_address_by_the_owner_of_its_domain()
    {
        using var browser = await host.Browser(null);
        provider.Says = Claims(("sub", clerk), ("email", Email), ("tid", TokenForms.Tenant), ("xms_edov", false));
        Assert.Equal("/signin?problem=SignOnUnverified", await SignOn(browser));
        provider.Says = Claims(("sub", clerk), ("email", Email), ("tid", TokenForms.Tenant), ("xms_edov", true));
        Assert.Equal("/", await SignOn(browser));
    }

    [Theory]
    [InlineData("idp", "live.com"), InlineData("idp", "https://sts.windows.net/another-directory/"), InlineData("acct", 1)]
    public async Task A_guest_of_Entra_ID_links_first_even_if_an_earlier_release_linked_her_by_her_address(string claim, object value)
    {
        provider.Says = Claims(("sub", clerk), ("email", Email), ("tid", TokenForms.Tenant), ("xms_edov", true), (claim, value));
        var access = host.Grains.GetGrain<IAccessGrain>(clerk);
        using var stranger = await host.Browser(null);
        Assert.Equal("/signin?problem=SignOnUnverified", await SignOn(stranger));

        await Link(provider.Address);
        await access.Begin("A browser", SignInSession.BySignOn);
        Assert.Equal("/signin?problem=SignOnUnverified", await SignOn(stranger));
        Assert.Empty(await Issuers());
        Assert.Empty(await access.Sessions());

        using var own = await host.Browser(new MemberId(clerk));
        var start = (await own.Read(SignOnLinks.Page)).QuerySelector("a[href*='/start']")!.GetAttribute("href")!;
        await own.Press(await own.Read(await SignOn(own, start)), "Link it to my account");
        using var later = await host.Browser(null);
        Assert.Equal("/", await SignOn(later));
    }

    [Fact]
    public async Task A_member_of_the_directory_is_no_guest_although_her_token_names_its_provider()
    {
        provider.Says = Claims(("sub", clerk), ("email", Email), ("tid", TokenForms.Tenant), ("xms_edov", true), ("acct", 0),
            ("idp", $"https://sts.windows.net/{TokenForms.Tenant}/"));
        using var browser = await host.Browser(null);

        Assert.Equal("/", await SignOn(browser));
    }

    [Theory]
    [MemberData(nameof(TokenForms.Names), MemberType = typeof(TokenForms))]
    public async Task Each_usual_form_of_token_signs_in_and_is_linked_with_its_issuer(string form)
    {
        TokenForms.Give(provider, form, clerk, Email);
        using var browser = await host.Browser(null);
        Assert.Equal("/", await SignOn(browser));
        Assert.Equal([provider.Address], await Issuers());
    }

    [Theory]
    [InlineData("https://former.example")]
    [InlineData("")]
    public async Task The_same_subject_of_another_or_an_unknown_issuer_is_another_person(string issuer)
    {
        var mayor = await host.Join($"mayor-{clerk}", "Mayor", "Davis");
        await host.Services.GetRequiredService<IAccountBook>().Save([(mayor, $"mayor-{Email}")], Cancel);
        await Link(issuer);
        using var browser = await host.Browser(null);

        provider.Says = Claims(("sub", clerk), ("email", Email));
        Assert.Equal("/signin?problem=SignOnUnverified", await SignOn(browser));
        provider.Says = Claims(("sub", clerk), ("email", $"mayor-{Email}"), ("email_verified", true));
        Assert.Equal("/", await SignOn(browser));

        using var me = await browser.Open("/me");
        Assert.Contains($"mayor-{Email}", await me.Text(), StringComparison.Ordinal);
        Assert.Equal([issuer], await Issuers());
    }

    [Fact]
    public async Task A_link_without_an_issuer_is_taken_over_by_who_comes_with_the_accounts_verified_address()
    {
        await Link("");
        provider.Says = Claims(("sub", clerk), ("email", Email), ("email_verified", true));
        using var browser = await host.Browser(null);
        Assert.Equal("/", await SignOn(browser));
        Assert.Equal([provider.Address], await Issuers());
    }

    [Fact]
    public async Task The_way_back_of_one_browser_lets_no_other_in()
    {
        provider.Says = Claims(("sub", clerk), ("email", Email), ("email_verified", true));
        using var one = await host.Browser(null);
        using var sent = await one.Open("/signin/sign-on");
        using var there = await one.GetAsync(sent.Headers.Location, Cancel);

        // Another's browser is led to the address by which this one would come back as itself.
        using var another = await host.Browser(null);
        using var led = await another.GetAsync(there.Headers.Location, Cancel);

        Assert.Equal("/signin?problem=SignOnFailed", led.Headers.Location?.OriginalString);
        using var me = await another.Open("/me");
        Assert.Equal("/signin", me.Headers.Location?.AbsolutePath);
    }

    private static Dictionary<string, object> Claims(params (string Name, object Value)[] claims) => claims.ToDictionary(claim => claim.Name, claim => claim.Value, StringComparer.Ordinal);

    private Task<IdentityResult> Link(string issuer) =>
        WithAccount((users, account) => users.AddLoginAsync(account, new(issuer, clerk, "")));

    private async Task<IEnumerable<string>> Issuers() =>
        (await WithAccount((users, account) => users.GetLoginsAsync(account))).Select(login => login.LoginProvider);

    private async Task<T> WithAccount<T>(Func<UserManager<Account>, Account, Task<T>> use)
    {
        await using var scope = host.Services.CreateAsyncScope();
        var users = scope.ServiceProvider.GetRequiredService<UserManager<Account>>();
        return await use(users, (await users.FindByIdAsync(clerk))!);
    }

    /// <summary>Goes there and back; where one ends up.</summary>
    internal static async Task<string> SignOn(HttpClient browser, string start = "/signin/sign-on")
    {
        using var sent = await browser.Open(start);
        using var there = await browser.GetAsync(sent.Headers.Location, Cancel);
        using var back = await browser.GetAsync(there.Headers.Location, Cancel);
        Assert.Equal(HttpStatusCode.Redirect, back.StatusCode);
        return back.Headers.Location!.OriginalString;
    }

    /// <summary>A provider, and a hub that trusts it.</summary>
    public sealed class Both : IAsyncLifetime
    {
        internal SignOnProvider Provider { get; private set; } = null!;
        internal WholeHost Host { get; private set; } = null!;

        public async ValueTask InitializeAsync()
        {
            Provider = await SignOnProvider.Start(TokenForms.PathOf("Entra ID"));
            Host = await WholeHost.Start(Provider.Settings);
        }

        public async ValueTask DisposeAsync()
        {
            await Host.DisposeAsync();
            await Provider.DisposeAsync();
        }
    }
}
