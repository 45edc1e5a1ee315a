using System.Net;
using AngleSharp.Dom;
using CalCities.Collab.Accounts;
using CalCities.Collab.Front;
using CalCities.Collab.Mail;
using CalCities.Collab.Sessions;
using CalCities.Collab.Shell;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.SignIn;

/// <summary>Members link a sign-on that does not verify their address, as Okta's does not for people from a directory.</summary>
public sealed class SignOnLinkTests(SignOnTests.Both shared) : IClassFixture<SignOnTests.Both>
{
    private const string Page = "/me/sign-on", Confirm = "Link it to my account";

    private readonly WholeHost host = shared.Host;
    private readonly string subject = Guid.NewGuid().ToString("N");

    [Fact]
    public async Task A_linked_sign_on_signs_in_until_it_is_unlinked_and_the_member_is_emailed()
    {
        var clerk = await Member("clerk");
        using var browser = await host.Browser(clerk);
        var asked = await browser.Read(await ThereAndBack(browser));
        Assert.Contains($"clerk@{subject}.example", asked.Says("#offer")[0], StringComparison.Ordinal);
        Assert.Equal("/signin?problem=SignOnUnverified", await SignOnElsewhere());

        var linked = await browser.Press(asked, Confirm);

        Assert.Equal("/", await SignOnElsewhere());
        var notices = await host.Services.GetRequiredService<IOutbox>().Newest("sign-on");
        Assert.Equal($"clerk@{subject}.example", notices[clerk].To);
        await browser.Press(linked, "Unlink");
        Assert.Equal("/signin?problem=SignOnUnverified", await SignOnElsewhere());
    }

    [Fact]
    public async Task No_step_of_linking_works_in_another_browser_or_signs_it_in()
    {
        using var clerk = await host.Browser(await Member("clerk"));
        using var mayor = await host.Browser(await Member("mayor"));
        using var visitor = await host.Browser(null);
        var start = Start(await clerk.Read(Page));
        Assert.Equal($"{Page}?problem=LinkingExpired", await Leads(mayor, start));

        foreach (var other in new[] { mayor, visitor })
        {
            var back = await Leads(clerk, await Leads(clerk, start));
            Assert.EndsWith("?problem=SignOnFailed", await Leads(other, back), StringComparison.Ordinal);
        }
        var offer = await ThereAndBack(clerk);
        Assert.Empty((await mayor.Read(offer)).Says("#offer"));
        (await mayor.Submit("/me", offer, ("_handler", "LinkInput"))).Dispose();

        Assert.Equal(HttpStatusCode.Redirect, await visitor.StatusOf("/me"));
        Assert.Equal("/signin?problem=SignOnUnverified", await SignOnElsewhere());
    }

    [Fact]
    public async Task A_sign_on_that_is_linked_to_another_account_or_has_its_address_is_refused()
    {
        using var clerk = await host.Browser(await Member("clerk"));
        using var mayor = await host.Browser(await Member("mayor"));
        var byAddress = await mayor.Press(await mayor.Read(await ThereAndBack(mayor)), Confirm);
        await clerk.Press(await clerk.Read(await ThereAndBack(clerk)), Confirm);
        var byLink = await mayor.Press(await mayor.Read(await ThereAndBack(mayor, claimed: "mayor")), Confirm);

        Assert.All([byAddress, byLink], page =>
            Assert.Contains("belongs to another account", page.Body!.TextContent, StringComparison.Ordinal));
        Assert.Empty((await mayor.Read(Page)).Says("#linked li"));
    }

    [Theory, InlineData("answers"), InlineData("fails"), InlineData("names someone else")]
    public async Task An_address_that_only_UserInfo_has_is_shown_and_checked_and_linking_works_without_it(string userInfo)
    {
        await Member("clerk");
        using var mayor = await host.Browser(await Member("mayor"));
        shared.Provider.Wrong = userInfo == "fails" ? "userinfo" : "";
        shared.Provider.Says = new Dictionary<string, object>(StringComparer.Ordinal) { ["sub"] = subject };
        shared.Provider.Tells = new Dictionary<string, object>(StringComparer.Ordinal)
        {
            ["sub"] = userInfo == "answers" ? subject : "another",
            ["email"] = $"clerk@{subject}.example",
        };

        var asked = await mayor.Read(await SignOnTests.SignOn(mayor, Start(await mayor.Read(Page))));

        Assert.Equal([userInfo == "answers" ? $"clerk@{subject}.example" : subject], asked.Says("#offer b"));
        Assert.Equal(userInfo == "answers" ? [SignInRefusals.SignOnTaken.Sentence] : [], (await mayor.Press(asked, Confirm)).Errors());
    }

