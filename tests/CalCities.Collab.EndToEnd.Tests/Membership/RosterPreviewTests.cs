using System.Text;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>The questions of a roster and of an invitation in a real browser; nothing is applied.</summary>
[Collection(nameof(FirstLane)), Long]
public sealed class RosterPreviewTests(SmallDemo hub, Chromium chromium)
{
    private const string Roster = """
        2026 roster
        Title,City,E-mail Address,Phone,Committee,Position
        Mayor,Carmel,mayor@carmel.example,555-0101,Coastal Cities Group,Member
        Vice Mayor,,vice@lodi.example,555-0102,,Member
        Supervisor,Yolo County,supervisor@yolo.example,,,Guest
        City Manager,Town of Danville,manager@danville.example,,Women’s Caucus,Member
        """;

    [Fact]
    public async Task A_double_press_answers_one_question_and_the_preview_says_what_is_lost()
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff", "/admin/rosters");
        await Look(staff, "rosters");
        var file = new FilePayload { Name = "roster.csv", MimeType = "text/csv", Buffer = Encoding.UTF8.GetBytes(Roster) };
        await staff.Page.GetByLabel("CSV file").SetInputFilesAsync(file);
        await staff.Page.GetByLabel("The file lists every seat").CheckAsync();
        await Button(staff, "See what would change").ClickAsync();
        await Button(staff, "Carmel-by-the-Sea").WaitForAsync();
        await Look(staff, "roster-questions");

        await Button(staff, "Leave line 5 out").ClickAsync();
        await Expect(staff.Page.GetByLabel("Problems")).ToHaveCountAsync(0);
        await Button(staff, "Carmel-by-the-Sea").DblClickAsync();
        await staff.Page.GetByText("has no city").WaitForAsync();
        await staff.Page.GetByLabel("Or type the city").FillAsync("City of Lodi");
        await Button(staff, "Use this city").ClickAsync();

        await Expect(staff.Page.GetByLabel("What is lost")).ToContainTextAsync("loses the seat as");
        await staff.Page.GetByText("Match the columns").ClickAsync();
        await Look(staff, "roster-changes");
        await staff.Leave();
    }

    [Fact]
    public async Task An_invitation_takes_a_pasted_address_and_a_persons_page_leads_to_their_form()
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff", "/admin/accounts/question");
        await staff.Page.GetByLabel("Email address").FillAsync("The Mayor <mayor@carmel.example>");
        await staff.Page.GetByLabel("Office").FillAsync("Mayor");
        await staff.Page.Locator("#city").FillAsync("Carmel");
        await Button(staff, "Send the invitation").ClickAsync();
        await Button(staff, "Invite as an official of Carmel-by-the-Sea").WaitForAsync();
        await Look(staff, "invitation-question");

        await staff.Page.GotoAsync("/people/ps-chair");
        await staff.Page.WaitForLoadStateAsync(LoadState.NetworkIdle);
        await staff.Page.GetByRole(AriaRole.Link, new() { Name = "Correct this person" }).ClickAsync();
        await Expect(staff.Page.Locator("#office")).Not.ToBeEmptyAsync();
        await Look(staff, "roster-person");
        await staff.Leave();
    }

    [Fact]
    public async Task A_council_member_who_moves_loses_the_council_seat_and_her_other_seats_are_listed()
    {
        await using var staff = await chromium.Visit(hub.Address);
        await staff.SignIn("staff", "/admin/rosters?person=eq-member-30");
        await staff.Page.Locator("#office").FillAsync("City Manager");
        await staff.Page.Locator("#city").FillAsync("Ventura");
        await Button(staff, "See what would change").First.ClickAsync();
        await Expect(staff.Page.GetByLabel("What is lost")).ToContainTextAsync("no longer sits on the council of");
        await Look(staff, "roster-move");

        await Button(staff, "End this seat").First.ClickAsync();

        await Expect(staff.Page.GetByLabel("What is lost")).ToContainTextAsync("loses the seat as");
        await staff.Leave();
    }

    private static ILocator Button(Visitor visitor, string name) => visitor.Page.GetByRole(AriaRole.Button, new() { Name = name });

    private static async Task Look(Visitor visitor, string name)
    {
        foreach (var width in (int[])[390, 1400])
        {
            await visitor.Page.SetViewportSizeAsync(width, 900);
            await visitor.Picture($"{name}-{width}");
            Assert.Empty(await visitor.SeriousBarriers());
            Assert.True(await visitor.Page.EvaluateAsync<bool>("document.documentElement.scrollWidth <= innerWidth"), name);
        }
    }
}
