using Bunit;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Testing;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Members;

public sealed class DirectoryTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private const string OfDavis = "Davis Yolo County · Sacramento Valley";
    private const string OfCanada = "La Cañada Flintridge Los Angeles County · Not a member City Manager";
    private static readonly CityId Davis = new("davis"), Canada = new("la-canada-flintridge");

    private GroupId eq, valley;
    private MemberId mayor, manager;

    protected override async Task Begin()
    {
        eq = await Hub.Found("eq", "Environmental Quality");
        valley = await Hub.Found("sacramento-valley", "Sacramento Valley", GroupKind.Division);
        await DoOnce(Davis, new CityCommand.Register("Davis", "Yolo", valley));
        await DoOnce(Davis, new CityCommand.Admit(new DateOnly(1990, 1, 1)));
        await DoOnce(Canada, new CityCommand.Register("La Cañada Flintridge", "Los Angeles", new("los-angeles-county")));
        await DoOnce(eq, new GroupCommand.Allot(new("sacramento-valley"), 2));
        mayor = await Hub.Join("mayor", "Mayor", "Davis", seats: (valley, Role.Chair));
        manager = await Hub.Join("manager", "City Manager", "La Cañada Flintridge");
        await DoOnce(mayor, new MemberCommand.Sit(new LocalBody(Davis, LocalBody.Council)));
        await DoOnce(eq, new GroupCommand.Appoint(mayor, Role.Member, new("sacramento-valley"), null, NextTerm: false));
        await Hub.CaughtUp();
        await SignIn(manager);
    }

    [Fact]
    public async Task Cities_and_their_people_are_found_by_typing_and_ones_own_city_is_first()
    {
        var page = Render<DirectoryPage>();
        await Shows(page, ".directory > li", OfCanada, $"{OfDavis} Mayor");

        await page.InvokeAsync(() => page.Find("#q").InputAsync("yolo"));
        await Shows(page, ".directory > li", $"{OfDavis} Mayor");
        Assert.EndsWith("/directory?q=yolo", Services.GetRequiredService<NavigationManager>().Uri, StringComparison.Ordinal);

        await page.InvokeAsync(() => page.Find("#q").InputAsync("manager canada"));
        await Shows(page, ".directory > li", OfCanada);
        await page.InvokeAsync(() => page.Find("#q").InputAsync("mayor canada"));
        await Shows(page, "[role=status]", "Nothing found. Try one word of a name, office, city or county.");
    }

    [Fact, OwnHub]
    public async Task Someone_who_joins_is_there_without_searching_again()
    {
        var page = Render<DirectoryPage>();
        await Shows(page, ".directory > li", OfCanada, $"{OfDavis} Mayor");

        await Hub.Join("clerk", "City Clerk", "Davis", Duty.CityClerk);

        await Shows(page, ".directory > li", OfCanada, $"{OfDavis} City Clerk Mayor");
    }

    [Fact, OwnHub]
    public async Task A_long_list_shows_two_screens_at_first_and_the_rest_on_demand()
    {
        for (var i = 0; i <= DirectoryPage.AtFirst; i++)
            await Do(new CityId($"town-{(char)('a' + i)}"), new CityCommand.Register($"Town {(char)('a' + i)}", "Alpine", valley));
        await Hub.CaughtUp();
        Services.GetRequiredService<NavigationManager>().NavigateTo("/directory?q=alpine");
        var page = Render<DirectoryPage>();
        await page.WaitForAssertionAsync(() => Assert.Equal(DirectoryPage.AtFirst, page.FindAll(".directory > li").Count), Patience);
        Assert.Equal("alpine", page.Find("#q").GetAttribute("value"));

        await page.InvokeAsync(() => page.Find(".show-all").ClickAsync());

        Assert.Equal(DirectoryPage.AtFirst + 1, page.FindAll(".directory > li").Count);
    }

    [Fact]
    public async Task A_person_shows_office_city_council_and_seats_with_who_appointed_them()
    {
        var page = Person("mayor");

        await Shows(page, "h1", "Mayor, Davis");
        await Shows(page, ".told > div", "Office Mayor", "City Davis", "Sits on The city council", "Contact Not shown");
        await Shows(page, "[aria-labelledby=seats] li", "Environmental Quality Appointed by: Sacramento Valley Member", "Sacramento Valley President");
        Assert.Equal(["/cities/davis", "/groups/eq", "/groups/sacramento-valley"], page.FindAll("section a").Select(link => link.GetAttribute("href")!), StringComparer.Ordinal);

        await Do(valley, new GroupCommand.VacateSeat(mayor));

        await Shows(page, "[aria-labelledby=seats] li", "Environmental Quality Appointed by: Sacramento Valley Member");
    }

    [Fact, OwnHub]
    public async Task A_suspended_person_is_shown_as_taking_no_part()
    {
        await Do(mayor, new MemberCommand.Suspend("Left office"));

        await Shows(Person("mayor"), ".notice", "This account is suspended.");
    }

    [Theory]
    [InlineData("nobody")]
    [InlineData("a b/c")]
    public async Task Someone_who_is_not_there_says_where_everyone_is(string id) => await Shows(Person(id), "h1", "Person not found");

    private IRenderedComponent<PersonPage> Person(string id) => Render<PersonPage>(p => p.Add(page => page.Id, id));
}