    [Fact]
    public async Task A_link_that_was_cut_short_offers_nothing_and_nobody_unlinks_the_sign_on_of_another()
    {
        using var clerk = await host.Browser(await Member("clerk"));
        using var mayor = await host.Browser(await Member("mayor"));
        var offer = await ThereAndBack(clerk);

        Assert.Equal([SignInRefusals.LinkingExpired.Sentence], (await clerk.Read(offer[..^8])).Errors());

        var linked = await clerk.Press(await clerk.Read(offer), Confirm);
        var issuer = linked.QuerySelector("[name=issuer]")!.GetAttribute("value")!;
        (await mayor.Post(Page, "UnlinkInput", ("issuer", issuer), ("subject", subject))).Dispose();
        Assert.Equal("/", await SignOnElsewhere());
    }

    [Fact]
    public async Task Someone_without_an_email_address_cannot_link_a_sign_on()
    {
        using var browser = await host.Browser(await host.Join($"clerk-{subject}", "clerk", "Davis"));

        var answer = await browser.Press(await browser.Read(await ThereAndBack(browser)), Confirm);

        Assert.Equal([SignInRefusals.NoAccount.Sentence], answer.Errors());
    }

    [Theory]
    [InlineData(60, false, null)]
    [InlineData(61, false, "SignInAgain")]
    [InlineData(0, true, "OnlyForNow")]
    public void Linking_needs_a_session_of_the_last_hour_that_no_clerks_code_began(int minutes, bool byCode, string? refusal)
    {
        var began = DateTimeOffset.UnixEpoch;
        var session = new SignInSession("pass", "A phone", "link", began, began) { Until = byCode ? began.AddHours(12) : null };

        Assert.Equal(refusal, SignOnLinks.Validate(session, began.AddMinutes(minutes))?.Code);
    }

    [Fact]
    public async Task A_session_from_a_clerks_code_links_nothing_even_if_it_finds_the_way_there()
    {
        var (clerk, now) = (await Member("clerk"), TestClock.Now);
        await using var scope = host.Services.CreateAsyncScope();
        var links = scope.ServiceProvider.GetRequiredService<SignOnLinks>();
        var session = new SignInSession("pass", "A phone", "code from the clerk", now, now) { Until = now.AddHours(12) };

        var refusal = await links.Link(clerk, session, new(session.Handle, "https://okta.example", subject, null, ""), new("Okta"), "");

        Assert.Equal(SignInRefusals.OnlyForNow, refusal);
        Assert.Empty(await links.Of(clerk));
    }

    /// <summary>A browser sends no Strict cookie with a link from webmail; the hub would set a new one and void every open form.</summary>
    [Fact]
    public async Task The_cookie_of_forms_goes_along_with_a_link_from_another_site()
    {
        using var browser = await host.Browser(null);
        using var answer = await browser.Open("/signin");

        var cookie = Assert.Single(answer.Headers.GetValues("Set-Cookie"));
        Assert.Equal(["path=/", "samesite=lax", "httponly"], cookie.Split("; ")[1..], StringComparer.Ordinal);
    }

    private static string Start(IDocument page) => page.QuerySelector("#linked a.btn")!.GetAttribute("href")!;

    private static async Task<string> Leads(HttpClient browser, string address)
    {
        using var answer = await browser.GetAsync(address, TestContext.Current.CancellationToken);
        return answer.Headers.Location!.OriginalString;
    }

    private async Task<MemberId> Member(string office)
    {
        var member = await host.Join($"{office}-{subject}", office, "Davis");
        await host.Services.GetRequiredService<IAccountBook>().Save([(member, $"{office}@{subject}.example")]);
        return member;
    }

    private async Task<string> ThereAndBack(HttpClient browser, string claimed = "clerk")
    {
        (shared.Provider.Wrong, shared.Provider.Tells) = ("", null);
        shared.Provider.Says = new Dictionary<string, object>(StringComparer.Ordinal)
        {
            ["sub"] = subject,
            ["email"] = $"{claimed}@{subject}.example",
            ["email_verified"] = false,
        };
        return await SignOnTests.SignOn(browser, Start(await browser.Read(Page)));
    }

    private async Task<string> SignOnElsewhere()
    {
        using var browser = await host.Browser(null);
        return await SignOnTests.SignOn(browser);
    }
}
