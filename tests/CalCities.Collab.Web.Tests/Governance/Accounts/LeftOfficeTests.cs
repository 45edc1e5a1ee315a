using CalCities.Collab.Applications;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Elections;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.PolicyAreas;
using CalCities.Collab.Rosters;
using CalCities.Collab.Sessions;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Accounts;

/// <summary>Staff record on the whole program that an official has left office.</summary>
public sealed class LeftOfficeTests(RosterLeague league) : IClassFixture<RosterLeague>
{
    private const string Record = "Record that they left office", Ends = "[aria-label='What ends'] li";

    private static readonly GroupId Eq = new("eq"), Valley = new("sacramento-valley");
    private static readonly CityId Davis = new("davis");

    [Fact]
    public async Task The_step_shows_and_ends_all_that_she_holds_tells_her_city_s_clerk_and_can_be_undone()
    {
        var mayor = await league.Has("mayor@davis.example", "Sample One", "Mayor", "Davis");
        var clerk = await league.Has("clerk@davis.example", "Sample Two", "City Clerk", "Davis", Duty.CityClerk);
        await GiveHerEverything(mayor, clerk);
        using var hers = await league.Host.Browser(mayor);
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);
        Assert.Contains("Seats in the next term", (await staff.Read($"/people/{mayor}")).Says("h2"), StringComparer.Ordinal);

        var page = await staff.Read($"/admin/accounts/left?member={mayor}");
        string[] seats =
        [
            "Environmental Quality: Member", "Environmental Quality, next term: Member", "Sacramento Valley: Member, Secretary",
            "General Assembly: Delegate", "Seat on the council of Davis",
        ];
        Assert.Equal(
            [.. seats, "Nomination for President of Sacramento Valley", "Application for “Committees”", "Signed in on 1 device"],
            page.Says(Ends));
        page = await staff.Press(page, Record);

        Assert.Empty(page.Says("[aria-label='What is left'] li"));
        Assert.Null(await Presence.ProfileOf(league.Host.Grains, mayor));
        using var clerks = await league.Host.Browser(clerk);
        await league.CaughtUp();
        Assert.Contains("Davis has no voting delegate in the General Assembly now.", (await clerks.Read("/inbox")).Body!.TextContent,
            StringComparison.Ordinal);

        page = await staff.Press(page, "Undo: they are still in office");

