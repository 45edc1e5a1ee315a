using AngleSharp.Dom;
using CalCities.Collab.Accounts;
using CalCities.Collab.Front;
using CalCities.Collab.Rosters;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Desks;

/// <summary>A desk's forms lead back to the rows that were shown.</summary>
public sealed class DeskPlaceTests(RosterLeague league) : IClassFixture<RosterLeague>
{
    private const string Place = "q=lodi&sort=Email&descending=true&page=2";

    private static readonly (string, string)[] Fields = [("q", "lodi"), ("sort", "Email"), ("descending", "true"), ("page", "2")];

    [Theory]
    [InlineData(nameof(AccountInput), "Invite")]
    [InlineData(nameof(AccountInput), "EndSessions")]
    [InlineData(nameof(AccountInput), "Reinstate")]
    [InlineData(nameof(SuspendInput), "")]
    [InlineData(nameof(InviteInput), "")]
    [InlineData(nameof(InviteWaitingInput), "")]
    public async Task Every_form_of_the_accounts_desk_leads_back_to_its_filter_order_and_page(string model, string action)
    {
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);
        var name = $"{model}{action}".ToLowerInvariant();
        var member = await league.Has($"{name}@x.example", name, "Mayor", "Lodi");

        using var answer = await staff.Post(model == nameof(InviteInput) ? "/admin/accounts/question" : "/admin/accounts", model,
        [
            ("member", member.Value), ("do", action), ("reason", "Left"), ("email", "new@x.example"), ("office", "Mayor"), ("duty", "None"),
            .. Fields,
        ]);

        Assert.EndsWith($"&{Place}", answer.LeadsTo(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_invitation_keeps_the_place_through_its_questions()
    {
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);
        var page = await staff.Read($"/admin/accounts/question?{Place}");

        page = await staff.Press(page, "Send the invitation", ("email", "mayor@carmel.example"), ("office", "Mayor"), ("city", "Carmel"));
        page = await staff.Press(page, "Invite as an official of Carmel-by-the-Sea");

        Assert.EndsWith($"&{Place}", page.Url, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_edit_of_a_roster_keeps_the_place_through_a_refusal_a_question_and_to_its_end()
    {
        const string InGroup = $"{Place}&shown=ps";
        var mayor = await league.Host.Join("mayor", "Mayor", "Lodi");
        await league.CaughtUp();
        using var staff = await league.Host.Browser(RosterLeague.Staff.Member);
        var page = await staff.Read($"/admin/rosters?person={mayor}&{InGroup}");

        page = await staff.Press(Form(page), "See what would change", ("city", "Yolo County"));
        page = await staff.Press(Form(page), "See what would change", ("city", "Carmel"));
        page = await staff.Press(page, "Carmel-by-the-Sea (proposed)");

        Assert.Equal($"/admin/rosters?{InGroup}", page.QuerySelector("#apply a")!.GetAttribute("href"));
        var refused = await staff.Press(page, "Apply these changes", ("plan", "another"));
        Assert.Single(refused.Errors());
        Assert.EndsWith($"?done=begun&{InGroup}", (await staff.Press(refused, "Apply these changes")).Url, StringComparison.Ordinal);

        static IElement Form(IDocument page) => page.QuerySelector("[aria-labelledby=person]")!;
    }
}
