using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using UglyToad.PdfPig;

namespace CalCities.Collab.Papers;

/// <summary>What a screen reader finds in the PDFs that the hub writes.</summary>
[Quick]
public sealed class TaggedPdfTests
{
    [Fact]
    public async Task Headings_lists_tables_and_links_are_tagged_in_reading_order_and_the_feet_are_not()
    {
        var paper = new Paper("June meeting",
        [
            new PaperPart.Heading(1, "Reports"),
            PaperPart.Labeled("Staff report", "Water", "https://example.org/water"),
            new PaperPart.Points(IsNumbered: true, [[new("First")], [new("Second")]]),
            new PaperPart.NewPage(),
            new PaperPart.Heading(2, "Votes"),
            new PaperPart.Table("Roll call", ["City", "Vote"], [1, 1], [["Davis", "Yes"]]),
        ]);

        var pdf = PaperPdf.Of(paper, PaperFonts.Shipped);

        Assert.Equal(
            "Document | H1 June meeting | H2 Reports | P Staff report: | Link Water | L | LI | Lbl 1. | LBody First | LI | Lbl 2. | "
            + "LBody Second | H3 Votes | Table | TR | TH City | TH Vote | TR | TD Davis | TD Yes",
            string.Join(" | ", await PdfTags.Of(pdf)));
        using var document = PdfDocument.Open(pdf, ParsingOptions.LenientParsingOff);
        Assert.Equal("June meeting", document.Information.Title);
        Assert.Equal("(en-US)", document.Structure.Catalog.CatalogDictionary.Data["Lang"].ToString());
        Assert.Equal("https://example.org/water", Assert.Single(document.GetPage(1).GetHyperlinks()).Uri);
    }

    [Fact]
    public async Task A_table_and_a_paragraph_that_run_over_pages_are_each_read_as_one()
    {
        var words = string.Join(' ', Enumerable.Repeat("Roads and parks.", 600));
        var table = new PaperPart.Table("Cities", ["City"], [1], [.. Enumerable.Repeat(ImmutableArray.Create("Davis"), 120)]);

        var tags = await PdfTags.Of(PaperPdf.Of(new Paper("Long", [PaperPart.Plain(words), table]), PaperFonts.Shipped));

        Assert.Contains($"P {words}", tags);
        string[] names = ["Table", "TH City", "TD Davis"];
        Assert.Equal([1, 1, 120], names.Select(name => tags.Count(tag => tag == name)));
    }

    [Fact]
    public void An_upload_is_told_as_tagged_untagged_or_a_scan()
    {
        byte[][] files = [PaperPdf.Of(new Paper("Report", []), PaperFonts.Shipped), SomePdfs.Saying("Typed"), SomePdfs.Scanned()];

        Assert.Equal([PdfReadability.Tagged, PdfReadability.Untagged, PdfReadability.Scan], files.Select(PdfAccessibility.Of));
    }
}
