using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>A caucus elects its president. It has a hub of its own, since the roster changes.</summary>
public sealed class ElectionTests(Chromium chromium)
{
    [Fact]
    public async Task Three_stand_and_rank_each_other_and_after_a_lot_the_winner_presides()
    {
        await using var database = await HubDatabase.ForDemonstration();
        await using var host = await WholeHost.StartDemo(database);
        await using var staff = await chromium.Visit(host.Address);
        await staff.SignIn("staff", "/groups/womens/election");
        await staff.Page.GetByLabel("Title", new() { Exact = true }).FillAsync("Election of the president");
        await staff.Page.GetByLabel("Method").SelectOptionAsync("InstantRunoff");
        await Press(staff, "Save the plan");
        await Expect(staff.Page.GetByText("Nobody is nominated yet.")).ToBeVisibleAsync();

        await using var first = await Stand(host, "eq-member-39", staff.Page.Url);
        await using var second = await Stand(host, "rt-member-39", staff.Page.Url);
        await using var third = await Stand(host, "ps-member-39", staff.Page.Url);
        await Expect(staff.Page.GetByText("Candidate", new() { Exact = true })).ToHaveCountAsync(3);
        await staff.Page.GetByRole(AriaRole.Link, new() { Name = "Correct the plan" }).ClickAsync();
        await staff.Page.GetByLabel("Office: President").FillAsync("Presdient");
        await staff.Page.GetByLabel("Other offices").FillAsync("Secretary");
        await Press(staff, "Save the plan");
        await Expect(first.Page.GetByRole(AriaRole.Heading, new() { Name = "Secretary" })).ToBeVisibleAsync();
        await Press(staff, "Open voting");
        await Rank(first, "1", "2");
        await RankWithoutAConnection(second);
        Assert.Empty(await third.SeriousBarriers());
        await Rank(third, "3", "1");
        await Expect(staff.Page.GetByText("3 of 7 have voted.")).ToBeVisibleAsync();
        await Expect(staff.Page.GetByText("first choices are counted")).ToHaveCountAsync(0);

        await staff.Page.GetByRole(AriaRole.Link, new() { Name = "Correct the plan" }).ClickAsync();
        await staff.Page.GetByLabel("Office: Presdient").FillAsync("President");
        await Press(staff, "Save the correction");
        await Expect(first.Page.GetByText("from “Presdient” to “President”.")).ToBeVisibleAsync();

        await Press(staff, "Close voting");
        await Press(staff, "Yes, close voting");
        await Expect(staff.Page.GetByRole(AriaRole.Button, new() { Name = "Drawn:" }).Last).ToBeVisibleAsync();
        await staff.Page.GetByText("Something went wrong").ClickAsync();
        await staff.Page.GetByLabel("Why?").FillAsync("A title was misspelled.");
        await Press(staff, "Ask to void this round");
        foreach (var reader in new[] { first, staff })
            await Expect(reader.Page.GetByText("“A title was misspelled.” That needs a second person.")).ToBeVisibleAsync();
        await Expect(first.Page.GetByText("The count waits for the inspectors’ lot.")).ToBeVisibleAsync();
        await staff.Page.GetByRole(AriaRole.Button, new() { Name = "Drawn:" }).Last.ClickAsync();
        await Press(staff, "Declare the result anyway");
        await Expect(second.Page.GetByText("A tie was settled by lot.")).ToBeVisibleAsync();
        Assert.Empty(await second.SeriousBarriers());
        var ballots = await second.Page.APIRequest.GetAsync($"{second.Page.Url}/ballots.blt?round=1&office=0");
        Assert.StartsWith("3 1\n1 1 2 0\n1 2 3 0\n1 3 1 0\n0\n", await ballots.TextAsync(), StringComparison.Ordinal);
        var certified = Assert.Single((await KeptLedger.Of(host.Address)).Entries, entry => !entry.Races.IsEmpty);
        Assert.True(Assert.Single(Ledger.EntryRecount.Of(certified)).Agrees);

        // Only the group's officers may plan an election, so the link shows that the winner is seated.
        await first.Page.GotoAsync("/groups/womens?tab=meetings");
        await Expect(first.Page.GetByRole(AriaRole.Link, new() { Name = "Plan an election" })).ToBeVisibleAsync();
        await first.Page.GotoAsync($"/groups/womens/election?edit={new Uri(second.Page.Url).Segments[^1]}");
        await Expect(first.Page.GetByText(Elections.ElectionRefusals.OwnElection.Sentence)).ToBeVisibleAsync();
        await Task.WhenAll(staff.Leave(), first.Leave(), second.Leave(), third.Leave());
    }

    private static async Task Rank(Visitor voter, string first, string second)
    {
        await voter.Page.GetByLabel("Choice 1").SelectOptionAsync(first);
        await voter.Page.GetByLabel("Choice 2").SelectOptionAsync(second);
        await voter.Page.GetByRole(AriaRole.Button, new() { Name = "Cast ballot" }).DblClickAsync();
        await Expect(voter.Page.GetByText("Your ballot is recorded.")).ToBeVisibleAsync();
    }

    /// <summary>The hub has heard of another first choice than the page shows.</summary>
    private static async Task RankWithoutAConnection(Visitor voter)
    {
        voter.Forgive("console:");
        voter.Forgive("Cannot send data");
        await voter.Page.GetByLabel("Choice 1").SelectOptionAsync("1");
        await voter.Page.Context.SetOfflineAsync(true);
        await voter.DropConnection();
        await Expect(voter.Page.GetByText("Connection lost")).ToBeVisibleAsync();
        await voter.Page.GetByLabel("Choice 1").SelectOptionAsync("2");
        await voter.Page.GetByLabel("Choice 2").SelectOptionAsync("3");
        await voter.Page.Context.SetOfflineAsync(false);
        await Expect(voter.Page.GetByText("Connection lost")).ToBeHiddenAsync();
        await Press(voter, "Cast ballot");
        await Expect(voter.Page.GetByText("Your ballot is recorded.")).ToBeVisibleAsync();
    }

    private async Task<Visitor> Stand(WholeHost host, string persona, string election)
    {
        var member = await chromium.Visit(host.Address, new(390, 844));
        await member.SignIn(persona, new Uri(election).AbsolutePath);
        await member.Page.GetByText("Nominate someone").ClickAsync();
        await Press(member, "Nominate myself");
        await Expect(member.Page.GetByText("Your nomination")).ToBeVisibleAsync();
        return member;
    }
}
