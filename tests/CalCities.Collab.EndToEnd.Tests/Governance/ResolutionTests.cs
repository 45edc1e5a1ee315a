using CalCities.Collab.Cities;
using CalCities.Collab.Conferences;
using CalCities.Collab.Demo;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using Microsoft.Playwright;
using static CalCities.Collab.MeetingSteps;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>The demonstration's conference, on a hub of its own: its meetings are held.</summary>
public sealed class ResolutionTests(Chromium chromium)
{
    private const string Pasted = "WHEREAS,\tstorm drains are old; and\r\n\r\nRESOLVED, that the league asks for a fund within 60 days.";

    private static readonly ConferenceId Annual = new("annual");
    private static readonly GroupId Eq = new("eq"), Committee = new("general-resolutions-committee");
    private static readonly VisitorSettings Phone = new(390, 844);

    [Fact]
    public async Task A_draft_passes_two_committees_is_amended_on_the_floor_and_stands_in_the_minutes_as_adopted()
    {
        await using var database = await HubDatabase.ForDemonstration();
        await using var host = await WholeHost.StartDemo(database);
        await using var sponsor = await Visit(host, "eq-member-01", "/resolutions");
        await sponsor.Page.GetByRole(AriaRole.Link, new() { Name = "Draft a resolution" }).ClickAsync();
        await sponsor.Page.GetByLabel("Title").FillAsync("Storm drains");
        await sponsor.Page.GetByLabel("Whereas and resolved clauses").FillAsync(Pasted);
        await sponsor.Page.GetByLabel("It amends the bylaws").CheckAsync();
        await Button(sponsor, "Save the draft").DblClickAsync();
        await Expect(Part(sponsor, "Concurrence")).ToContainTextAsync("0 cities of the 5 needed");
        await As(host.Address, "staff", Annual.Stream, [.. Enumerable.Range(2, 4).Select(n => Paper(3, $"eq-member-0{n}"))]);
        await using var other = await Visit(host, "rt-member-01", "/conferences/annual/3", Phone);
        await other.Page.GetByRole(AriaRole.Button, new() { Name = "Concur for" }).ClickAsync();
        await Expect(Part(sponsor, "Concurrence")).ToContainTextAsync("5 cities of the 5 needed");
        Assert.Empty(await sponsor.SeriousBarriers());
        await Press(sponsor, "Submit it");

        var starts = TestClock.Now.AddHours(80);
        await As(host.Address, "clerk", new MeetingId("eq-soon").Stream,
            new MeetingCommand.Schedule(Eq, "Committee meeting", false, starts, new("1400 K Street", "", "", "", false)));
        await using var president = await Visit(host, "board-president", "/conferences/annual/3");
        await president.Page.GetByLabel("Environmental Quality").CheckAsync();
        await Press(president, "Refer it");
        await Expect(Part(sponsor, "Trail").GetByRole(AriaRole.Link)).ToHaveAttributeAsync("href", "/meetings/eq-soon");
        await As(host.Address, "clerk", new MeetingId("eq-soon").Stream, new MeetingCommand.PostAgenda());
        await Approve(host, Eq, "eq-soon", "eq-chair", "eq-member-02");
        await Expect(Part(sponsor, "Trail")).ToContainTextAsync("Next: General Resolutions Committee");
        await Approve(host, Committee, "resolutions-next", "board-member-01", "board-member-02");
        await Expect(Part(sponsor, "Trail")).Not.ToContainTextAsync("Next: General Resolutions Committee");
        await Expect(Part(sponsor, "Trail")).ToContainTextAsync("Next: General Assembly");

        var (mover, seconder) = await OpenTheAssembly(host, president, "Storm drains");
        await using var firstPhone = mover;
        await using var secondPhone = seconder;
        await using var wall = await Visit(host, "clerk", "/meetings/assembly-next/screen");
        await Move(mover, "Adopt Resolution 3", seconder);
        await Choose(mover, "Move", "Motion to amend");
        await mover.Page.GetByLabel("Line to change").SelectOptionAsync("2");
        await mover.Page.GetByLabel("Line 2 should read").FillAsync("RESOLVED, that the league asks for a fund within 90 days.");
        await Expect(mover.Page.Locator(".preview ins")).ToContainTextAsync("90");
        Assert.Empty(await mover.SeriousBarriers());
        await Press(mover, "Move it");
        await Expect(wall.Page.Locator("del")).ToContainTextAsync("60");
        await Expect(Part(seconder, "On the floor").Locator("ins")).ToContainTextAsync("90");
        await Press(seconder, "Second");
        await Carry(president, mover, seconder);
        await Open(seconder, "Read the resolution as amended");
        await Expect(Part(seconder, "On the floor").Locator(".lines")).ToContainTextAsync("within 90 days.");
        await Carry(president, mover, seconder);

        await Expect(Part(sponsor, "Trail")).ToContainTextAsync("General Assembly adopted it as amended, 2–0.");
        await other.SignIn("staff", "/admin/library?conference=annual&resolution=3");
        await Press(other, "Preview");
        await Press(other, "Publish this edition");
        await Expect(other.Page.GetByRole(AriaRole.Alert)).ToContainTextAsync(ConferenceRefusals.StillSitting.Sentence);
        await sponsor.Page.GotoAsync("/meetings/assembly-next/record");
        await Expect(sponsor.Page.GetByRole(AriaRole.Main)).ToContainTextAsync("to strike “60” and insert “90” on line 2");
        await Expect(sponsor.Page.Locator(".decided")).ToContainTextAsync(
        [
            "Resolution 3 as adopted:", "1. WHEREAS, storm drains are old; and",
            "2. RESOLVED, that the league asks for a fund within 90 days.",
        ]);
        await Task.WhenAll(sponsor.Leave(), other.Leave(), president.Leave(), mover.Leave(), seconder.Leave(), wall.Leave());
    }

