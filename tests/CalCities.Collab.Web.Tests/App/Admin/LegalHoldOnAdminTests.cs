using CalCities.Collab.Backups;
using CalCities.Collab.Front;
using CalCities.Collab.Security;
using CalCities.Collab.Shell;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Admin;

public sealed class LegalHoldOnAdminTests
{
    [Fact]
    public async Task Only_an_admin_places_a_hold_and_lifts_it_on_purpose_and_staff_see_that_it_is_on()
    {
        await using var host = await WholeHost.Start();
        var recovery = host.Services.GetRequiredService<RecoveryQueries>();
        using var admin = await host.Browser(await host.Join("admin", "Administrator", null, Duty.Admin));
        using var staff = await host.Browser(await host.Join("staff", "Analyst", null, Duty.Staff));
        using var notPlaced = await staff.Post("/admin", "PlaceHoldInput");
        Assert.Equal([AdminRefusals.OnlyAdmins.Sentence], await notPlaced.Errors());
        Assert.DoesNotContain("Legal hold", (await staff.Read("/admin")).Says("th .line"), StringComparer.Ordinal);

        var page = await admin.Press(await admin.Read("/admin"), "Place a legal hold");

        Assert.Contains("Legal hold", (await staff.Read("/admin")).Says("th .line"), StringComparer.Ordinal);
        using var notLifted = await staff.Post("/admin", "LiftHoldInput", ("since", "0"), ("isconfirmed", "on"));
        Assert.Equal([AdminRefusals.OnlyAdmins.Sentence], await notLifted.Errors());
        page = await admin.Press(page, "Lift the hold");
        Assert.Equal(["The hold is still on. To lift it, check the box first."], page.Errors());
        Assert.NotNull(await recovery.LegalHoldSince());

        await admin.Press(page, "Lift the hold", (page.QuerySelector("td input[type=checkbox]")!.GetAttribute("name")!, "on"));

        Assert.Null(await recovery.LegalHoldSince());
        var audit = await host.Services.GetRequiredService<AuditQueries>().Before(null, "admin");
        Assert.Equal([RecoveryActions.HoldLifted, RecoveryActions.HoldPlaced], audit.Select(entry => entry.Action));
    }
}
