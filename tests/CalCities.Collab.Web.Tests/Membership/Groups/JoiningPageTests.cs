using Bunit;
using CalCities.Collab.Cities;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace CalCities.Collab.Groups;

/// <summary>Who can join, on the members' page of a group, and what an upgrade adds to an older league.</summary>
public sealed class JoiningPageTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private static readonly GroupId Clerks = new("city-clerks"), Coast = new("coastal-cities-group"), Latino = new("latino");

    private MemberId clerk, mayor, staff;

    protected override async Task Begin()
    {
        await DoOnce(Clerks, new GroupCommand.Found("City Clerks", GroupKind.Department, LeagueUpgrade.FormerScopes[1]));
        await DoOnce(Coast, new GroupCommand.Found("Coastal Cities Group", GroupKind.Exchange, "Written by staff."));
        await DoOnce(Latino, new GroupCommand.Found("Latino and Latina", GroupKind.Caucus, LeagueUpgrade.FormerScopes[2]));
        var division = await Hub.Found("redwood-empire", "Redwood Empire", GroupKind.Division);
        await DoOnce(new CityId("eureka"), new CityCommand.Register("Eureka", "Humboldt", division));
        await DoOnce(new CityId("eureka"), new CityCommand.Admit(new(1950, 1, 1)));
        await DoOnce(new CityId("arcata"), new CityCommand.Register("Arcata", "Humboldt", division));
        clerk = await Hub.Join("clerk", "Deputy City Clerk", "Eureka");
        mayor = await Hub.Join("mayor", "Mayor", "Eureka");
        staff = await Hub.Join("staff", "Legislative staff", null, Duty.Staff);
        await Hub.CaughtUp();
    }

    [Fact]
    public async Task Staff_open_a_department_to_its_job_titles_and_only_those_who_hold_one_are_offered_Join()
    {
        await SignIn(staff);
        await Shows(await Save(Clerks, "City Clerk\n\n Records Manager "), "form[aria-label='Who can join'] .done", "Saved.");

        await SignIn(mayor);
        var other = Open(Clerks);
        await Shows(other, "#roster", "Roster 0 seated");
        await SignIn(clerk);
        var page = Open(Clerks);
        await Shows(page, "header button.primary", "Join");
        Assert.Empty(other.FindAll("header button.primary"));

        await page.InvokeAsync(() => page.Find("header button.primary").ClickAsync(new()));
        await Shows(page, "header .done", "You have joined.");
        await Shows(page, "#roster", "Roster 1 seated");
        await Shows(page, "header button.primary");
    }

    [Fact]
    public async Task Staff_list_an_exchanges_cities_by_name_and_a_misspelled_one_saves_nothing()
    {
        await SignIn(staff);
        await Shows(await Save(Coast, "Eureka\nArcada"), "#eligible-error", "There is no city “Arcada”. Did you mean Arcata?");
        Assert.False((await FactOf(Coast)).IsOpen);

        var page = await Save(Coast, "City of Eureka\narcata\nEureka");
        await Shows(page, "form[aria-label='Who can join'] .done", "Saved.");
        GoTo("tab=people");
        await Shows(page, "#cities, [aria-labelledby=cities] :is(dt, dd, dl + p)",
            "Cities 2", "Humboldt County", "Arcata*, Eureka", "* Not currently a member of the league.");
    }

    [Fact, OwnHub]
    public async Task An_upgrade_gives_an_older_league_the_new_sentences_and_lists_keeps_what_staff_wrote_and_opens_nothing()
    {
        var groups = Hub.Services.GetRequiredService<GroupQueries>();
        using var upgrade = new LeagueUpgrade(groups, Hub.Dispatcher, NullLogger<LeagueUpgrade>.Instance);

        await upgrade.Run(Xunit.TestContext.Current.CancellationToken);
        await Hub.CaughtUp();

        Assert.Equal(
            [
                ("City Clerks", ScopeOf(Clerks), 0), ("Latino and Latina", ScopeOf(Latino), 0),
                ("Coastal Cities Group", "Written by staff.", 61),
            ],
            (await groups.All()).Where(row => row.Kind != GroupKind.Division).Select(row => (row.Name, row.Scope, row.Cities)));
        var clerks = await FactOf(Clerks);
        Assert.Equal((false, "City Clerk"), (clerks.IsOpen, Assert.Single(clerks.Eligibility!.Titles)));
    }

    private static string ScopeOf(GroupId group) => League.Groups.Single(one => one.Group == group).Scope;

    private async Task<GroupFact> FactOf(GroupId group) => (GroupFact)(await Hub.Grains.GetGrain<IGroupGrain>(group.Value).GetFact()).Fact!;

    private IRenderedComponent<GroupPage> Open(GroupId group, string tab = "people")
    {
        GoTo($"tab={tab}");
        return Render<GroupPage>(p => p.Add(page => page.Slug, group.Value));
    }

    private async Task<IRenderedComponent<GroupPage>> Save(GroupId group, string lines)
    {
        var page = Open(group, "settings");
        await page.WaitForAssertionAsync(() => Assert.NotEmpty(page.FindAll("#eligible")), Patience);
        await page.InvokeAsync(() => page.Find("#eligible").ChangeAsync(new() { Value = lines }));
        await page.InvokeAsync(() => page.Find("form[aria-label='Who can join'] [type=checkbox]").ChangeAsync(new() { Value = true }));
        await page.InvokeAsync(() => page.Find("form[aria-label='Who can join']").SubmitAsync());
        return page;
    }
}
