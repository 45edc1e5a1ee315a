using System.Collections.Immutable;
using System.Globalization;
using CalCities.Collab.Kernel;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;

namespace CalCities.Collab.Papers;

/// <summary>A paper as a Word document to edit, whose headings are headings.</summary>
internal static class PaperWord
{
    /// <summary>Between paragraphs: 8 points, in twentieths.</summary>
    private const string Apart = "160";

    /// <param name="hasPageNumbers">Also sets US letter with margins of an inch.</param>
    public static byte[] Of(Paper paper, bool hasPageNumbers = false)
    {
        using var bytes = new MemoryStream();
        using (var document = WordprocessingDocument.Create(bytes, WordprocessingDocumentType.Document))
        {
            (document.PackageProperties.Title, document.PackageProperties.Language) = (PlainText.ForXml(paper.Title), "en-US");
            var main = document.AddMainDocumentPart();
            main.AddNewPart<StyleDefinitionsPart>().Styles = new Styles(Style("Title", "Title", 36, null), Style("Heading1", "heading 1", 28, 0), Style("Heading2", "heading 2", 24, 1));
            main.Document = new Document(new Body(paper.Parts.SelectMany(Of).Prepend(Styled("Title", paper.Title))));
            if (hasPageNumbers)
                main.Document.Body!.AppendChild(NumberedPages(main, paper.Title));
        }

        return bytes.ToArray();
    }

    private static SectionProperties NumberedPages(MainDocumentPart main, string title)
    {
        const int Inch = 1_440;
        var footer = main.AddNewPart<FooterPart>();
        footer.Footer = new Footer(new Paragraph(
            Of(new PaperRun($"{title} · Page ")), Counted("PAGE"), Of(new PaperRun(" of ")), Counted("NUMPAGES")));
        return new(
            new FooterReference { Type = HeaderFooterValues.Default, Id = main.GetIdOfPart(footer) },
            new PageSize { Width = Inch * 17 / 2, Height = Inch * 11 },
            new PageMargin { Top = Inch, Right = Inch, Bottom = Inch, Left = Inch, Header = Inch / 2, Footer = Inch / 2, Gutter = 0 });

        static SimpleField Counted(string field) => new(Of(new PaperRun("1"))) { Instruction = field };
    }

    private static IEnumerable<OpenXmlElement> Of(PaperPart part) => part switch
    {
        PaperPart.Heading heading => [Styled($"Heading{heading.Level}", heading.Text)],
        PaperPart.Paragraph paragraph => [new Paragraph([new ParagraphProperties(new SpacingBetweenLines { After = Apart }), .. paragraph.Runs.Select(Of)])],
        // Word wants a paragraph between a table and what follows.
        PaperPart.Table table => [Of(table), new Paragraph()],
        PaperPart.Roll roll => roll.Entries.Select(entry => new Paragraph(Of(new PaperRun(entry)))),
        PaperPart.Points points => points.Items.Select((item, place) => new Paragraph(
            [new ParagraphProperties(new SpacingBetweenLines { After = place == points.Items.Length - 1 ? Apart : "0" }, new Indentation { Left = "360", Hanging = "360" }), new Run(new Text(points.SignOf(place)), new TabChar()), .. item.Select(Of)])),
        PaperPart.NewPage => [new Paragraph(new Run(new Break { Type = BreakValues.Page }))],
        _ => throw new System.Diagnostics.UnreachableException($"{part.GetType().Name} is written nowhere."),
    };

    private static Table Of(PaperPart.Table table) => new(
        [
            new TableProperties(new TableBorders(
                new TopBorder { Val = BorderValues.Single }, new LeftBorder { Val = BorderValues.Single }, new BottomBorder { Val = BorderValues.Single },
                new RightBorder { Val = BorderValues.Single }, new InsideHorizontalBorder { Val = BorderValues.Single }, new InsideVerticalBorder { Val = BorderValues.Single })),
            new TableGrid(table.Widths.Select(_ => new GridColumn())),
            Row(table.Head, PaperLook.Bold, new TableRowProperties(new TableHeader())),
            .. table.Rows.Select(row => Row(row, PaperLook.Plain, null)),
        ]);

    private static TableRow Row(ImmutableArray<string> texts, PaperLook look, TableRowProperties? properties) =>
        new([.. new OpenXmlElement?[] { properties }.OfType<OpenXmlElement>(), .. texts.Select(text => new TableCell(new Paragraph(Of(new PaperRun(text, look)))))]);

    private static Paragraph Styled(string style, string text) => new(new ParagraphProperties(new ParagraphStyleId { Val = style }), Of(new PaperRun(text)));

    private static Run Of(PaperRun run)
    {
        var text = new Text(PlainText.ForXml(run.Text)) { Space = SpaceProcessingModeValues.Preserve };
        return run.Look switch
        {
            PaperLook.Bold => new Run(new RunProperties(new Bold()), text),
            PaperLook.Struck => new Run(new RunProperties(new Strike()), text),
            PaperLook.Added => new Run(new RunProperties(new Underline { Val = UnderlineValues.Single }), text),
            _ => new Run(text),
        };
    }

    private static Style Style(string id, string name, int halfPoints, int? outline) => new(
        new StyleName { Val = name },
        new StyleParagraphProperties(outline is { } level ? [new KeepNext(), new OutlineLevel { Val = level }] : [new KeepNext()]),
        new StyleRunProperties(new Bold(), new FontSize { Val = halfPoints.ToString(CultureInfo.InvariantCulture) }))
    { Type = StyleValues.Paragraph, StyleId = id };
}
