using CalCities.Collab.Front;
using CalCities.Collab.Rosters;

namespace CalCities.Collab.Spreadsheets;

public sealed class OversizedUploadTests(RosterLeague league) : IClassFixture<RosterLeague>
{
    [Theory]
    [InlineData("/admin/rosters", "See what would change", "200,000")]
    [InlineData("/admin/positions/import", "See what would change", "200,000")]
    [InlineData("/admin/districts", "Upload and preview", "400,000")]
    [InlineData("/admin/legislators", "Upload and preview", "200,000")]
    public async Task Each_import_names_the_limit_that_a_file_passes(string address, string button, string rows)
    {
        using var browser = await league.Host.Browser(RosterLeague.Staff.Member);

        var page = await browser.Press(await browser.Read(address), button, ("file", OversizedFiles.FarCells()));

        Assert.Contains($"can have up to {rows} rows", page.QuerySelector("main")!.TextContent, StringComparison.Ordinal);
    }
}
