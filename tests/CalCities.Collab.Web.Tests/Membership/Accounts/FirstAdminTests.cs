using System.Net;
using CalCities.Collab.Front;
using CalCities.Collab.Records;
using CalCities.Collab.Shell;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Accounts;

public sealed class FirstAdminTests
{
    [Fact]
    public async Task A_new_hub_gets_its_first_admin_by_a_link_that_works_once_and_an_admin_ends_all_such_links()
    {
        await using var host = await WholeHost.Start();
        var grain = host.Grains.GetGrain<IFirstAdminGrain>(IFirstAdminGrain.Key);
        var (link, other) = ($"/first/{await grain.Issue()}", $"/first/{await grain.Issue()}");
        using var browser = await host.Browser(null);
        using (var guessed = await browser.Open("/first/guess"))
            Assert.Contains("This link no longer works", await guessed.Text(), StringComparison.Ordinal);

        var wrong = await browser.Press(await browser.Read(link), "Become the first admin",
            ("email", "admin@league.example"), ("name", "A Name"));
        Assert.Equal([$"office: {AccountRefusals.NoOffice.Sentence}"], wrong.Errors());
        var unreachable = await browser.Press(wrong, "Become the first admin", ("email", "nobody"));
        Assert.Equal([$"email: {AccountRefusals.NoAddress.Sentence}"], unreachable.Errors());
        var made = await browser.Press(wrong, "Become the first admin", ("office", "Hub administrator"));
        Assert.EndsWith("/me?done=welcome", made.Url, StringComparison.Ordinal);

        Assert.Equal(Duty.Admin, (await Sessions.Presence.ProfileOf(host.Grains, MemberId.OfEmail("admin@league.example")))?.Duty);
        using (var accounts = await browser.Open("/admin/accounts"))
            Assert.Equal(HttpStatusCode.OK, accounts.StatusCode);
        using var late = await host.Browser(null);
        foreach (var dead in new[] { link, other })
        {
            using var page = await late.Open(dead);
            Assert.Contains("This link no longer works", await page.Text(), StringComparison.Ordinal);
            Assert.Equal(dead, await Press(late, dead, "second@league.example"));
        }

        Assert.Null(await Sessions.Presence.ProfileOf(host.Grains, MemberId.OfEmail("second@league.example")));
    }

    [Fact]
    public async Task Of_many_who_press_its_button_at_once_one_becomes_the_first_admin()
    {
        await using var host = await WholeHost.Start();
        var grain = host.Grains.GetGrain<IFirstAdminGrain>(IFirstAdminGrain.Key);
        string[] links = [$"/first/{await grain.Issue()}", $"/first/{await grain.Issue()}"];

        var answers = await Task.WhenAll(Enumerable.Range(0, 8).Select(async i =>
        {
            using var browser = await host.Browser(null);
            return await Press(browser, links[i % 2], $"admin-{i}@league.example");
        }));

        Assert.Single(answers, answer => answer == "/me?done=welcome");
        Assert.Equal(7, answers.Count(answer => links.Contains(answer)));
        var standings = await Task.WhenAll(Enumerable.Range(0, 8).Select(i => Sessions.Presence.ProfileOf(host.Grains, MemberId.OfEmail($"admin-{i}@league.example"))));
        Assert.Single(standings, profile => profile is not null);
    }

    [Fact]
    public async Task A_printed_link_is_no_good_once_the_hub_has_an_admin_by_another_way()
    {
        await using var host = await WholeHost.Start();
        var link = $"/first/{await host.Grains.GetGrain<IFirstAdminGrain>(IFirstAdminGrain.Key).Issue()}";
        using var browser = await host.Browser(null);
        var admin = await host.Join("admin", "Hub administrator", null, Duty.Admin);
        await host.Services.GetRequiredService<IAccountBook>().Save([(admin, "admin@league.example")]);
        await host.CaughtUp(await host.Services.GetRequiredService<RecordQueries>().Head(TestContext.Current.CancellationToken));

        Assert.Equal(link, await Press(browser, link, "second@league.example"));
        Assert.Null(await Sessions.Presence.ProfileOf(host.Grains, MemberId.OfEmail("second@league.example")));
    }

    /// <summary>Sends the form as its page would; where one ends up. The page itself shows no form once the link is no good, so another's token is used.</summary>
    private static async Task<string?> Press(HttpClient browser, string link, string email)
    {
        using var answer = await browser.Submit("/signin", link, ("_handler", "FirstAdminInput"),
            ("email", email), ("name", "A Name"), ("office", "Hub administrator"));
        return answer.LeadsTo();
    }
}
