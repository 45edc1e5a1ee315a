using CalCities.Collab.Groups;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Rosters;

/// <summary>What the preview asks, assumes and warns of. Each test that changes the hub has people and a group of its own.</summary>
public sealed partial class RosterPageTests
{
    private const string Vacant = ", appointer not recorded";
    private const string Mayor = "Mayor, Davis: new, a@x.example, on the council";
    private const string Seated = $"Public Safety: Mayor, Davis, as member{Vacant}";

    [Theory]
    [InlineData("email,office,city\na@x.example,Mayor,Daviss", "? Line 2: Which city is “Daviss”? [Davis]", "Davis", Mayor)]
    [InlineData("email,office\na@x.example,Mayor", "? Line 2: Mayor, a@x.example has no city. Which is it? [No city]",
        "City of Davis", Mayor)]
    [InlineData("email,city\na@x.example,Davis",
        "? Line 2: Someone new needs an office, such as Mayor, and the file gives none. [Call it “City official”]",
        "Call it “City official”", "City official, Davis: new, a@x.example")]
    [InlineData("email,office,city,group\na@x.example,Mayor,Davis,Public Saftey",
        "? Line 2: Which group is “Public Saftey”? [Public Safety]",
        "Public Safety", Mayor, Seated)]
    [InlineData("email,office,city,group\na@x.example,Mayor,Davis,ps\nb@x.example,Mayor,Lodi,",
        "? Line 3: The group is empty. Is it the one filled in above? [Yes, the group above] [No seat]",
        "No seat", Mayor, "Mayor, Lodi: new, b@x.example, on the council", Seated)]
    [InlineData("2026 Public Safety Roster\nemail,office,city\na@x.example,Mayor,Davis",
        "? Line 3: A title names Public Safety. Are these its seats? [Yes, seat them] [No seat]",
        "Yes, seat them", Mayor, Seated, "~ Line 1: Rows above the headings are skipped.")]
    public async Task Nothing_is_planned_until_the_question_is_answered(string text, string question, string press, params string[] said)
    {
        Assert.Equal([question], (await league.Says(text)).Where(line => line[0] != '~'));
        Assert.Equal(said, await league.Says(text, press));
    }

    [Fact]
    public async Task A_typed_answer_that_is_no_city_is_asked_again_with_the_reason() => Assert.Equal(
        ["? Line 2: Which city is “Daviss”? There is no city “Reno”. Spell it as in the directory. [Davis]"],
        await league.Says("email,office,city\na@x.example,Mayor,Daviss", "Reno"));

    [Fact]
    public async Task A_workbook_with_two_rosters_asks_which_and_one_with_notes_does_not()
    {
        var two = SomeWorkbook.Of([("A", Sheet("Lodi")), ("B", Sheet("Davis"))]);

        Assert.Equal(["? The workbook has 2 sheets. Which one should be imported? [A] [B]"], await league.Says(two));
        Assert.Equal([Mayor], await league.Says(two, "B"));
        Assert.Equal([Mayor], await league.Says(SomeWorkbook.Of([("Notes", SomeWorkbook.Rows("Kept by staff")), ("B", Sheet("Davis"))])));

        static string Sheet(string city) => SomeWorkbook.Rows("Email|Title|City", $"a@x.example|Mayor|{city}");
    }

    [Fact]
    public async Task A_new_chair_is_held_against_the_one_who_sits_and_both_keep_their_appointer()
    {
        var sitting = await league.Has("sitting@x.example", "Old Chair", "Mayor", "Lodi");
        var rising = await league.Has("rising@x.example", "New Chair", "Mayor", "Davis");
        await league.Host.Do(new GroupId("rt"), new GroupCommand.Appoint(sitting, Role.Chair, new("sacramento-valley"), null, false));
        await league.Host.Do(new GroupId("rt"), new GroupCommand.Appoint(rising, Role.Member, new("sacramento-valley"), null, false));
        const string By = "appointed by Sacramento Valley";

        Assert.Equal(
            [
                "- Old Chair, Mayor, Lodi is no longer chair of Revenue and Taxation.",
                $"Revenue and Taxation: New Chair, Mayor, Davis, as chair, {By} (was member, {By})",
                $"Revenue and Taxation: Old Chair, Mayor, Lodi, as member, {By} (was chair, {By})",
                "~ Line 2: Without an email address, the person is found by name and city.",
            ],
            await league.Says("name,city,committee,role\n\"Chair, New\",Davis,Revenue & Taxation,Chairwoman", "New Chair, Mayor, Davis"));
    }

    [Fact]
    public async Task A_date_means_the_next_term_on_its_first_day_and_is_asked_for_on_any_other()
    {
        await league.Host.Do(new GroupId("cs"), new GroupCommand.PlanTerm("2090–91", California.At(new(2090, 10, 9), new(12, 0))));
        const string Row = "email,office,city,group,appointer,term\na@x.example,Mayor,Davis,cs,Sacramento Valley Division,";
        const string Next = "Community Services (2090–91): Mayor, Davis, as member, appointed by Sacramento Valley";

        Assert.Equal([Mayor, Next], await league.Says($"{Row}2090-91"));
        Assert.Equal(
            [Mayor, Next, "~ Line 2: The date is the first day of 2090–91, so the seat is in that term."],
            await league.Says($"{Row}10/9/2090"));
        Assert.Equal(
            ["? Line 2: Which term of Community Services does Sep 10, 2090 mean? [The current term] [2090–91, from Oct 9, 2090]"],
            await league.Says($"{Row}9/10/2090"));
        Assert.Equal(
            [
                "? Line 2: Which term of Community Services does 10/09/2090 mean? [The current term] [2090–91, from Oct 9, 2090]",
                "? Line 3: Which term of Community Services does Dec 31, 2090 mean? [The current term] [2090–91, from Oct 9, 2090]",
            ],
            await league.Says($"{Row}10/09/2090\nb@x.example,Mayor,Lodi,cs,Sacramento Valley Division,31/12/2090"));
    }

    [Fact]
    public async Task An_export_that_comes_back_leaves_alone_what_the_first_release_kept_as_it_was_typed()
    {
        var member = await league.Has("typed@x.example", "Nun\u0303ez, Eve", "Mayor’s Deputy", "Nowhere");
        var row = $"typed@x.example,\"Nun\u0303ez, Eve\",Mayor's Deputy,Nowhere,,,,,,,,{member}\r\n";

        Assert.Empty(await league.Says($"\uFEFF{string.Join(',', RosterFile.Columns)}\r\n{row}"));
    }
}
