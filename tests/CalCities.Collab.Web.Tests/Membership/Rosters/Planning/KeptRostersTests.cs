using CalCities.Collab.Rosters.Planning;

namespace CalCities.Collab.Rosters;

/// <summary>The 21 rosters beside the project (../shared/rosters), each with all that its preview says.</summary>
public sealed class KeptRostersTests(RosterLeague league) : IClassFixture<RosterLeague>
{
    private const string Ana = "Ana Ruiz, Mayor, Davis", Ben = "Ben Cho, Council Member, Davis", Cara = "Cara Diaz, City Manager, Lodi";
    private const string Vacant = ", appointer not recorded";
    private const string NewAna = $"{Ana}: new, ana.ruiz@davis.test, on the council";
    private const string NewBen = $"{Ben}: new, ben.cho@davis.test, on the council";
    private const string NewCara = $"{Cara}: new, cara.diaz@lodi.test", AnaChairs = $"Public Safety: {Ana}, as chair{Vacant}";
    private const string Nunez = "Ana N\u00FA\u00F1ez, Mayor, La Ca\u00F1ada Flintridge";

    [Theory]
    [InlineData("01-clean.csv", NewAna, NewBen, NewCara, $"Public Safety: {Ana}, as member, appointed by Sacramento Valley",
        $"Public Safety: {Ben}, as vice chair{Vacant}", $"Environmental Quality: {Cara}, as member, appointed by City Managers")]
    [InlineData("02-first-last-columns.csv", NewAna, NewBen, AnaChairs, $"Public Safety: {Ben}, as member{Vacant}",
        "~ The column “Phone” is not kept.")]
    [InlineData("04-city-of-davis.csv", NewAna, AnaChairs)]
    [InlineData("05-titles-above.csv", NewAna, AnaChairs, "~ Lines 1, 2: Rows above the headings are skipped.")]
    [InlineData("06-merged-committee-names.csv", NewAna, NewBen, NewCara, "Dan Ott, Mayor, Lodi: new, dan.ott@lodi.test, on the council",
        "Eve Lau, Council Member, Davis: new, eve.lau@davis.test, on the council", AnaChairs, $"Public Safety: {Ben}, as member{Vacant}",
        $"Public Safety: {Cara}, as member{Vacant}", $"Environmental Quality: Dan Ott, Mayor, Lodi, as chair{Vacant}",
        $"Environmental Quality: Eve Lau, Council Member, Davis, as member{Vacant}",
        "~ Lines 3, 4: The empty group is taken from the row above: Public Safety.",
        "~ Line 6: The empty group is taken from the row above: Environmental Quality.")]
    [InlineData("10-excel-unicode-text-utf16.txt", $"{Nunez}: new, ana.nunez@lcf.test, on the council",
        $"Public Safety: {Nunez}, as member{Vacant}")]
    [InlineData("12-dates-slash.csv", NewAna, AnaChairs,
        "~ Line 2: The date of the term is not needed: a seat counts from now until the group’s next term begins.")]
    [InlineData("17-header-names.csv", NewAna, AnaChairs)]
    [InlineData("19-last-comma-first.csv", NewAna, AnaChairs)]
    [InlineData("20-committee-suffix.csv", NewAna, NewBen, AnaChairs,
        $"Housing, Community, and Economic Development: {Ben}, as member{Vacant}")]
    [InlineData("26-vacant-seat.csv", NewAna, AnaChairs, "~ Line 3: This seat in Public Safety is vacant, so nobody is added for it.")]
    [InlineData("54-real.xlsx", NewAna, $"Public Safety: {Ana}, as member{Vacant}", "~ The column “Term ends” is not kept.",
        "~ Line 1: Rows above the headings are skipped.")]
    public async Task A_roster_is_read_as_it_is_meant(string file, params string[] said) =>
        Assert.Equal(said, await league.Says(Kept(file)));

    [Theory]
    [InlineData("66-nfd-from-mac.csv")]
    [InlineData("67-trailing-commas.csv")]
    [InlineData("68-curly-apostrophe.csv")]
    public async Task Accents_commas_and_apostrophes_make_no_difference(string file) => Assert.Equal(
        [
            $"{Nunez}: new, ana.nunez@lcf.example, on the council", "Ben Cho, City Manager, Lodi: new, ben.cho@lodi.example",
            "Eve Lau, Council Member, Davis: new, eve.lau@davis.example, on the council",
            "Dan Ott, Council Member, District 2, Davis: new, dan.ott@davis.example, on the council",
            $"Public Safety: {Nunez}, as member{Vacant}", $"Public Safety: Dan Ott, Council Member, District 2, Davis, as member{Vacant}",
            $"Environmental Quality: Ben Cho, City Manager, Lodi, as vice chair{Vacant}",
            "Women's: Eve Lau, Council Member, Davis, as member",
        ],
        await league.Says(Kept(file)));

