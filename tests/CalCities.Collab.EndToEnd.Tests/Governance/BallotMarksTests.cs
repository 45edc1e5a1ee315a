using CalCities.Collab.Api;
using CalCities.Collab.Elections;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>A member ranks candidates for two offices on her phone. It has a hub of its own, since its vote stays open.</summary>
public sealed class BallotMarksTests(Chromium chromium)
{
    private const string Voter = "eq-member-39", Address = "/elections/two-offices";

    [Fact]
    public async Task Her_marks_outlast_the_page_a_new_ballot_starts_from_the_recorded_one_and_signing_out_asks_first()
    {
        await using var database = await HubDatabase.ForDemonstration();
        await using var host = await WholeHost.StartDemo(database);
        await OpenVoting(host.Address);
        await using var phone = await chromium.Visit(host.Address, new(390, 844));
        await phone.SignIn(Voter, Address);

        await Choice(phone, "President", 1).SelectOptionAsync("2");
        await Choice(phone, "President", 2).SelectOptionAsync("1");
        await Press(phone, "Cast ballot");
        await Expect(phone.Page.GetByText("Secretary: choose at least a first choice, or mark “Leave it blank”.")).ToBeVisibleAsync();
        await Office(phone, "Secretary").GetByLabel("Leave it blank").CheckAsync();

        await HalfMadeMarksSurvive(phone);
        await Choice(phone, "Secretary", 1).SelectOptionAsync("3");
        await Expect(Office(phone, "Secretary").GetByLabel("Leave it blank")).Not.ToBeCheckedAsync();
        await SignOut(phone, "You marked a ballot and haven’t cast it.");
        Assert.Empty(await phone.SeriousBarriers());
        await Press(phone, "Stay signed in");
        await Press(phone, "Cast ballot");
        await IsRecorded(phone, "rank-0-0=2 rank-0-1=1 rank-1-0=3");
        await phone.Page.WaitForFunctionAsync("() => !JSON.stringify([sessionStorage, localStorage]).includes(':ballot')");

        await phone.Page.ReloadAsync();
        await Expect(Choice(phone, "Secretary", 1)).ToHaveValueAsync("3");
        await Choice(phone, "President", 1).SelectOptionAsync("1");
        await Choice(phone, "President", 2).SelectOptionAsync("0");
        await MarksAreStored(phone);
        await phone.Page.ReloadAsync();
        await Expect(Choice(phone, "President", 2)).ToHaveValueAsync("0");
        await Press(phone, "Replace ballot");
        await IsRecorded(phone, "rank-0-0=1 rank-1-0=3");

        await phone.Page.GotoAsync($"/threads/{await SmallDemo.OpenThread(host.Address, "Who should preside?")}");
        await phone.WritingBox().FillAsync("I have voted");
        await SignOut(phone, "You wrote and haven’t posted: “I have voted”");
        await Press(phone, "Sign out anyway");
        await phone.Page.ArrivesAt("/signin$");
        await phone.Leave();
    }

    private static Task IsRecorded(Visitor voter, string marks) =>
        Expect(voter.Page.Locator("[data-recorded]")).ToHaveAttributeAsync("data-recorded", marks);

    private static ILocator Office(Visitor voter, string title) =>
        voter.Page.GetByRole(AriaRole.Group, new() { Name = title, Exact = true });

    private static ILocator Choice(Visitor voter, string office, int rank) => Office(voter, office).GetByLabel($"Choice {rank}");

    /// <summary>The script that stores them starts a moment after the ballot is drawn.</summary>
    private static async Task MarksAreStored(Visitor phone) =>
        await phone.Page.WaitForFunctionAsync("() => JSON.stringify(sessionStorage).includes(':ballot')");

    private static async Task HalfMadeMarksSurvive(Visitor phone)
    {
        await MarksAreStored(phone);
        await phone.Page.EvaluateAsync("Blazor.navigateTo('/bills')");
        await Expect(Button(phone, "Cast ballot")).ToHaveCountAsync(0);
        await phone.Page.GoBackAsync();
        await AreShown();

        await phone.Page.ReloadAsync();
        await AreShown();

        // A phone that sleeps may end the tab, and its storage with it.
        await phone.Page.GotoAsync("/help");
        await phone.Page.EvaluateAsync("sessionStorage.clear()");
        await phone.Page.GotoAsync(Address);
        await AreShown();

        async Task AreShown()
        {
            await Expect(Choice(phone, "President", 1)).ToHaveValueAsync("2");
            await Expect(Choice(phone, "President", 2)).ToHaveValueAsync("1");
            await Expect(Office(phone, "Secretary").GetByLabel("Leave it blank")).ToBeCheckedAsync();
        }
    }

    private static async Task SignOut(Visitor phone, string unsent)
    {
        await phone.Page.Locator("button.me").ClickAsync();
        await Press(phone, "Sign out");
        await Expect(phone.Page.GetByRole(AriaRole.Dialog, new() { Name = "Sign out without sending?" })).ToContainTextAsync(unsent);
        await Expect(Button(phone, "Stay signed in")).ToBeFocusedAsync();
    }

    private static async Task OpenVoting(Uri host)
    {
        await Send("staff", new ElectionCommand.Plan(new(
            new("womens"), "Officers", [new("President", 1, Role.Chair), new("Secretary", 1, Role.Member)], Question: null, ByCity: false,
            ElectionMethod.InstantRunoff, default, OnPaper: false, Quorum: 1, NeedsBallot: false, TermBegins: null, Meeting: null, [])));
        foreach (var (candidate, office) in new[] { (Voter, 0), ("rt-member-39", 0), ("ps-member-39", 1) })
            await Send(candidate, new ElectionCommand.Nominate(office, new(candidate), IsSlate: false));
        await Send("staff", new ElectionCommand.Open(1, Closes: null, []));

        async Task Send(string by, ElectionCommand command)
        {
            await using var client = await (await HubSession.SignIn(host, by)).Connect();
            var answer = await client.Execute(new ElectionId("two-offices").Stream, Guid.NewGuid().ToString("N"), command);
            Assert.Equal(ExecuteAnswer.Recorded, answer.Outcome);
        }
    }
}
