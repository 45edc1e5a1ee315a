using Bunit;
using CalCities.Collab.Testing;

namespace CalCities.Collab.Groups;

/// <summary>A colleague saves while a group's settings are open.</summary>
public sealed class SettingFormsTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private const string Rules = "form[aria-label='How it meets and votes']", Name = "form[aria-label='Name']";

    private GroupId eq;

    protected override async Task Begin()
    {
        eq = await Hub.Found(Own["eq"], "Environmental Quality");
        var staff = await Hub.Join("staff", "Legislative staff", null, Duty.Staff);
        await Hub.CaughtUp();
        await SignIn(staff);
    }

    [Fact]
    public async Task Changes_to_different_rules_are_both_kept_and_a_change_to_the_same_rule_is_shown_first()
    {
        var page = await Open();
        var before = (await Saved()).Rules;
        await Do(eq, new GroupCommand.SetRules(before with { NoticeHours = 96, ObjectionSeconds = 10 }));
        await Do(eq, new GroupCommand.Rename("Environment", ""));
        await Shows(page, "h1", "Environment");

        await Enter(page, "#rules-objection", "30", Rules);
        await Shows(page, $"{Rules} .saved-version", "Saved now: Seconds to object: 10");
        await page.InvokeAsync(() => page.Find(Rules).SubmitAsync());

        await Shows(page, $"{Rules} .done", "The rules are saved.");
        Assert.Equal(before with { NoticeHours = 96, ObjectionSeconds = 30 }, (await Saved()).Rules);
    }

    [Fact]
    public async Task A_new_name_asks_before_it_replaces_a_colleague_s_and_leaves_their_other_change_alone()
    {
        var page = await Open();
        await Do(eq, new GroupCommand.Empower(GroupPower.Discusses));
        await Do(eq, new GroupCommand.Rename("Environment", "Air and water"));
        await Shows(page, "h1", "Environment");

        await Enter(page, "#group-name", "Nature", Name);
        await Shows(page, $"{Name} .saved-version", "Saved now: Environment. Air and water");
        await page.InvokeAsync(() => page.Find(Name).SubmitAsync());
        await Shows(page, "h1", "Nature");
        await Enter(page, "#group-name", "Nature and Parks", Name);

        await Shows(page, "h1", "Nature and Parks");
        Assert.Equal(GroupPower.Discusses, (await Saved()).Power);
    }

    private static async Task Enter(IRenderedComponent<GroupPage> page, string field, string value, string form)
    {
        await page.InvokeAsync(() => page.Find(field).ChangeAsync(new() { Value = value }));
        await page.InvokeAsync(() => page.Find(form).SubmitAsync());
    }

    private async Task<GroupFact> Saved() => (await Hub.Grains.FactOf(eq))!;

    private async Task<IRenderedComponent<GroupPage>> Open()
    {
        GoTo("tab=settings");
        var page = Render<GroupPage>(parameters => parameters.Add(one => one.Slug, eq.Value));
        await page.WaitForAssertionAsync(
            () => Assert.Equal("Environmental Quality", page.Find("#group-name").GetAttribute("value")), Patience);
        return page;
    }
}
