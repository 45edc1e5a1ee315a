using DocumentFormat.OpenXml.Packaging;
using Microsoft.Extensions.Configuration;

namespace CalCities.Collab.Papers;

public sealed partial class DemoLabelTests(SmallDemo hub) : IClassFixture<SmallDemo>
{
    private const string Label = "Made up for a demonstration";

    [Fact]
    public async Task Every_page_of_a_demonstrations_PDFs_says_that_it_is_made_up()
    {
        // A certificate says so in its own text.
        var addresses = DemoDownloads.Addresses(hub, ".pdf").Where(one => !one.EndsWith("/certificate.pdf", StringComparison.Ordinal));

        Assert.NotEmpty(addresses);
        await Assert.AllAsync(addresses, async address =>
        {
            var pages = ReadPdf.Pages(await DemoDownloads.Get(hub, address));
            Assert.All(pages, page => Assert.Contains(Label, page, StringComparison.Ordinal));
        });
    }

    [Fact]
    public async Task The_footer_of_a_demonstrations_Word_files_says_that_they_are_made_up()
    {
        var addresses = DemoDownloads.Addresses(hub, ".docx");

        Assert.NotEmpty(addresses);
        await Assert.AllAsync(addresses, async address =>
            Assert.StartsWith(Label, FooterOf(await DemoDownloads.Get(hub, address)), StringComparison.Ordinal));
    }

    [Fact]
    public void A_real_hubs_files_have_no_such_label()
    {
        var press = new PaperPress(new ConfigurationBuilder().AddCommandLine(["--Hub:Address=https://hub.example.org"]).Build());
        var paper = new Paper("Minutes", []);

        Assert.Equal("Minutes Minutes Page 1 of 1", ReadPdf.Words(press.Print(paper)));
        Assert.Equal("Minutes · Page 1 of 1", FooterOf(press.WriteWord(paper)));
        Assert.Null(FooterOf(press.WriteWord(paper, hasPageNumbers: false)));
    }

    private static string? FooterOf(byte[] file)
    {
        using var word = WordprocessingDocument.Open(new MemoryStream(file), isEditable: false);
        return word.MainDocumentPart!.FooterParts.SingleOrDefault()?.Footer?.InnerText;
    }
}
