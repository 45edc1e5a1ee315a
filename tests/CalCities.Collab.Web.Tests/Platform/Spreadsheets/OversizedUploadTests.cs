using CalCities.Collab.Front;
using CalCities.Collab.Rosters;

namespace CalCities.Collab.Spreadsheets;

public sealed class OversizedUploadTests(RosterLeague league) : IClassFixture<RosterLeague>
{
    [Theory]
    [InlineData("/admin/rosters", "See what would change")]
    [InlineData("/admin/positions/import", "See what would change")]
    [InlineData("/admin/districts", "Upload and preview")]
    [InlineData("/admin/legislators", "Upload and preview")]
    public async Task Each_import_names_the_limit_that_a_file_passes(string address, string button)
    {
        using var browser = await league.Host.Browser(RosterLeague.Staff.Member);

        var page = await browser.Press(await browser.Read(address), button, ("file", OversizedFiles.FarCells()));

        Assert.Contains("A file can have up to 200,000 rows", page.QuerySelector("main")!.TextContent, StringComparison.Ordinal);
    }
}
