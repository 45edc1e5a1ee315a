using AngleSharp.Dom;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Rosters;

/// <summary>People get another office or city: their seat on a council, and their seats in the league's groups.</summary>
public sealed class MovesTests(RosterLeague league) : IClassFixture<RosterLeague>
{
    private const string Headings = "email,office,city,body\n", Apply = "Apply these changes";
    private static readonly LocalBody Davis = new(new("davis"), LocalBody.Council);
    private static readonly GroupId Valley = new("sacramento-valley"), Eq = new("eq"), Caucus = new("womens");

    [Theory]
    [InlineData("empty", "")]
    [InlineData("exported", "council")]
    [InlineData("typed", "City Council")]
    public async Task A_council_member_who_becomes_another_city_s_manager_is_on_neither_council(string name, string cell)
    {
        await league.Has($"{name}@x.example", name, "Council Member", "Davis");

        Assert.Equal(
            [
                $"- {name}, Council Member, Davis is no longer an official of Davis.",
                $"- {name}, Council Member, Davis no longer sits on the council of Davis.",
                $"{name}, City Manager, Lodi: office from Council Member to City Manager; city from Davis to Lodi; "
                    + "council or commission from council to none",
            ], await league.Says($"{Headings}{name}@x.example,City Manager,Lodi,{cell}"));
    }

    [Fact]
    public async Task A_council_title_in_another_city_changes_councils_and_one_at_home_keeps_the_seat()
    {
        await league.Has("elected@x.example", "Elected", "Council Member", "Davis");

        Assert.Equal(["Elected, Mayor, Davis: office from Council Member to Mayor"],
            await league.Says($"{Headings}elected@x.example,Mayor,,"));
        Assert.Equal(
            [
                "- Elected, Council Member, Davis is no longer an official of Davis.",
                "- Elected, Council Member, Davis no longer sits on the council of Davis.",
                "Elected, Council Member, Lodi: city from Davis to Lodi; "
                    + "council or commission from the council of Davis to the council of Lodi",
            ], await league.Says($"{Headings}elected@x.example,,Lodi,"));
    }

