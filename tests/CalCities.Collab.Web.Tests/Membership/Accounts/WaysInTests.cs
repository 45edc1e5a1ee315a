using System.Net;
using CalCities.Collab.Groups;
using CalCities.Collab.Records;
using CalCities.Collab.Sessions;
using CalCities.Collab.Shell;
using CalCities.Collab.SignIn;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Accounts;

/// <summary>Coming in as a person does, through the pages of the whole program and a mail server.</summary>
public sealed partial class WaysInTests(LeagueWithAdmin shared) : IClassFixture<LeagueWithAdmin>, IAsyncLifetime
{
    private readonly LeagueWithAdmin hub = OwnHubAttribute.IsOnThisTest ? new() : shared;
    private readonly OwnIds ids = new();
    private MailServer mail = null!;
    private WholeHost host = null!;

    private string CityClerk => ids["m-clerk"];
    private string Email => $"{ids["clerk"]}@davis.example";
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        if (OwnHubAttribute.IsOnThisTest)
            await hub.InitializeAsync();
        (host, mail) = (hub.Host, hub.Mail);
        await Account(CityClerk, Email, "City Clerk", "Davis", Duty.CityClerk);
    }

    public ValueTask DisposeAsync() => OwnHubAttribute.IsOnThisTest ? hub.DisposeAsync() : ValueTask.CompletedTask;

    [Fact]
    public async Task A_mailed_link_signs_in_once_by_its_button_and_opening_it_uses_nothing_up()
    {
        using var browser = await host.Browser(null);
        using var asked = await browser.Submit("/signin?returnUrl=%2Fbills", "/signin/mail", ("email", $" {Email.ToUpperInvariant()} "), ("returnUrl", "/bills"));
        Assert.Equal("/signin/sent", asked.Headers.Location?.OriginalString);
        var link = (await mail.Next(Cancel)).Link("/signin/link/").PathAndQuery;

        for (var scanner = 0; scanner < 3; scanner++)
            Assert.Contains("Sign in on this device", await Page(browser, link), StringComparison.Ordinal);
        using var pressed = await Press(browser, link, "/signin/link");
        Assert.Equal("/bills", pressed.Headers.Location?.OriginalString);
        Assert.Contains("City Clerk, Davis", await Page(browser, "/me"), StringComparison.Ordinal);

        using var other = await host.Browser(null);
        Assert.Contains("This link has been used", await Page(other, link), StringComparison.Ordinal);
        using var again = await other.Submit("/signin", "/signin/link", ("token", Token(link)));
        Assert.Equal("/signin?problem=LinkUsed", again.Headers.Location?.OriginalString);
        Assert.Contains("This link has been used", await Page(other, "/signin?problem=LinkUsed"), StringComparison.Ordinal);
        Assert.Contains("This link isn’t valid", await Page(other, $"/signin/link/{CityClerk}.guess"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_code_of_a_mail_signs_in_on_another_device_with_the_address()
    {
        using var first = await host.Browser(null);
        using var second = await host.Browser(null);
        using var asked = await first.Submit("/signin", "/signin/mail", ("email", Email));
        var code = CodeIn((await mail.Next(Cancel)).Text);

        using var wrong = await second.Submit("/signin/code", "/signin/code", ("email", Email), ("code", "BBBBBBBB"));
        Assert.Equal("/signin/code?problem=WrongCode", wrong.Headers.Location?.OriginalString);
        using var anothers = await second.Submit("/signin/code", "/signin/code", ("email", "admin@league.example"), ("code", code));
        Assert.Equal("/signin/code?problem=WrongCode", anothers.Headers.Location?.OriginalString);
        using var right = await second.Submit("/signin/code", "/signin/code", ("email", Email), ("code", code.ToLowerInvariant()));
        Assert.Equal("/", right.Headers.Location?.OriginalString);
        using var twice = await first.Submit("/signin/code", "/signin/code", ("email", Email), ("code", code));
        Assert.Equal("/signin/code?problem=WrongCode", twice.Headers.Location?.OriginalString);
    }

    [Fact, OwnHub]
    public async Task Known_and_unknown_addresses_are_answered_alike_and_no_mail_goes_to_a_stranger_or_to_someone_suspended()
    {
        await host.Do(await Account("m-left", "left@davis.example", "Mayor", "Davis"), new MemberCommand.Suspend("Left the council"));
        using var browser = await host.Browser(null);
        List<string> answers = [];
        foreach (var email in new[] { "stranger@davis.example", "left@davis.example", Email })
        {
            using var asked = await browser.Submit("/signin", "/signin/mail", ("email", email));
            using var tried = await browser.Submit("/signin/code", "/signin/code", ("email", email), ("code", "BBBBBBBB"));
            answers.Add($"{asked.StatusCode} {asked.Headers.Location} {await asked.Text()} {tried.StatusCode} {tried.Headers.Location} {await tried.Text()}");
        }

        Assert.Single(answers.Distinct(StringComparer.Ordinal));
        Assert.Equal(Email, (await mail.Next(Cancel)).To);
        Assert.True(mail.IsEmpty);
        var audit = await host.Services.GetRequiredService<AuditQueries>().Before(null);
        Assert.Contains(audit, entry => (entry.Action, entry.Detail) == ("sign-in mail refused", "no account: s…@davis.example"));
        Assert.DoesNotContain(audit, entry => entry.Detail.Contains("stranger", StringComparison.Ordinal));
    }

    [Fact]
    public async Task What_is_no_address_is_said_so()
    {
        string[] texts =
            ["", "davis", "a@b", "a@b@davis.example", "a b@davis.example", "<a@davis.example>", "a@davis.example\r\nBcc: b@davis.example"];
        using var browser = await host.Browser(null);
        foreach (var typed in texts)
        {
            using var asked = await browser.Submit("/signin", "/signin/mail", ("email", typed));
            Assert.Equal((typed, "/signin?problem=NoAddress"), (typed, asked.Headers.Location?.OriginalString));
        }
    }

    [Fact, OwnHub]
    public async Task Sixty_officials_behind_one_address_all_sign_in_and_one_who_guesses_is_stopped()
    {
        for (var i = 0; i < 60; i++)
            await Account($"m-{i}", $"official-{i}@city.example", "Mayor", "Davis");
        await Parallel.ForEachAsync(Enumerable.Range(0, 60), new ParallelOptions { MaxDegreeOfParallelism = 8, CancellationToken = Cancel }, async (i, _) =>
        {
            using var browser = await host.Browser(null);
            using var asked = await browser.Submit("/signin", "/signin/mail", ("email", $"official-{i}@city.example"));
            Assert.Equal("/signin/sent", asked.Headers.Location?.OriginalString);
        });
        for (var i = 0; i < 60; i++)
        {
            using var browser = await host.Browser(null);
            using var pressed = await Press(browser, (await mail.Next(Cancel)).Link("/signin/link/").PathAndQuery, "/signin/link");
            Assert.Equal("/", pressed.Headers.Location?.OriginalString);
        }

        using var guesser = await host.Browser(null);
        List<string?> answers = [];
        for (var i = 0; i < 8; i++)
        {
            using var tried = await guesser.Submit("/signin/code", "/signin/code", ("email", Email), ("code", "BBBBBBBB"));
            answers.Add(tried.Headers.Location?.OriginalString);
        }

        Assert.Equal(6, answers.Count(answer => answer == "/signin/code?problem=WrongCode"));
        Assert.Equal(2, answers.Count(answer => answer == "/signin/code?problem=TooMany"));
    }

    [Fact]
    public async Task One_who_guesses_elsewhere_shuts_nobody_out()
    {
        using var guesser = await host.Browser(null, IPAddress.Parse("127.0.0.2"));
        for (var i = 0; i < 8; i++)
            using (var tried = await guesser.Submit("/signin/code", "/signin/code", ("email", i % 2 == 0 ? Email : Email.ToUpperInvariant()), ("code", "BBBBBBBB")))
                Assert.Equal(i < 6 ? "/signin/code?problem=WrongCode" : "/signin/code?problem=TooMany", tried.Headers.Location?.OriginalString);

        using var person = await host.Browser(null);
        using var asked = await person.Submit("/signin", "/signin/mail", ("email", Email));
        Assert.Equal("/signin/sent", asked.Headers.Location?.OriginalString);
        using var typed = await person.Submit("/signin/code", "/signin/code", ("email", Email), ("code", CodeIn((await mail.Next(Cancel)).Text)));
        Assert.Equal("/", typed.Headers.Location?.OriginalString);
    }

    [Fact]
    public async Task What_was_sent_or_handed_to_someone_lets_them_in_no_more_once_they_are_suspended()
    {
        var committeeClerk = await Account("committee-clerk", "committee-clerk@league.example", "Committee Clerk", null, Duty.Clerk);
        using var admin = await host.Browser(new MemberId("admin"));
        using var browser = await host.Browser(null);
        using var clerk = await host.Browser(committeeClerk);
        using var invited = await admin.Post("/admin/accounts", "AccountInput", ("do", "Invite"), ("member", CityClerk));
        var invitation = (await mail.Next(Cancel)).Link("/invitation/").PathAndQuery;
        using var asked = await browser.Submit("/signin", "/signin/mail", ("email", Email));
        var link = (await mail.Next(Cancel)).Link("/signin/link/").PathAndQuery;
        using var again = await browser.Submit("/signin", "/signin/mail", ("email", Email));
        var code = CodeIn((await mail.Next(Cancel)).Text);
        using var handed = await clerk.Post("/codes?q=davis", "CodeInput", ("member", CityClerk));
        var clerks = CodeIn(await handed.Text());

        await host.Do(new MemberId(CityClerk), new MemberCommand.Suspend("Left the city"));

        using var pressed = await Press(browser, link, "/signin/link");
        using var welcomed = await Press(browser, invitation, "/invitation");
        using var typed = await browser.Submit("/signin/code", "/signin/code", ("email", Email), ("code", code));
        using var byClerk = await browser.Submit("/signin/code", "/signin/code", ("email", Email), ("code", clerks));
        Assert.All(new[] { pressed, welcomed, typed, byClerk }, answer => Assert.Equal("/signin?problem=NoStanding", answer.Headers.Location?.OriginalString));
        Assert.Empty(await host.Grains.GetGrain<IAccessGrain>(CityClerk).Sessions());
        using var more = await clerk.Post("/codes?q=davis", "CodeInput", ("member", CityClerk));
        Assert.Contains(AccountRefusals.NobodyThere.Sentence, WebUtility.HtmlDecode(await more.Text()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_clerk_hands_over_a_code_that_lets_in_for_twelve_hours_and_both_stand_in_the_audit()
    {
        var before = TestClock.Now;
        await Account("clerk", "clerk@league.example", "Committee Clerk", null, Duty.Clerk);
        using var clerk = await host.Browser(new MemberId("clerk"));
        using var given = await clerk.Post("/codes?q=davis", "CodeInput", ("member", CityClerk));
        var code = CodeIn(await given.Text());

        using var browser = await host.Browser(null);
        using var typed = await browser.Submit("/signin/code", "/signin/code", ("email", Email), ("code", code));
        Assert.Equal("/", typed.Headers.Location?.OriginalString);
        Assert.Contains("code from the clerk", await Page(browser, "/me"), StringComparison.Ordinal);
        var session = Assert.Single(await host.Grains.GetGrain<IAccessGrain>(CityClerk).Sessions());
        Assert.InRange(session.Until!.Value, before.AddHours(12), TestClock.Now.AddHours(12));
        Assert.Contains(await host.Services.GetRequiredService<AuditQueries>().Before(null),
            entry => (entry.Actor, entry.Action, entry.Detail) == ("clerk", "code handed over", CityClerk));

        using var outsider = await host.Browser(new MemberId(CityClerk));
        Assert.Contains("Only clerks can give out codes", await Page(outsider, "/codes?q=davis"), StringComparison.Ordinal);
        using var forced = await outsider.Post("/codes", "CodeInput", ("member", "admin"));
        Assert.DoesNotContain("class=\"code\"", await forced.Text(), StringComparison.Ordinal);
    }

    [Fact, OwnHub]
    public async Task Who_came_in_by_a_clerks_code_makes_nothing_that_would_let_in_or_read_after_it()
    {
        var issued = (await host.Grains.GetGrain<IEntryGrain>(CityClerk).Issue(EntryKind.ClerkCode, "clerk"))!;
        using var lent = await host.Browser(null);
        using var typed = await lent.Submit("/signin/code", "/signin/code", ("email", Email), ("code", issued.Code));
        using var own = await host.Browser(new MemberId(CityClerk));
        (string, string)[] token = [("_handler", "TokenInput"), ("name", "Agenda screen"), ("scope", "write"),
            ("ends", $"{California.Day(TestClock.Now).AddDays(30):yyyy-MM-dd}")];
        var sentence = SignInRefusals.OnlyForNow.Sentence;

        using var passkey = await lent.Submit("/me", "/me/passkeys", ("challenge", ""), ("credential", ""));
        Assert.Equal("/me?problem=OnlyForNow", passkey.Headers.Location?.OriginalString);
        using var refused = await lent.Submit("/me/tokens", "/me/tokens", token);
        Assert.Contains(sentence, WebUtility.HtmlDecode(await refused.Text()), StringComparison.Ordinal);
        using var newLinks = await lent.Post("/me/feeds", "NewLinksInput");
        Assert.Equal((HttpStatusCode.OK, null), (newLinks.StatusCode, newLinks.LeadsTo()));
        Assert.Empty(await host.Grains.GetGrain<ITokenGrain>(CityClerk).Tokens());
        foreach (var (page, offers) in new[] { ("/me", "Create a passkey"), ("/me/feeds", "/feeds/") })
        {
            var (shown, ownPage) = (await Page(lent, page), await Page(own, page));
            Assert.Equal((true, false), (shown.Contains(sentence, StringComparison.Ordinal), shown.Contains(offers, StringComparison.Ordinal)));
            Assert.Equal((false, true), (ownPage.Contains(sentence, StringComparison.Ordinal), ownPage.Contains(offers, StringComparison.Ordinal)));
        }

        await host.Do(new GroupId("eq"), new GroupCommand.Found("eq", GroupKind.PolicyCommittee, ""));
        await Account("eq-member", "eq@city.example", "Mayor", "Woodland");
        await host.Do(new GroupId("eq"), new GroupCommand.FillSeat(new MemberId("eq-member"), Role.Member));
        await host.Do(new GroupId("eq"), new GroupCommand.FillSeat(new MemberId(CityClerk), Role.Clerk));
        await host.CaughtUp(await host.Services.GetRequiredService<RecordQueries>().Head(Cancel));
        using var handed = await lent.Post("/codes?q=woodland", "CodeInput", ("member", "eq-member"));
        Assert.Contains(sentence, WebUtility.HtmlDecode(await handed.Text()), StringComparison.Ordinal);

        using var made = await own.Submit("/me/tokens", "/me/tokens", token);
        Assert.Single(await host.Grains.GetGrain<ITokenGrain>(CityClerk).Tokens());
    }

    /// <summary>A code lets in as someone with all that they may: a clerk who could have one for anyone would be anyone.</summary>
    [Fact, OwnHub]
    public async Task A_groups_clerk_hands_codes_to_its_own_members_and_nobody_gets_one_for_those_who_run_the_hub()
    {
        GroupId eq = new("eq"), rt = new("rt");
        foreach (var group in new[] { eq, rt })
            await host.Do(group, new GroupCommand.Found(group.Value, GroupKind.PolicyCommittee, ""));
        await Account("clerk", "clerk@league.example", "League clerk", null, Duty.Clerk);
        await Account("staff", "staff@league.example", "Policy staff", null, Duty.Staff);
        await Account("eq-member", "eq@city.example", "Mayor", "Davis");
        await Account("rt-member", "rt@city.example", "Mayor", "Woodland");
        await Account("eq-clerk", "eq-clerk@city.example", "Clerk", null);
        foreach (var (group, member, role) in new[] { (eq, "eq-member", Role.Member), (rt, "rt-member", Role.Member), (eq, "eq-clerk", Role.Clerk), (eq, "staff", Role.Member) })
            await host.Do(group, new GroupCommand.FillSeat(new MemberId(member), role));
        await host.CaughtUp(await host.Services.GetRequiredService<RecordQueries>().Head(Cancel));
        string[] everyone = ["admin", "clerk", "staff", "eq-member", "rt-member", CityClerk];

        Assert.Equal(["eq-member"], await GetsFrom("eq-clerk"));
        Assert.Equal(["eq-member", "rt-member", CityClerk], await GetsFrom("clerk"));

        async Task<IEnumerable<string>> GetsFrom(string slug)
        {
            using var browser = await host.Browser(new MemberId(slug));
            var (listed, given) = (await Page(browser, "/codes?q=e"), new List<string>());
            foreach (var member in everyone)
            {
                using var answer = await browser.Post("/codes?q=e", "CodeInput", ("member", member));
                var text = WebUtility.HtmlDecode(await answer.Text());
                if (CodeIn(text).Length > 0)
                    given.Add(member);
                else
                    Assert.Contains(AccountRefusals.NotTheirClerk.Sentence, text, StringComparison.Ordinal);
                Assert.Equal(given.Contains(member), listed.Contains($"value=\"{member}\"", StringComparison.Ordinal));
            }

            return given;
        }
    }

    [Fact]
    public async Task Sessions_are_listed_without_their_passes_and_ended_one_by_one_or_all()
    {
        using var here = await host.Browser(new MemberId(CityClerk));
        using var phone = await host.Browser(new MemberId(CityClerk));
        using var tablet = await host.Browser(new MemberId(CityClerk));
        var sessions = await host.Grains.GetGrain<IAccessGrain>(CityClerk).Sessions();
        var page = await Page(here, "/me");
        Assert.All(sessions, session => Assert.DoesNotContain(session.Credential, page, StringComparison.Ordinal));
        Assert.Equal(2, page.Split("aria-label=\"End the session").Length - 1);

        using var strangers = await (await host.Browser(new MemberId("admin"))).Post("/me", "EndSessionInput",
            ("session", sessions[0].Handle));
        Assert.Equal(3, (await host.Grains.GetGrain<IAccessGrain>(CityClerk).Sessions()).Length);
        var other = sessions.First(session => page.Contains($"value=\"{session.Handle}\"", StringComparison.Ordinal) && !page.Contains("nothing", StringComparison.Ordinal) && session != sessions.MinBy(one => one.Began));
        using var ended = await here.Post("/me", "EndSessionInput", ("session", other.Handle));
        Assert.Equal(2, (await host.Grains.GetGrain<IAccessGrain>(CityClerk).Sessions()).Length);
        using var others = await here.Post("/me", "EndOthersInput");
        Assert.Single(await host.Grains.GetGrain<IAccessGrain>(CityClerk).Sessions());
        using var gone = await tablet.Open("/me");
        Assert.Equal("/signin", gone.Headers.Location?.AbsolutePath);
        Assert.Contains(gone.Headers.GetValues("Set-Cookie"), cookie => cookie.StartsWith("collab=;", StringComparison.Ordinal));

        using var everywhere = await here.Post("/me", "SignOutEverywhereInput");
        Assert.Empty(await host.Grains.GetGrain<IAccessGrain>(CityClerk).Sessions());
        using var after = await here.Open("/me");
        Assert.Equal("/signin", after.Headers.Location?.AbsolutePath);
    }

    private Task<MemberId> Account(string slug, string email, string office, string? city, Duty duty = Duty.None) =>
        hub.Account(slug, email, office, city, duty);

    private static async Task<string> Page(HttpClient browser, string path)
    {
        using var answer = await browser.Open(path);
        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        return WebUtility.HtmlDecode(await answer.Text());
    }

    private static string Token(string link) => link.Split('?')[0].Split('/')[^1];

    /// <summary>Presses the button of a link's page.</summary>
    private static Task<HttpResponseMessage> Press(HttpClient browser, string link, string action) =>
        browser.Submit(link, action, ("token", Token(link)), ("returnUrl", link.Contains("returnUrl=", StringComparison.Ordinal) ? Uri.UnescapeDataString(link.Split("returnUrl=")[1]) : "/"));

    private static string CodeIn(string text) =>
        System.Text.RegularExpressions.Regex.Match(text, "\\b[BCDFGHJKLMNPQRSTVWXZ]{4} [BCDFGHJKLMNPQRSTVWXZ]{4}\\b").Value;

    private static async Task Until(Func<Task<bool>> holds)
    {
        using var soon = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
        soon.CancelAfter(Effort.Patience);
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        while (!await holds())
            await poll.WaitForNextTickAsync(soon.Token);
    }
}
