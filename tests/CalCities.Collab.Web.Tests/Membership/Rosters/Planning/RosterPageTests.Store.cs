using System.Text;
using CalCities.Collab.Briefings.Attendees;
using CalCities.Collab.Front;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Rosters.Planning;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Rosters;

public sealed partial class RosterPageTests
{
    [Fact]
    public async Task An_applied_upload_is_deleted_and_its_plan_has_no_unused_column_and_can_be_undone()
    {
        const string Text = "email,name,office,city,Home address\nhome@x.example,Homer Address,Mayor,Lodi,12 Private Lane";
        var (services, cancel) = (league.Host.Services, TestContext.Current.CancellationToken);
        var files = services.GetRequiredService<FileStore>();
        var upload = await services.SaveRoster(Text);

        var done = await browser.Import(Text);

        var import = (await services.GetRequiredService<RosterQueries>().Last(cancel))[0];
        var plan = Encoding.UTF8.GetString((await files.Read(RosterFileKinds.Plan, import.Plan, cancel))!);
        Assert.Null(await files.Read(RosterFileKinds.Roster, upload, cancel));
        Assert.Contains("home@x.example", plan, StringComparison.Ordinal);
        Assert.DoesNotContain("Private Lane", plan, StringComparison.Ordinal);
        Assert.Contains("The import is undone.", (await Press(done, "Undo")).Body!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_that_was_stored_for_something_else_is_not_previewed()
    {
        var (services, cancel) = (league.Host.Services, TestContext.Current.CancellationToken);
        var rows = "email,office,city\nguest@x.example,Mayor,Davis"u8.ToArray();
        var hash = await services.GetRequiredService<FileStore>().Save(PartnerListPreview.FileKind, rows, cancel);

        var page = await browser.Read(new RosterDraft(hash).Address);

        Assert.Equal([RosterFileRefusals.Gone.Sentence], page.Says(".refusal"));
    }
}