    [Fact]
    public async Task A_petition_gets_its_48th_signature_and_stays_open_in_public_after_the_Assembly_refers_it()
    {
        await using var database = await HubDatabase.ForDemonstration();
        await using var host = await WholeHost.StartDemo(database);
        await As(host.Address, "staff", Annual.Stream, Paper(2, "delegate-003"), Paper(2, "delegate-004"));
        await using var president = await Visit(host, "board-president", "/conferences/annual/2");
        await using var signer = await Visit(host, "delegate-001", "/conferences/annual/2", Phone);
        await Expect(Part(president, "Signatures")).ToContainTextAsync("47 cities of the 48 needed");
        await signer.Page.GetByRole(AriaRole.Button, new() { Name = "Sign for" }).DblClickAsync();
        await Expect(Part(president, "Signatures")).ToContainTextAsync("48 cities of the 48 needed");
        await Expect(Part(president, "Trail")).ToContainTextAsync("It qualified by petition.");
        await Open(signer, "Record or change it");
        await signer.Page.GetByLabel("How to vote").FillAsync("Vote to refer it");
        await Press(signer, "Save the instruction");

        var (mover, seconder) = await OpenTheAssembly(host, president, "smallest cities");
        await using var firstPhone = mover;
        await using var secondPhone = seconder;
        await Expect(Part(mover, "On the floor")).ToContainTextAsync("Vote to refer it");
        await Choose(mover, "Move", "Motion to refer");
        await mover.Page.Locator("#destination").SelectOptionAsync("gtlr");
        await Press(mover, "Move it");
        await Press(seconder, "Second");
        await Expect(Part(seconder, "On the floor")).Not.ToContainTextAsync("Vote to refer it");
        await Carry(president, mover, seconder);
        await Expect(signer.Page.GetByText("Referred, still open")).ToBeVisibleAsync();

        await using var anyone = await chromium.Visit(host.Address, Phone);
        await anyone.Page.GotoAsync("/resolutions/annual/2");
        await Expect(Part(anyone, "Trail")).ToContainTextAsync("Next: Governance");
        Assert.DoesNotContain("Vote to refer it", await anyone.Page.ContentAsync(), StringComparison.Ordinal);
        await Expect(await anyone.Page.APIRequest.GetAsync("/resolutions/annual/packet.pdf")).ToBeOKAsync();
        await Task.WhenAll(signer.Leave(), president.Leave(), mover.Leave(), seconder.Leave(), anyone.Leave());
    }

