using CalCities.Collab.Bills;
using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Search;

/// <summary>Searches as people type them, over the Legislature's own bills.</summary>
public sealed class RealSearchesTests
{
    private static readonly string[] Extracts = ["pubinfo_20250310", "pubinfo_later_two_bills", "pubinfo_later_sb275", "pubinfo_1999"];

    /// <summary>A search, and a bill that must be among its first three. It is of 2025–26 unless it says otherwise.</summary>
    private static readonly (string Text, string Bill)[] Searches =
    [
        ("AB 306", "AB 306"),
        ("sb79", "SB 79"),
        ("AB 306, SB 79", "SB 79"),
        ("Senate Bill 346", "SB 346"),
        ("a.b. 1218", "AB 1218"),
        ("ABX1 4", "ABX1 4"),
        ("SB 79 (Wiener)", "SB 79"),
        ("CEQA housing exemption", "AB 609"),
        ("ceqa defensible space", "SB 426"),
        ("Brown Act neighborhood councils", "AB 467"),
        ("brown act subsidiary bodies", "SB 239"),
        ("Airbnb", "SB 346"),
        ("short term rentals", "SB 346"),
        ("TOT", "SB 346"),
        ("hotel tax", "SB 346"),
        ("RHNA housing element", "AB 650"),
        ("e-bike", "SB 455"),
        ("ebike equipment", "AB 544"),
        ("ADU ministerial approval", "AB 956"),
        ("junior ADUs", "AB 1154"),
        ("granny flats occupancy", "AB 1055"),
        ("ALPR", "SB 274"),
        ("license plate readers", "SB 274"),
        ("PRA cyberattack", "AB 370"),
        ("EIFD climate resilience", "SB 782"),
        ("drones", "SB 260"),
        ("self-driving cars", "AB 33"),
        ("pot excise tax", "AB 564"),
        ("sober living", "AB 255"),
        ("Scott Wiener transit oriented", "SB 79"),
        ("Senator Durazo rentals", "SB 346"),
        ("Buffy Wicks CEQA housing", "AB 609"),
        ("Chris Ward passive house", "AB 368"),
        ("Arreguin teleconferencing", "SB 239"),
        ("housng density bonus for-sale", "AB 939"),
        ("shoping carts", "SB 753"),
        ("homless encampments", "SB 569"),
        ("firewroks", "SB 828"),
        ("conservatorshp", "AB 1105"),
        ("wildfires insurance residential property", "AB 1"),
        ("storm water irrigation", "AB 638"),
        ("sea-level rise plans", "AB 996"),
        ("copper wire theft", "AB 1218"),
        ("bills about speed limits near schools", "AB 382"),
        ("datacenter water", "AB 93"),
        ("parking tickets", "AB 1299"),
        ("safe parking", "SB 748"),
        ("home hardening certif", "AB 1143"),
        ("“state building standards”", "AB 306"),
        ("\"surplus land\" exempt", "AB 76"),
        ("sweepstakes", "AB 831"),
        ("Penal Code 337o", "AB 831"),
        ("Business and Professions Code § 17539.1", "AB 831"),
        ("\"electronic video monitor\"", "AB 831"),
        ("penal code section 1050 elder", "AB 2052"),
        ("Unemployment Insurance Code 14020", "SB 275"),
        ("Ed Code 42285.3", "AB 1 (1999–00)"),
        ("mentor teachers", "ABX1 1 (1999–00)"),
        ("high school exit exam", "SBX1 2 (1999–00)"),
        ("Academic Performance Index", "SBX1 1 (1999–00)"),
    ];

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("SQLite")]
    [InlineData("PostgreSQL")]
    public async Task The_bill_that_someone_looks_for_is_among_the_first_three(string kind)
    {
        var folders = Extracts.Select(name => Repository.Shared("data", name)).OfType<string>().ToList();
        Assert.SkipWhen(folders.Count < Extracts.Length, "../shared/data is absent.");
        await using var database = await KeptDatabase.New(kind);
        await using var search = await SearchSteps.Start(database);
        foreach (var folder in folders)
            await BillImport.Of(search.Hub.Services).Run(folder);
        await search.Hub.CaughtUp();

        List<string> missed = [];
        foreach (var (text, bill) in Searches)
        {
            var first = (await Bills(text)).Take(3).ToList();
            if (!first.Contains(bill, StringComparer.Ordinal))
                missed.Add($"{text}: {string.Join(", ", first)} instead of {bill}");
        }

        Assert.Equal("", string.Join('\n', missed));
        Assert.Equal(await Bills("wildfire"), await Bills("wildfires"), StringComparer.Ordinal);
        Assert.Equal(await Bills("housing"), await Bills("housng"), StringComparer.Ordinal);
        Assert.Empty((await Bills("\"California Environmental Quality Act\"")).Except(await Bills("CEQA"), StringComparer.Ordinal));

        async Task<IEnumerable<string>> Bills(string text) =>
            from bill in (await search.Queries.BillsMeant(text, Cancel)).Bills
            let number = bill.Number!
            select number.Years == "20252026" ? $"{number}" : $"{number} ({number.SessionName()})";
    }
}
