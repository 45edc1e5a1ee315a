using CalCities.Collab.Alerts;
using CalCities.Collab.Api;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Watching;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>Reads the whole demonstration as its people would. It has a hub of its own, since it moves business to its end.</summary>
public sealed class WalkTests(Chromium chromium)
{
    private const string Bill = "202520260AB306", Member = "eq-member-01", Chair = "eq-chair", Clerk = "clerk", Staff = "staff";

    private static readonly string[] Roles =
        [PageWalk.Nobody, Member, Chair, Clerk, Staff, "admin", "board-president", "delegate-001", "follower"];

    private static readonly string Hearing = $"CX16-{California.Day(TestClock.Now):o}";

    /// <summary>The front page, and pages that the first page of each kind has no link to.</summary>
    private static readonly string[] Starts =
    [
        "/", "/access", "/design", "/error", "/not-found", "/demo/mailbox", "/signin/code", "/signin/sent", "/signin/link/expired",
        "/first/expired", "/invitation/expired", "/rsvp/expired", "/email/answer/expired", "/email/confirm/expired",
        "/inbox/stopping/expired", "/search?q=landfill", "/meetings/eq-next", "/threads/sb594-landfills", $"/bills/{Bill}",
        $"/bills/{Bill}/versions", $"/bills/{Bill}/text/98", $"/bills/{Bill}/text/98/discuss", $"/bills/{Bill}/compare/99/98",
        "/bills/202520260AB1018/analyses/1", "/bills/desk/report?list=city-priorities", "/library/policy/1", "/library/policy/1/2.1",
        $"/hearings/{Hearing}/suspense", $"/hearings/{Hearing}/call/{Bill}", $"/hearings/{Hearing}/note/{Bill}",
        "/bills/202520260AB1018/changes",
        "/agendas/rt-last/minutes", "/meetings/rt-last/correct", "/meetings/rt-last/paper", "/meetings/eq-next/credentials",
        "/meetings/rt-last/statement", "/threads?show=mine", "/demo", "/demo/phone/rt-last", "/people/delegate-001",
        "/meetings/eq-next/phone", "/elections/secret-president", "/elections/secret-president/inspect", "/groups/latino/election",
        "/me/sign-on", "/admin/accounts/merge?from=eq-member-01&into=eq-member-02", "/admin/accounts/question", "/admin/library/changes",
    ];

    /// <summary>The demonstration has no post that came by email, and nobody who has earned a certificate.</summary>
    private static readonly string[] NotInTheDemonstration = ["/threads/{Id}/email/{Post}", "/briefings/{Id}/certificate"];

    [Fact]
    public async Task No_page_shows_markup_two_periods_a_raw_name_or_an_empty_link_or_logs_an_error_for_any_role_or_state()
    {
        await using var database = await HubDatabase.ForDemonstration();
        await using var hub = await WholeHost.StartDemo(database);
        await using var walk = new PageWalk(hub, chromium);

        await SendALetter(walk);
        await EditANote(walk);
        await AnswerAnAlert(walk, hub.Address);
        await HoldAnElection(walk, hub.Address);
        await HoldAMeeting(walk, hub.Address);
        await Send(hub.Address, Staff, new GroupId("coastal-cities-group").Stream, new GroupCommand.Merge(new("eq")));
        await walk.Open(Staff, "/groups/coastal-cities-group");
        var wall = await ShareAWall(hub.Services.GetRequiredService<Usher>());
        walk.SkipInBrowser(PagesTests.Addresses);
        foreach (var role in Roles)
            await walk.FollowLinks(role, [.. Starts, wall]);

        var unopened = walk.UnopenedRoutes.Except(NotInTheDemonstration);
        string[] faults = [.. walk.Mistakes, .. unopened.Select(route => $"Nobody opened {route}. Add an address to Starts.")];
        Assert.True(faults.Length == 0, string.Join('\n', faults));
    }

    private static async Task SendALetter(PageWalk walk)
    {
        var official = await walk.Open(Chair, $"/bills/{Bill}");
        var page = official.Page;
        await OnPage.Press(official, "Write our city’s letter");
        await page.GetByLabel("What would your city lose?").FillAsync("We lose 120 homes.");
        await page.GetByLabel("Your reasons").FillAsync("Fire does not wait.");
        await page.GetByLabel("Authority for this position").SelectOptionAsync("Council");
        await page.GetByLabel("Date of the council’s action").FillAsync("2025-03-04");
        await page.GetByLabel("Signer’s name and title").FillAsync("Mayor");
        await walk.Read(Chair);

        await OnPage.Press(official, "Finish the letter");
        await Expect(OnPage.Button(official, "Mark as sent")).ToBeVisibleAsync();
        await walk.Read(Chair);

        await OnPage.Press(official, "Mark as sent");
        await Expect(OnPage.Button(official, "It was not sent")).ToBeVisibleAsync();
        await walk.Read(Chair);
    }

