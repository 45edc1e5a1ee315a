using System.Reflection;
using System.Text;
using Bunit;
using CalCities.Collab.Contributions;
using CalCities.Collab.Shell;
using CalCities.Collab.Spreadsheets;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor.Services;

namespace CalCities.Collab.Desks;

public sealed class DeskTests : PagesOnAHub
{
    protected override void Exchange(IServiceCollection services)
    {
        JSInterop.Mode = JSRuntimeMode.Loose;
        services.AddMudServices().AddSingleton(PageLibraries.Rights);
    }

    protected override Task Begin() => Task.CompletedTask;

    [Fact]
    public async Task A_desk_shows_its_table_only_while_its_member_may_open_the_page()
    {
        var staff = await Hub.Join("staff", "Legislative staff", null, Duty.Staff);
        await SignIn(staff);
        const string Closed = "You no longer have access to this page. Ask an admin if you need it.";

        await Shows(Open("/admin/audit"), "p", Closed);
        await DisposeComponentsAsync();
        var accounts = Open("/admin/accounts");
        await Shows(accounts, "p", "Addresses");
        await Do(staff, new MemberCommand.Suspend("Left"));
        await Shows(accounts, "p", Closed);
    }

    private IRenderedComponent<Desk> Open(string page) =>
        Render<Desk>(desk => desk.Add(one => one.Page, page).AddChildContent("<p>Addresses</p>"));
}

[Quick]
public sealed class DeskPagesTests
{
    [Fact]
    public void Only_the_desks_use_MudBlazor_and_each_is_a_document_of_its_own()
    {
        var desks = PageLibraries.Types.Where(page => page.IsDefined(typeof(UsesMudBlazorAttribute))).ToList();

        Assert.Equal(
            [
                "/admin/accounts", "/admin/audit", "/admin/positions", "/admin/rosters", "/admin/year", "/alerts/{Bill}/answers",
                "/bills/desk", "/letters/{Bill}/cities", "/meetings/{Id}/ready",
            ],
            desks.Select(page => page.GetCustomAttribute<RouteAttribute>()!.Template).Order());
        Assert.All(desks, page => Assert.True(page.IsDefined(typeof(ExcludeFromInteractiveRoutingAttribute))));
    }

    [Fact]
    public void An_export_keeps_accents_and_commas_and_runs_no_formula() => Assert.Equal(
        "\uFEFF\"Mayor, La Cañada\",'=1+1,\r\n", Encoding.UTF8.GetString(Spreadsheet.Csv([["Mayor, La Cañada", "=1+1", null]])));
}