    [Fact]
    public async Task A_title_that_does_not_say_is_asked_about_and_the_answer_is_applied()
    {
        var member = await league.Has("asked@x.example", "Asked", "Mayor", "Davis");
        const string AtHome = $"{Headings}asked@x.example,Alcalde,Davis,council";

        Assert.Equal(
            [
                "? Line 2: Asked, Mayor, Davis becomes Alcalde, Davis. Are they still on the council of Davis? "
                    + "[Yes, the seat stays] [No, the seat ends]",
            ], await league.Says(AtHome));
        Assert.Contains("- Asked, Mayor, Davis no longer sits on the council of Davis.", await league.Says(AtHome, "No, the seat ends"),
            StringComparer.Ordinal);
        Assert.Equal(
            [
                "? Line 2: Asked, Mayor, Davis becomes Alcalde, Lodi. Are they now on the council of Lodi? "
                    + "[Yes, they sit on it] [No, they don’t]",
            ], await league.Says($"{Headings}asked@x.example,Alcalde,Lodi,council"));

        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);
        await staff.Press(await staff.Press(await Correct(staff, member, "Alcalde", "Davis"), "Yes, the seat stays"), Apply);
        Assert.Equal(("Alcalde", Davis), ((await ProfileOf(member)).Office, (await ProfileOf(member)).Body));
    }

    [Fact]
    public async Task The_preview_lists_her_other_seats_one_is_ended_with_the_move_and_undo_gives_all_back()
    {
        var member = await league.Has("mover@x.example", "Mover", "Council Member", "Davis");
        await league.Host.Do(Valley, new GroupCommand.FillSeat(member, Role.Member));
        await league.Host.Do(Caucus, new GroupCommand.FillSeat(member, Role.Member));
        await league.Host.Do(Eq, new GroupCommand.Appoint(member, Role.Member, new(Valley.Value), null, NextTerm: false));
        await league.CaughtUp();
        var (valley, caucus) = ((await league.ReadGroup(Valley)).Name, (await league.ReadGroup(Caucus)).Name);
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);
        Assert.Empty(ToReview(await Correct(staff, member, "Mayor", "Davis")));

        var page = await Correct(staff, member, "City Manager", "Ventura");

        const string Her = "Mover, City Manager, Ventura, as member of";
        Assert.Equal(
            [
                $"{Her} Environmental Quality. {valley} appointed them, and doesn’t include Ventura.",
                $"{Her} {valley}. The group doesn’t include Ventura.",
                $"{Her} {caucus}.",
            ], ToReview(page));
        page = await staff.Press(page, $"End this seat: {Her} Environmental Quality");
        Assert.Equal(2, ToReview(page).Length);
        Assert.StartsWith("Environmental Quality: 0 of 4 seats filled.", Assert.Single(page.Says("[aria-label=Quorums] li")),
            StringComparison.Ordinal);
        page = await staff.Press(page, Apply);
        Assert.Equal((null, null), ((await ProfileOf(member)).Body, await SeatInCommittee()));
        Assert.Contains(member.Value, (await league.ReadGroup(Valley)).Seats.Keys);

        await staff.Press(page, "Undo");
        Assert.Equal((Davis, new Held(Role.Member, new(Valley.Value), null)), ((await ProfileOf(member)).Body, await SeatInCommittee()));

        async Task<Held?> SeatInCommittee() => (await league.ReadGroup(Eq)).Seats.GetValueOrDefault(member.Value);
    }

    [Fact]
    public async Task A_department_s_seat_is_in_doubt_once_the_office_is_not_one_of_its_titles()
    {
        var (member, managers) = (await league.Has("head@x.example", "Head", "City Manager", "Lodi"), new GroupId("city-managers"));
        await league.Host.Do(managers, new GroupCommand.SetEligibility(new([], ["City Manager"])));
        await league.Host.Do(managers, new GroupCommand.FillSeat(member, Role.Member));
        await league.CaughtUp();

        var preview = await league.Host.Services.Preview($"{Headings}head@x.example,City Attorney,,", false, RosterLeague.Staff);

        Assert.Equal(["The group isn’t for the office of City Attorney."], preview.Changes.ToReview.Select(seat => seat.Doubt));
    }

    [Theory]
    [InlineData("landed", "City Manager", "Davis")]
    [InlineData("stayed", "Council Member", "Lodi")]
    public async Task A_wrong_seat_from_before_is_listed_ended_and_restored_by_undo(string name, string office, string city)
    {
        var member = await league.Has($"{name}@x.example", name, office, city);
        await league.Host.Do(member, new MemberCommand.Sit(Davis));
        await league.CaughtUp();
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);
        var (who, list) = ($"{name}, {office}, {city}", "[aria-label='Council seats to check'] .grow");
        Assert.Contains("Council seats to check", (await staff.Read("/admin")).Says("th .line"), StringComparer.Ordinal);
        var page = await staff.Read("/admin/rosters");
        Assert.Contains($"{who} is counted on the council of Davis.", page.Says(list), StringComparer.Ordinal);

        page = await staff.Press(page, $"Preview ending this seat: {who}");
        Assert.Equal([$"{who} no longer sits on the council of Davis."], page.Says("[aria-label='What is lost'] li"));
        page = await staff.Press(page, Apply);
        Assert.Null((await ProfileOf(member)).Body);
        Assert.DoesNotContain($"{who} is counted on the council of Davis.", page.Says(list), StringComparer.Ordinal);

        await staff.Press(page, "Undo");
        Assert.Equal(Davis, (await ProfileOf(member)).Body);
    }

    private static string[] ToReview(IDocument page) => page.Says("[aria-label='Seats to review'] .grow");

    /// <summary>Through the form for one person, whose field for the council is left as it came.</summary>
    private static async Task<IDocument> Correct(HttpClient staff, MemberId member, string office, string city) => await staff.Press(
        (await staff.Read($"/admin/rosters?person={member}")).QuerySelector("[aria-labelledby=person]")!, "See what would change",
        ("office", office), ("city", city));

    private async Task<Profile> ProfileOf(MemberId member) => (await league.Host.Grains.FactOf(member))!.Profile;
}