    [Fact]
    public async Task Cities_are_known_in_any_spelling_Carmel_is_asked_for_and_a_county_is_refused()
    {
        var file = Kept("30-city-spellings.csv");

        Assert.Equal(
            [
                "! Line 11, column city: “Sacramento County” is a county, and the league’s members are cities. Name the person’s city.",
                "? Line 10: Which city is “Carmel”? [Carmel-by-the-Sea]",
            ],
            await league.Says(file));
        Assert.Equal(
            [
                "Ventura", "Ventura", "St. Helena", "St. Helena", "La Cañada Flintridge", "South San Francisco", "Davis", "Danville",
                "Carmel-by-the-Sea",
            ],
            from line in await league.Says(file, "Carmel-by-the-Sea", RosterFindings.Out, "Yes, add to the group")
            where line.Contains(": new", StringComparison.Ordinal)
            select line.Split(':')[0].Split(", ")[^1]);
    }

    [Theory]
    [InlineData("46-no-city.csv", "? Line 2: Ana Ruiz, Mayor, ana.ruiz@davis.test has no city. Which is it? [Davis] [No city]",
        "Davis", NewAna, AnaChairs)]
    [InlineData("48-two-chairs.csv",
        $"? Lines 2, 3: Public Safety would have 2 chairs. Who chairs it? Anyone else is a member. "
        + $"[{Ana}] [{Ben}] [They chair it together]",
        Ana, NewAna, NewBen, AnaChairs, $"Public Safety: {Ben}, as member{Vacant}")]
    public async Task What_is_not_sure_is_asked_and_one_press_settles_it(string file, string question, string press, params string[] said)
    {
        Assert.Equal([question], await league.Says(Kept(file)));
        Assert.Equal(said, await league.Says(Kept(file), press));
    }

    [Fact]
    public async Task An_empty_duty_takes_nobodys_rights()
    {
        var (empty, seated) = (Kept("63-empty-duty-cell.csv"), Kept("71-staff-loses-duty.csv"));
        await league.Has("mia@calcities.test", "Mia Staff", "Membership Manager", null, Members.Duty.Staff);
        await league.Has("clerk@davis.test", "Cleo Clerk", "City Clerk", "Davis", Members.Duty.CityClerk);

        Assert.Empty(await league.Says(empty));
        Assert.Equal(
            [
                "Nia New, Mayor, Lodi: new, new.person@lodi.test, on the council",
                $"Public Safety: Mia Staff, Membership Manager, as member{Vacant}",
                $"Public Safety: Nia New, Mayor, Lodi, as member{Vacant}",
            ],
            await league.Says(seated));
    }

    [Fact]
    public async Task A_known_name_with_a_new_address_is_asked_for()
    {
        var file = Kept("70-new-address-same-person.csv");
        // The other files have her as someone new.
        await using var own = new RosterLeague();
        await own.InitializeAsync();
        await own.Has("ana.ruiz@davis.test", "Ana Ruiz", "Mayor", "Davis");
        const string Same = $"The same as {Ana} (ana.ruiz@davis.test)";

        Assert.Equal(
            [
                "? Line 2: Ana Ruiz has the new address ana.ruiz@cityofdavis.test. Is this someone who has an account? "
                + $"[{Same}] [Another person]",
            ],
            await own.Says(file));
        Assert.Equal(
            [
                $"- {Ana} can no longer sign in with ana.ruiz@davis.test, is signed out, "
                + "and will need new passkeys, calendar links and tokens.",
                $"{Ana}: email from ana.ruiz@davis.test to ana.ruiz@cityofdavis.test", AnaChairs,
            ],
            await own.Says(file, Same));
        Assert.Equal([$"{Ana}: new, ana.ruiz@cityofdavis.test, on the council", AnaChairs], await own.Says(file, "Another person"));
    }

    private static byte[] Kept(string file)
    {
        var path = Repository.Shared("rosters", file);
        Assert.SkipWhen(path is null, $"../shared/rosters/{file} is absent.");
        return File.ReadAllBytes(path);
    }
}