        Assert.Equal(seats, page.Says("[aria-label='What they hold'] li"));
        Assert.NotNull(await Presence.ProfileOf(league.Host.Grains, mayor));
    }

    [Fact]
    public async Task A_roster_marks_a_suspended_member_and_the_step_can_end_what_an_earlier_one_left()
    {
        var (member, safety) = (await league.Has("gone@lodi.example", "Sample Three", "Mayor", "Lodi"), new GroupId("ps"));
        await league.Host.Do(safety, new GroupCommand.FillSeat(member, Role.Partner));
        await league.Host.Do(member, new MemberCommand.Suspend("Resigned"));
        await league.CaughtUp();
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);
        Assert.Contains("Account suspended", (await staff.Read("/groups/ps?tab=people")).Says(".roster .chip"), StringComparer.Ordinal);
        using var browser = await league.Host.Browser(member);
        await league.Host.Do(member, new MemberCommand.LeaveOffice([], [], []));
        await league.CaughtUp();

        var page = await staff.Read($"/admin/accounts/left?member={member}");
        Assert.Equal(["Signed in on 1 device"], page.Says("[aria-label='What is left'] li"));
        page = await staff.Press(page, "End the rest");

        Assert.Empty(page.Says("[aria-label='What is left'] li"));
        Assert.Empty((await league.ReadGroup(safety)).Seats);
    }

    [Fact]
    public async Task A_lobbyist_stops_leading_her_bills_and_areas_and_gets_them_back_after_an_undo()
    {
        var lobbyist = await league.Has("lobbyist@league.example", "Sample Four", "Lobbyist", null, Duty.Staff);
        var bill = SomeBills.Number.Id;
        var housing = new GroupId("hced");
        var review = new BillReviewId(SomeBills.Number.Years);
        await league.Host.Do(bill, new BillCommand.Observe(SomeBills.Observed));
        await Do(lobbyist, review, (BillReviewCommand)new BillReviewCommand.Assign([bill], lobbyist));
        var rules = AreaRules.None with { Lead = lobbyist };
        await Do(lobbyist, AreaRulesId.League, (AreaRulesCommand)new AreaRulesCommand.Set(housing, rules, 0));
        await league.Host.Do(new GroupId("cs"), new GroupCommand.NameLobbyist(new(lobbyist, "")));
        await league.CaughtUp();
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);
        var areas = league.Host.Services.GetRequiredService<PolicyAreaQueries>();
        var cancel = TestContext.Current.CancellationToken;
        string[] leads = [$"Lead lobbyist for {(await league.ReadGroup(housing)).Name}", "Lead lobbyist on AB 9001"];

        var page = await staff.Read($"/admin/accounts/left?member={lobbyist}");
        Assert.Equal(leads, page.Says(Ends));
        Assert.Contains("Community Services will have no lobbyist until you name one.", page.Says("main p"), StringComparer.Ordinal);
        page = await staff.Press(page, Record);

        Assert.Null((await areas.Of(bill, cancel)).Lead);
        Assert.Null(await areas.LeadOf(housing, cancel));

        page = await staff.Press(page, "Undo: they are still in office");

        Assert.Equal(leads, page.Says("[aria-label='What they hold'] li"));
    }

    [Fact]
    public async Task Staff_are_told_to_replace_the_inspector_of_an_election_that_is_not_secret()
    {
        var inspector = await league.Has("inspector@lodi.example", "Sample Five", "City Clerk", "Lodi");
        var plan = new ElectionPlan(new("womens"), "Officers", [new("President", 1, Role.Chair)],
            null, false, ElectionMethod.Plurality, TieBreak.Lot, false, 1, false, null, null, [inspector]);
        await Do(RosterLeague.Staff.Member, new ElectionId("inspected"), (ElectionCommand)new ElectionCommand.Plan(plan));
        await league.CaughtUp();
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);

        var page = await staff.Read($"/admin/accounts/left?member={inspector}");

        var warning = $"They are an inspector of “Officers” in {(await league.ReadGroup(plan.Group)).Name}. "
            + "The hub can’t choose a successor. Name one in the election’s plan before voting opens.";
        Assert.Contains(warning, page.Says("main p"), StringComparer.Ordinal);
    }

    private async Task GiveHerEverything(MemberId mayor, MemberId alternate)
    {
        var today = California.Day(TestClock.Now);
        await league.Host.Do(GroupId.Assembly, new GroupCommand.Found("General Assembly", GroupKind.GeneralAssembly, ""));
        await league.Host.Do(Davis, new CityCommand.Admit(today.AddDays(-1)));
        await league.Host.Do(Davis, new CityCommand.Designate(mayor, [alternate], today.AddDays(-1)));
        await league.Host.Do(Eq, new GroupCommand.PlanTerm("Next", TestClock.Now.AddYears(1)));
        foreach (var isNext in new[] { false, true })
            await league.Host.Do(Eq, new GroupCommand.Appoint(mayor, Role.Member, new(Valley.Value), null, isNext));
        await league.Host.Do(Valley, new GroupCommand.FillSeat(mayor, Role.Member));
        await league.Host.Do(Valley, new GroupCommand.NameSecretary(mayor));
        await league.CaughtUp();

        var (staff, election, round) = (RosterLeague.Staff.Member, new ElectionId("officers"), new RoundId("committees"));
        await Do(staff, election, (ElectionCommand)new ElectionCommand.Plan(new(Valley, "Officers", [new("President", 1, Role.Chair)],
            null, false, ElectionMethod.Plurality, TieBreak.Lot, false, 1, false, null, null, [])));
        await Do(mayor, election, (ElectionCommand)new ElectionCommand.Nominate(0, mayor, false));
        GroupId[] offered = [new("rt")];
        var plan = new RoundPlan("Committees", Purpose.PolicyCommittees, [.. offered], today.AddDays(-1), today.AddDays(9), false);
        await Do(staff, round, (RoundCommand)new RoundCommand.Open(plan));
        await Do(mayor, round, (RoundCommand)new RoundCommand.Apply(Davis, [.. offered], [Valley], "Ten years of budgets.", false));
        await league.CaughtUp();
    }

    private async Task Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand =>
        Assert.IsType<Outcome.Recorded>(await league.Host.Dispatcher.Execute(
            Caller.InProcess(by), to, new($"{Guid.NewGuid()}"), command, TestContext.Current.CancellationToken));
}
