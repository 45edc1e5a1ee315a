using System.Text;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using CalCities.Collab.Accounts;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Spreadsheets;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Rosters;

/// <summary>The page of rosters and the invitation form, as a browser without scripts uses them.</summary>
public sealed partial class RosterPageTests(RosterLeague league) : IClassFixture<RosterLeague>, IAsyncLifetime
{
    private const string Apply = "Apply these changes", Started = "The import has started. See its status under Imports.";

    private HttpClient browser = null!;

    public async ValueTask InitializeAsync() => browser = await league.Host.Browser(RosterLeague.Staff.Member);

    public ValueTask DisposeAsync()
    {
        browser.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task Questions_are_answered_a_line_is_left_out_and_two_presses_import_once()
    {
        var page = await Upload(
            "email,name,office,city\nsea@x.example,<b>Sea</b>,Mayor,Carmel\nvine@lodi.example,Vine,Mayor,\nbad,Bad,Mayor,Lodi");
        Assert.DoesNotContain(Apply, page.Says("button"));

        page = await Press(await Press(page, "Leave line 4 out"), "Carmel-by-the-Sea (proposed)");
        page = await Press(page, "Lodi (proposed)");

        Assert.Equal(
            [
                "<b>Sea</b>, Mayor, Carmel-by-the-Sea: new, sea@x.example, on the council",
                "Vine, Mayor, Lodi: new, vine@lodi.example, on the council",
            ],
            page.Says("[aria-label=People] li"));
        Assert.Contains("Leave line 4 out", (await Press(page, "Change Line 4:")).Says("button"));
        Assert.Equal([Started], (await Press(page, Apply)).Says("p.notice"));
        Assert.Equal([Started], (await Press(page, Apply)).Says("p.notice"));
        Assert.Equal("Vine, Mayor, Lodi", await NameOf("vine@lodi.example"));
    }

    [Fact]
    public async Task The_list_of_imports_agrees_with_the_answer_without_a_reload()
    {
        var page = await Press(await Upload("email,office,city\nundone@x.example,Treasurer,Davis"), Apply);
        Assert.Equal("Imported.", page.Says("#last-imports .line")[0]);

        page = await Press(page, "Undo");

        Assert.Equal(["The import is undone."], page.Says("p.notice"));
        Assert.Equal("Taken back.", page.Says("#last-imports .line")[0]);
        Assert.Empty(page.Says("[data-renews]"));
    }

    [Fact]
    public async Task All_proposals_are_accepted_with_one_press()
    {
        var page = await Press(await Upload("email,office\nm@davis.example,Mayor\nm@lodi.example,Mayor"), "Accept the 2 proposals below");

        Assert.Equal(["Mayor, Davis: new, m@davis.example, on the council", "Mayor, Lodi: new, m@lodi.example, on the council"],
            page.Says("[aria-label=People] li"));
    }

    [Fact]
    public async Task What_the_hub_would_do_beyond_the_preview_is_not_done_but_shown_as_lost()
    {
        var page = await Upload("email,office,city,group\nonly@x.example,Mayor,Davis,hced", ("whole", "true"));
        var late = await league.Has("late@x.example", "Late Comer", "Mayor", "Lodi");
        await league.Host.Do(new GroupId("hced"), new GroupCommand.FillSeat(late, Role.Member));

        page = await Press(page, Apply);

        Assert.Equal([RosterFileRefusals.ChangedSince.Sentence], page.Says("main p.refusal"));
        Assert.Equal(
            ["Late Comer, Mayor, Lodi loses the seat as member of Housing, Community, and Economic Development."],
            page.Says(".refusal li"));
        Assert.Equal([late.Value], (await league.ReadGroup(new("hced"))).Seats.Keys);
    }

    [Fact]
    public async Task None_takes_a_duty_and_a_seat_away_in_words()
    {
        var member = await league.Has("leaves@x.example", "Lee Ving", "Analyst", null, Duty.Staff);
        await league.Host.Do(new GroupId("womens"), new GroupCommand.FillSeat(member, Role.Clerk));

        var page = await Upload("email,duty,group,role\nleaves@x.example,none,Women’s Caucus,None");

        Assert.Equal(
            ["Lee Ving, Analyst loses the duty staff and its rights.", "Lee Ving, Analyst loses the seat as clerk of Women's."],
            page.Says(".refusal li"));
    }

    [Fact]
    public async Task The_preview_names_the_duty_that_someone_suspended_comes_back_with()
    {
        var member = await league.Has("back@x.example", "Bea Back", "Analyst", null, Duty.Staff);
        await league.Host.Do(member, new MemberCommand.Suspend("Left"));
        await league.CaughtUp();

        Assert.Equal(
            [
                "+ Bea Back, Analyst is suspended now, and can sign in again with the duty staff and its rights.",
                "Bea Back, Analyst: account from suspended to active",
            ],
            await league.Says("email,office\nback@x.example,Analyst", "Reinstate them"));
    }

    [Fact]
    public async Task Columns_that_were_matched_by_hand_are_remembered_for_the_next_file_with_those_headings()
    {
        var page = await Upload("Who,Is,Of,Write to\nAl One,Mayor,Davis,one@x.example");
        foreach (var (list, kind) in page.QuerySelectorAll<IHtmlSelectElement>("[name=column]").Zip(["name", "office", "city"]))
            list.Value = kind;
        Assert.Equal(["Al One, Mayor, Davis: new, one@x.example, on the council"],
            (await Press(page, "Save the columns")).Says("[aria-label=People] li"));

        page = await Upload("WHO;IS;OF;WRITE TO\nBo Two;Mayor;Lodi;two@x.example");

        Assert.Equal(["Bo Two, Mayor, Lodi: new, two@x.example, on the council"], page.Says("[aria-label=People] li"));
    }

    [Fact]
    public async Task One_person_is_corrected_in_a_form_that_keeps_what_was_refused()
    {
        var member = await league.Has("form@x.example", "Fay Form", "Mayor", "Lodi");
        var page = await browser.Read($"/admin/rosters?person={member}");

        page = await Press(Form(page), "See what would change", ("name", "Pen\u0303a, Fay"), ("city", "Yolo County"));
        Assert.Single(page.Says("[aria-label=Problems] li"));
        page = await Press(Form(page), "See what would change", ("city", "City of Davis"), ("body", "City Council"));
        await Press(page, Apply);

        Assert.Equal("Fay Pe\u00F1a, Mayor, Davis", await NameOf("form@x.example"));

        static IElement Form(IDocument page) => page.QuerySelector("[aria-labelledby=person]")!;
    }

    [Fact]
    public async Task A_refused_upload_keeps_its_checkbox_and_says_why_beside_the_file()
    {
        var page = await Upload("", ("whole", "on"));

        Assert.Equal([$"file: {RosterFileRefusals.Unreadable.Sentence}"], page.Errors());
        Assert.True(page.QuerySelector<IHtmlInputElement>("[name=whole]")!.IsChecked);
    }

    [Theory]
    [InlineData("")]
    [InlineData("%PDF-1.7")]
    public async Task An_empty_file_or_one_of_another_kind_is_refused_with_what_would_work(string text) =>
        Assert.Equal([RosterFileRefusals.Unreadable.Sentence], (await Upload(text)).Says("main p.refusal"));

    [Theory]
    [InlineData("Ida Ruiz <ida@x.example>;", "", "City of Davis", "ida@x.example", "Ida Ruiz, Mayor, Davis")]
    [InlineData("mailto:uma@x.example", "O’Nun\u0303ez, Uma", "LA CAN\u0303ADA-FLINTRIDGE, CA", "uma@x.example",
        "Uma O’Nu\u00F1ez, Mayor, La Ca\u00F1ada Flintridge")]
    public async Task An_invitation_reads_what_is_typed_as_a_roster_does(string typed, string name, string city, string email, string kept)
    {
        await Invite(typed, name, city);

        Assert.Equal(kept, await NameOf(email));
        var found = await league.Host.Services.GetRequiredService<MemberQueries>().Find($"{name} {city}");
        Assert.Contains(kept, found.Select(person => person.DisplayName));
    }

    [Fact]
    public async Task An_invitation_asks_for_a_near_city_and_refuses_a_county()
    {
        var page = await Invite("near@x.example", "Ned Near", "Monterey County");
        Assert.Equal(
            ["“Monterey County” is a county, and the league’s members are cities. Name the person’s city."],
            page.Says("[aria-labelledby=question] p"));

        page = await Press(page, "Send the invitation", ("city", "Carmel"));
        await Press(page, "Invite as an official of Carmel-by-the-Sea");

        Assert.Equal("Ned Near, Mayor, Carmel-by-the-Sea", await NameOf("near@x.example"));
    }

    [Fact]
    public async Task An_invitation_to_a_known_name_asks_whether_the_address_has_changed()
    {
        var member = await league.Has("before@x.example", "Mo Ved", "Mayor", "Davis");
        var book = league.Host.Services.GetRequiredService<IAccountBook>();

        await Press(await Press(await Invite("after@x.example", "Ved, Mo", "Davis"), "The same as Mo Ved, Mayor, Davis"), Apply);
        await Press(await Invite("twin@x.example", "Mo Ved", "Davis"), "Another person: send the invitation");

        var members = await book.MembersOf(["before@x.example", "after@x.example", "twin@x.example"]);
        Assert.Equal([member, MemberId.OfEmail("twin@x.example")], members.OrderBy(one => one.Key).Select(one => one.Value));
    }

    [Fact, Long]
    public async Task A_workbook_of_966_people_is_read_and_applied()
    {
        await using var own = new RosterLeague();
        await own.InitializeAsync();
        await new LeagueFounding(own.Host.Dispatcher).Run(CancellationToken.None);
        await own.CaughtUp();
        browser.Dispose();
        browser = await own.Host.Browser(RosterLeague.Staff.Member);
        var rows = from city in CityList.All
                   from office in (string[])["Mayor", "Manager"]
                   let division = League.Groups.Single(one => one.Group == city.Division).Name
                   select $"{office}|of {city.Name}|{office}|City of {city.Name}|{office}@{city.City}.example|{division} Division";
        var file = SomeWorkbook.Of([("All", SomeWorkbook.Rows(["Members", "First|Last|Title|City|E-mail|Committee", .. rows]))]);

        var page = await Upload(file);
        Assert.Equal(["966 people added, to be invited", "477 people put on a council", "966 seats filled"],
            page.Says("[aria-label=Changes] li"));
        await Press(page, Apply);
        await own.CaughtUp();

        Assert.Equal(["Nothing. The hub already has all of this."], (await Upload(file)).Says("[aria-labelledby=preview] .empty"));
    }

    private async Task<string> NameOf(string email)
    {
        await league.CaughtUp();
        var member = (await league.Host.Services.GetRequiredService<IAccountBook>().MembersOf([email]))[email];
        return (await league.Host.Services.GetRequiredService<MemberQueries>().Named([member]))[member].DisplayName;
    }

    private async Task<IDocument> Invite(string email, string name, string city) => await Press(
        await browser.Read("/admin/accounts/question"), "Send the invitation",
        ("email", email), ("name", name), ("office", "Mayor"), ("city", city));

    private Task<IDocument> Upload(string text, params (string, object)[] typed) => Upload(Encoding.UTF8.GetBytes(text), typed);

    private async Task<IDocument> Upload(byte[] file, params (string, object)[] typed) =>
        await Press(await browser.Read("/admin/rosters"), "See what would change", [("file", file), .. typed]);

    private Task<IDocument> Press(IParentNode part, string button, params (string, object)[] typed) => browser.Press(part, button, typed);
}
