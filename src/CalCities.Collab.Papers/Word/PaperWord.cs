using System.Globalization;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;

namespace CalCities.Collab.Papers;

/// <summary>A paper as a Word document to edit, whose headings are headings.</summary>
public static class PaperWord
{
    /// <summary>Between paragraphs: 8 points, in twentieths.</summary>
    private const string Apart = "160";

    /// <summary>In twentieths of a point.</summary>
    private const int Inch = 1_440, PageWidth = Inch * 17 / 2;

    public static byte[] Of(Paper paper, bool hasPageNumbers = false)
    {
        using var bytes = new MemoryStream();
        using (var document = WordprocessingDocument.Create(bytes, WordprocessingDocumentType.Document))
        {
            (document.PackageProperties.Title, document.PackageProperties.Language) = (Printable.Of(paper.Title), "en-US");
            var (main, margin) = (document.AddMainDocumentPart(), paper.IsDense ? Inch * 11 / 20 : Inch);
            var across = PageWidth - 2 * margin;
            main.AddNewPart<StyleDefinitionsPart>().Styles = new Styles(Defaults(paper), Style("Title", "Title", 36, null),
                Style("Heading1", "heading 1", paper.IsDense ? 22 : 28, 0), Style("Heading2", "heading 2", 24, 1));
            var head = paper.Letterhead is { } picture
                ? WordPicture.Of(main, picture, paper.Title, across / 20f)
                : Styled("Title", paper.Title);
            var section = new SectionProperties(new PageSize { Width = PageWidth, Height = Inch * 11 }, Margins(margin));
            if (hasPageNumbers || paper.Footer is not null)
                section.PrependChild(NumberedPages(main, paper.Footer ?? paper.Title));
            var parts = paper.Parts.SelectMany(part => Of(part, paper.IsDense ? "60" : Apart, across));
            main.Document = new Document(new Body([head, .. parts, section]));
        }

        return bytes.ToArray();
    }

    /// <summary>Arial is smaller than the PDF's font of the same size.</summary>
    private static DocDefaults Defaults(Paper paper) => new(new RunPropertiesDefault(new RunPropertiesBaseStyle(
        new RunFonts { Ascii = "Arial", HighAnsi = "Arial" }, new FontSize { Val = paper.IsDense ? "17" : "21" })));

    private static PageMargin Margins(int all) =>
        new() { Top = all, Right = (uint)all, Bottom = all, Left = (uint)all, Header = (uint)all / 2, Footer = (uint)all / 2, Gutter = 0 };

    private static FooterReference NumberedPages(MainDocumentPart main, string title)
    {
        var footer = main.AddNewPart<FooterPart>();
        footer.Footer = new Footer(new Paragraph(
            Of(new PaperRun($"{title} · Page ")), Counted("PAGE"), Of(new PaperRun(" of ")), Counted("NUMPAGES")));
        return new() { Type = HeaderFooterValues.Default, Id = main.GetIdOfPart(footer) };

        static SimpleField Counted(string field) => new(Of(new PaperRun("1"))) { Instruction = field };
    }

    private static IEnumerable<OpenXmlElement> Of(PaperPart part, string apart, int across) => part switch
    {
        PaperPart.Heading heading => [Styled($"Heading{heading.Level}", heading.Text)],
        PaperPart.Paragraph paragraph =>
            [new Paragraph([new ParagraphProperties(new SpacingBetweenLines { After = apart }), .. paragraph.Runs.SelectMany(Marked)])],
        PaperPart.Lines block => block.Texts.Select((text, place) => new Paragraph(
            new ParagraphProperties(
                new SpacingBetweenLines { After = place == block.Texts.Length - 1 ? apart : "0" },
                new Justification { Val = block.IsCentered ? JustificationValues.Center : JustificationValues.Left }),
            Of(new PaperRun(text)))),
        // Word wants a paragraph between a table and what follows.
        PaperPart.Table table => [Of(table, across), new Paragraph()],
        PaperPart.Roll roll => roll.Entries.Select(entry => new Paragraph(Of(new PaperRun(entry)))),
        PaperPart.Points points => points.Items.Select((item, place) => new Paragraph(
        [
            new ParagraphProperties(
                new SpacingBetweenLines { After = place == points.Items.Length - 1 ? apart : "0" },
                new Indentation { Left = "360", Hanging = "360" }),
            new Run(new Text(points.SignOf(place)), new TabChar()), .. item.SelectMany(Marked),
        ])),
        PaperPart.NewPage => [new Paragraph(new Run(new Break { Type = BreakValues.Page }))],
    };

    private static Table Of(PaperPart.Table table, int across) => new(
        [
            new TableProperties(new TableWidth { Type = TableWidthUnitValues.Pct, Width = "5000" }, new TableBorders(
                new TopBorder { Val = BorderValues.Single }, new LeftBorder { Val = BorderValues.Single }, new BottomBorder { Val = BorderValues.Single },
                new RightBorder { Val = BorderValues.Single }, new InsideHorizontalBorder { Val = BorderValues.Single },
                new InsideVerticalBorder { Val = BorderValues.Single }),
                new TableLayout { Type = TableLayoutValues.Fixed },
                new TableCellMarginDefault(
                    new TableCellLeftMargin { Width = 60, Type = TableWidthValues.Dxa },
                    new TableCellRightMargin { Width = 60, Type = TableWidthValues.Dxa })),
            new TableGrid(table.Widths.Select(width =>
                new GridColumn { Width = (across * width / table.Widths.Sum()).ToString(CultureInfo.InvariantCulture) })),
            Row(table.Head, PaperLook.Bold, new TableRowProperties(new TableHeader())),
            .. table.Rows.Select(row => Row(row, PaperLook.Plain, new TableRowProperties(new CantSplit()))),
        ]);

    private static TableRow Row(ImmutableArray<string> texts, PaperLook look, TableRowProperties properties) =>
        new([properties, .. texts.Select(text => new TableCell(new Paragraph(Of(new PaperRun(text, look)))))]);

    private static Paragraph Styled(string style, string text) => new(new ParagraphProperties(new ParagraphStyleId { Val = style }), Of(new PaperRun(text)));

    /// <summary>The marks show. Hidden text isn't read aloud, and some views leave out the struck words of a tracked change.</summary>
    private static IEnumerable<Run> Marked(PaperRun run) =>
        run.Marks() is var (before, after) ? [Of(new PaperRun(before)), Of(run), Of(new PaperRun(after))] : [Of(run)];

    private static Run Of(PaperRun run)
    {
        var text = new Text(Printable.Of(run.Text)) { Space = SpaceProcessingModeValues.Preserve };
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