    private static async Task EditANote(PageWalk walk)
    {
        var analyst = await walk.Open(Chair, "/bills/desk?list=city-priorities");
        await OnPage.Press(analyst, "Edit SB 346");
        await Expect(analyst.Page.GetByText("Last changed by")).ToBeVisibleAsync();
        await walk.Read(Chair);
    }

    private static async Task AnswerAnAlert(PageWalk walk, Uri host)
    {
        var alert = new AlertId(Bill).Stream;
        await Step(Staff, new AlertCommand.Call("Call the author.", TestClock.Now.AddDays(9), ["Davis"], [new(new(Chair), "")]));
        await Step(Chair, new AlertCommand.Answer(1, AlertAnswer.Called));
        await Step(Staff, new AlertCommand.Withdraw(1));

        async Task Step(string by, AlertCommand command)
        {
            await Send(host, by, alert, command);
            await walk.Open(Chair, $"/alerts/{Bill}");
            await walk.Open(Staff, $"/alerts/{Bill}");
        }
    }

    private static async Task HoldAnElection(PageWalk walk, Uri host)
    {
        const string Winner = "eq-member-39", Loser = "rt-member-39";
        var election = new ElectionId("walk");
        await Send(host, Staff, election.Stream, new ElectionCommand.Plan(new(
            new("womens"), "Election of the president", [new("President", 1, Role.Chair)], Question: null, ByCity: false,
            ElectionMethod.InstantRunoff, default, OnPaper: false, Quorum: 1, NeedsBallot: false, TermBegins: null, Meeting: null, [])));
        await Send(host, Winner, election.Stream, new ElectionCommand.Nominate(0, new(Winner), IsSlate: false));
        await Step(Loser, new ElectionCommand.Nominate(0, new(Loser), IsSlate: false));
        await Step(Staff, new ElectionCommand.Open(1, Closes: null, []));
        await Step(Winner, new ElectionCommand.Cast(1, [[1, 2]], City: null));
        await Step(Staff, new ElectionCommand.Close(1));
        await Step(Staff, new ElectionCommand.Declare(1));
        foreach (var address in (string[])["/groups/womens?tab=people", "/league/womens", $"/people/{Winner}"])
        {
            var main = (await walk.Open(Winner, address)).Page.Locator("main");
            await Expect(main).ToContainTextAsync("President");
            await Expect(main.Locator(".chip", new() { HasTextString = "Chair" })).ToHaveCountAsync(0);
        }

        async Task Step(string by, ElectionCommand command)
        {
            await Send(host, by, election.Stream, command);
            await walk.Open(Winner, $"/elections/{election}");
            await walk.Open(Staff, $"/elections/{election}");
        }
    }

    private static async Task HoldAMeeting(PageWalk walk, Uri host)
    {
        await using var committee = await SmallCommittee.Found(host);
        await committee.Meet(SmallCommittee.Moment.Seconded);
        await ReadTheRoom();
        await committee.Do(new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        await ReadTheRoom();
        foreach (var voter in SmallCommittee.Members.Append(new(Chair)))
            await committee.Do(new MeetingCommand.Cast(1, voter, Choice.Yes, 1), Clerk);
        await committee.Do(new MeetingCommand.CloseVote(1));
        await ReadTheRoom();
        await committee.Do(new MeetingCommand.Adjourn());
        await ReadTheRoom();
        await walk.Open(Clerk, $"/meetings/{committee.Meeting}/record");

        async Task ReadTheRoom()
        {
            foreach (var reader in (string[])[Member, Chair, Clerk])
                await walk.Open(reader, $"/meetings/{committee.Meeting}");
            await walk.Open(Clerk, $"/meetings/{committee.Meeting}/wall");
        }
    }

    private static async Task<string> ShareAWall(Usher usher)
    {
        var meeting = new MeetingId("eq-next");
        await usher.MakeWallKey(meeting);
        return $"/meetings/{meeting}/wall/{await usher.WallKey(meeting)}";
    }

    private static async Task Send(Uri host, string by, StreamId to, ICommand command)
    {
        await using var client = await (await HubSession.SignIn(host, by)).Connect();
        var answer = await client.Execute(to, Guid.NewGuid().ToString("N"), command);
        Assert.True(answer.Outcome is ExecuteAnswer.Recorded, $"{command}: {answer}");
    }
}