    [Fact]
    public async Task The_desk_hands_a_citys_vote_to_its_alternate_and_reports_that_in_the_minutes()
    {
        await using var database = await HubDatabase.ForDemonstration();
        await using var host = await WholeHost.StartDemo(database);
        var alternate = Personas.Find("eq-member-01")!;
        var named = Personas.Delegates.Single(one => one.City == alternate.City);
        var yesterday = California.Day(TestClock.Now).AddDays(-1);
        await AsStaff(host.Address, CityId.OfName(named.City!).Stream,
            new CityCommand.Designate(new(named.Slug), [new(alternate.Slug)], yesterday));
        await Convene(host, GroupId.Assembly, "assembly-next", "board-president", named.Slug, "delegate-001", "delegate-002");
        await using var desk = await Visit(host, "clerk", "/meetings/assembly-next/credentials");
        await Expect(Part(desk, "Delegations")).ToContainTextAsync("476 found");
        await desk.Page.GetByLabel("City or name").FillAsync(alternate.DisplayName);
        await desk.Page.GetByRole(AriaRole.Button, new() { Name = "Hand the vote over" }).ClickAsync();
        await Expect(Part(desk, "Credentials report")).ToContainTextAsync("3 of 476 member cities, 1 of them by an alternate");
        await Press(desk, "Put it in the minutes");
        await Expect(desk.Page.GetByText("The report is in the minutes.")).ToBeVisibleAsync();
        await desk.Page.GetByRole(AriaRole.Button, new() { Name = "Checked in by mistake" }).ClickAsync();
        await Expect(Part(desk, "Credentials report")).ToContainTextAsync("2 of 476 member cities, 0 of them by an alternate");
        await desk.Page.GotoAsync("/meetings/assembly-next/record");
        await Expect(desk.Page.GetByRole(AriaRole.Main)).ToContainTextAsync("1 of them by an alternate");
        await desk.Leave();
    }

    private static ConferenceCommand.Sign Paper(int number, string persona) => new(number, 1, CityId.OfName(Personas.Find(persona)!.City!));

    private static async Task Convene(WholeHost host, GroupId group, string meeting, string chair, params string[] present)
    {
        await TwoMakeAQuorum(host.Address, group);
        var checkIns = present.Select(one => new MeetingCommand.CheckIn(new MemberId(one), new MemberId(one), IsRemote: false));
        await As(host.Address, chair, new MeetingId(meeting).Stream,
            [new MeetingCommand.OpenRoll(group), .. checkIns, new MeetingCommand.CallToOrder()]);
    }

    private static async Task Call(Visitor chair, string words)
    {
        await CallItem(chair, await PlaceOf(chair, words)).ClickAsync();
        await Press(chair, "Continue to the report");
    }

    private static async Task Move(Visitor mover, string motion, Visitor seconder)
    {
        await Choose(mover, "Move", $"{motion}$");
        await (await seconder.Page.Locator(".chair-stage").CountAsync() > 0 ? ChairSeconds(seconder) : Press(seconder, "Second"));
    }

    private static async Task Carry(Visitor chair, params Visitor[] voters)
    {
        await Press(chair, "Open the roll call");
        foreach (var voter in voters)
        {
            await Part(voter, "Vote").GetByRole(AriaRole.Button, new() { Name = "Yes", Exact = true }).ClickAsync();
            await Expect(Part(voter, "Vote")).ToContainTextAsync("receipt", new() { IgnoreCase = true });
        }

        await Press(chair, "Close the vote");
        await Expect(Button(chair, "Close the vote")).ToHaveCountAsync(0);
    }

    private async Task Approve(WholeHost host, GroupId group, string meeting, string presiding, string moving)
    {
        await Convene(host, group, meeting, presiding, presiding, moving);
        await using var chair = await Visit(host, presiding, $"/meetings/{meeting}");
        await using var member = await Visit(host, moving, $"/meetings/{meeting}", Phone);
        await Call(chair, "Storm drains");
        await Move(member, "Approve Resolution 3", chair);
        await Carry(chair, member, chair);
        await Task.WhenAll(chair.Leave(), member.Leave());
    }

    /// <summary>The president calls the item with these words, before two delegates on their phones.</summary>
    private async Task<(Visitor Mover, Visitor Seconder)> OpenTheAssembly(WholeHost host, Visitor president, string words)
    {
        const string Address = "/meetings/assembly-next";
        await Convene(host, GroupId.Assembly, "assembly-next", "board-president", "delegate-001", "delegate-002");
        await president.Page.GotoAsync(Address);
        await Call(president, words);
        return (await Visit(host, "delegate-001", Address, Phone), await Visit(host, "delegate-002", Address, Phone));
    }

    private async Task<Visitor> Visit(WholeHost host, string persona, string page, VisitorSettings? settings = null)
    {
        var visitor = await chromium.Visit(host.Address, settings);
        await visitor.SignIn(persona, page);
        return visitor;
    }
}
