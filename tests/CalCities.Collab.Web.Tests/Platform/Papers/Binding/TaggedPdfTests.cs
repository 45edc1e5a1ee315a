using CalCities.Collab.Papers.Binding;
using DocumentFormat.OpenXml.Packaging;
using UglyToad.PdfPig;

namespace CalCities.Collab.Papers;

/// <summary>What a screen reader finds in the PDFs that the hub writes.</summary>
[Quick]
public sealed class TaggedPdfTests
{
    private static readonly Paper Redline = new("Fees & <rates>",
    [
        new PaperPart.Heading(3, "Terms"),
        new PaperPart.Paragraph([new("Pay in "), new("sixty long ", PaperLook.Struck), new("ninety", PaperLook.Added), new(" days.")]),
        PaperPart.Labeled("Report", "Water", "https://example.org/water"),
    ]);

    [Fact]
    public async Task Struck_and_added_words_are_read_as_such_in_a_PDF_in_a_packet_and_in_Word()
    {
        const string Spoken = @"Pay in \[struck: sixty long ?\] ?\[added: ninety\] days\.";
        var pdf = PaperPdf.Of(Redline, PaperFonts.Shipped);
        using var word = WordprocessingDocument.Open(new MemoryStream(PaperWord.Of(Redline)), isEditable: false);

        Assert.Matches(Spoken, word.MainDocumentPart!.Document!.Body!.InnerText);
        foreach (var file in (byte[][])[pdf, SomePdfs.Bound(pdf)])
        {
            Assert.Matches(Spoken, await PdfTags.Text(file));
            using var source = PdfSource.Open(file);
            var changes = new PdfOwnTags(source).OfPage(source.Pages().Single().Page).Where(tag => tag.Role == "Span");
            Assert.Equal("[struck: sixty long] [added: ninety]", string.Concat(changes.Select(tag => tag.ActualText)));
        }
    }

    [Fact]
    public async Task Headings_skip_no_level_and_a_hubs_file_keeps_its_tags_in_a_packet()
    {
        var pdf = PaperPdf.Of(Redline, PaperFonts.Shipped);

        Assert.Equal(["H1 Fees & <rates>", "H2 Terms"], await PdfTags.Headings(pdf), StringComparer.Ordinal);
        Assert.Equal(await PdfTags.Of(pdf), (await PdfTags.Of(SomePdfs.Bound(pdf))).FindAll(tag => tag != "Div"));
    }

    [Fact]
    public void A_file_claims_PDF_UA_unless_it_has_pages_that_another_program_wrote_or_edited()
    {
        var pdf = PaperPdf.Of(Redline, PaperFonts.Shipped);
        byte[][] others =
        [
            SomePdfs.Saying("Typed"), SomePdfs.Bound(SomePdfs.Scanned()), SomePdfs.Replaced(pdf, "/S /H2", "/S /H5"),
            [.. pdf, .. "99 0 obj\n(An appended edit)\nendobj\n"u8],
        ];

        Assert.Equal(("Fees & <rates>", "1"), PdfTags.Metadata(pdf));
        Assert.Equal(("A title", "1"), PdfTags.Metadata(SomePdfs.Bound(pdf)));
        Assert.All(others, other => Assert.Equal(("A title", null), PdfTags.Metadata(SomePdfs.Bound(other))));
    }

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
