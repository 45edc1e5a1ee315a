using System.Collections.Immutable;
using CalCities.Collab.Briefings;
using CalCities.Collab.Front;
using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Rosters.Planning;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Rosters;

public sealed partial class RosterPageTests
{
    [Fact]
    public async Task A_file_that_was_stored_for_something_else_is_neither_previewed_nor_imported()
    {
        var (services, cancel) = (league.Host.Services, TestContext.Current.CancellationToken);
        var rows = "email,office,city\nguest@x.example,Mayor,Davis"u8.ToArray();
        var hash = await services.GetRequiredService<FileStore>().Save(PartnerListPreview.FileKind, rows, cancel);

        var none = ImmutableSortedDictionary<string, string>.Empty;
        var page = await browser.Read(new RosterDraft(hash).Address);
        var preview = await services.GetRequiredService<RosterPreviews>().Of(rows, false, none, RosterLeague.Staff, cancel);
        var begun = await services.GetRequiredService<RosterImport>()
            .Begin(new("other-kind"), hash, preview.Plan, Caller.InProcess(RosterLeague.Staff.Member), cancel);

        Assert.Equal([RosterFileRefusals.Gone.Sentence], page.Says(".refusal"));
        Assert.Equal(new Outcome.Refused(RosterFileRefusals.Gone), begun);
    }
}
