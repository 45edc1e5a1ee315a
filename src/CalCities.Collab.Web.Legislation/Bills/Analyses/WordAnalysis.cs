using System.IO.Compression;
using System.Xml;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Wordprocessing;

namespace CalCities.Collab.Bills.Analyses;

/// <summary>Reads an analysis from a Word file (.docx): headers, text, tables, notes and footers, with tracked changes marked.</summary>
public sealed class WordAnalysis
{
    public const string Picture = "[Picture: see the original]";

    /// <summary>Bytes of XML in all parts that are read: some 200 pages, and some 50 MB of memory for a moment.</summary>
    public const int MaxXmlBytes = 4 * 1024 * 1024;

    /// <summary>Of the whole zip, pictures included. An analysis has some twenty parts.</summary>
    private const int MaxUnpackedBytes = 50 * 1024 * 1024, MaxParts = 500;

    /// <summary>Word's own limit.</summary>
    private const int MaxColumns = 63;

    private readonly WordStyles styles;
    private readonly WordLists lists;
    private readonly Dictionary<(bool IsEndnote, long? Id), FootnoteEndnoteType> notes;
    private readonly List<FootnoteEndnoteType> cited = [];

    private WordAnalysis(MainDocumentPart main)
    {
        styles = new(main.StyleDefinitionsPart?.Styles);
        lists = new(main.NumberingDefinitionsPart?.Numbering, styles);
        notes = new OpenXmlElement?[] { main.FootnotesPart?.Footnotes, main.EndnotesPart?.Endnotes }
            .SelectMany(part => part?.Elements<FootnoteEndnoteType>() ?? [])
            .GroupBy(note => (note is Endnote, note.Id?.Value)).ToDictionary(same => same.Key, same => same.First());
    }

    public static AnalysisText Read(byte[] content, bool withMargins)
    {
        using (var zip = new ZipArchive(new MemoryStream(content)))
        {
            if (zip.Entries.Count > MaxParts || zip.Entries.Sum(entry => entry.Length) > MaxUnpackedBytes)
                return new([], AnalysisText.TooLong);
        }

        using var document = WordprocessingDocument.Open(new MemoryStream(content), isEditable: false);
        if (document.MainDocumentPart is not { } main)
            return new([], AnalysisText.OtherFormat);
        OpenXmlPart?[] parts =
        [
            main, main.StyleDefinitionsPart, main.NumberingDefinitionsPart, main.FootnotesPart, main.EndnotesPart,
            .. main.HeaderParts, .. main.FooterParts,
        ];
        if (parts.OfType<OpenXmlPart>().Sum(CheckedLength) > MaxXmlBytes)
            return new([], AnalysisText.TooLong);

        var reader = new WordAnalysis(main);
        return new(
        [
            .. withMargins ? reader.Margins(main.HeaderParts.Select(part => part.Header!)) : [],
            .. reader.BlocksIn(main.Document!.Body!),
            .. reader.Notes(),
            .. withMargins ? reader.Margins(main.FooterParts.Select(part => part.Footer!)) : [],
        ])
        {
            HasInsertions = main.Document.Descendants<InsertedRun>().Any(),
        };
    }

    /// <summary>The library loads a part by recursion, so its depth is checked first.</summary>
    private static long CheckedLength(OpenXmlPart part)
    {
        using var stream = part.GetStream(FileMode.Open, FileAccess.Read);
        var length = stream.Length;
        using var xml = XmlReader.Create(stream, new() { DtdProcessing = DtdProcessing.Prohibit });
        while (length <= MaxXmlBytes && xml.Read())
        {
            if (xml.Depth > AnalysisText.MaxDepth)
                throw new InvalidDataException("Its elements nest too deeply.");
        }

        return length;
    }

    /// <summary>Each header or footer once. Its line with the page's number means nothing here.</summary>
    private IEnumerable<AnalysisBlock> Margins(IEnumerable<OpenXmlElement> margins) =>
        margins.DistinctBy(margin => margin.InnerText, StringComparer.Ordinal).SelectMany(margin => BlocksIn(margin));

    private static bool IsPageNumber(Paragraph paragraph) =>
        paragraph.Ancestors().Any(outer => outer is Header or Footer)
        && paragraph.Descendants().Select(part => part is SimpleField field ? field.Instruction?.Value : (part as FieldCode)?.Text)
            .Any(code => code?.TrimStart().StartsWith("PAGE", StringComparison.OrdinalIgnoreCase) is true);

    private IEnumerable<AnalysisBlock> Notes()
    {
        for (var at = 0; at < cited.Count; at++)
        {
            foreach (var (index, block) in BlocksIn(cited[at]).Index())
                yield return index == 0 && block is AnalysisBlock.Paragraph first ? first with { Sign = NoteSign(at) } : block;
        }
    }

    private static string NoteSign(int place) => FormattableString.Invariant($"[{place + 1}]");

    private ImmutableArray<AnalysisBlock> BlocksIn(OpenXmlElement container) =>
        [.. container.Elements().SelectMany(element => BlocksOf(element))];

    private ImmutableArray<AnalysisBlock> BlocksOf(OpenXmlElement element) => element switch
    {
        Paragraph paragraph => IsPageNumber(paragraph) ? [] : ParagraphOf(paragraph),
        Table table => TableOf(table),
        AltChunk => [new AnalysisBlock.Paragraph([new("[Embedded document: see the original]")])],
        AlternateContent both => both.FirstChild is { } first ? BlocksIn(first) : [],
        _ => BlocksIn(element),
    };

    private ImmutableArray<AnalysisBlock> TableOf(Table table)
    {
        ImmutableArray<ImmutableArray<AnalysisCell>> rows =
        [
            .. from row in Nearest<TableRow>(table)
               let cells = Nearest<TableCell>(row).Select(CellOf).ToImmutableArray()
               where cells.Any(cell => !cell.Blocks.IsEmpty)
               let skipped = row.TableRowProperties?.GetFirstChild<GridBefore>()?.Val?.Value ?? 0
               select skipped > 0 ? cells.Insert(0, new([], Math.Min(skipped, MaxColumns))) : cells,
        ];
        return rows.IsEmpty ? [] : [new AnalysisBlock.Table(rows)];
    }

    private AnalysisCell CellOf(TableCell cell) =>
        new(BlocksIn(cell), Math.Clamp(cell.TableCellProperties?.GridSpan?.Val?.Value ?? 1, 1, MaxColumns));

    /// <summary>Forms wrap rows and cells in content controls.</summary>
    private static IEnumerable<T> Nearest<T>(OpenXmlElement container) where T : OpenXmlElement =>
        container.Elements().SelectMany(child => child is T found ? [found] : Nearest<T>(child));

    /// <summary>The paragraph, then what its text boxes hold.</summary>
    private ImmutableArray<AnalysisBlock> ParagraphOf(Paragraph paragraph)
    {
        var (sign, level) = lists.Next(paragraph);
        List<AnalysisBlock> boxes = [];
        var runs = AnalysisRun.Joined(RunsIn(paragraph, styles.LookOf(paragraph), boxes));
        var text = string.Concat(runs.Select(run => run.Text)).Trim();
        if (text.Length == 0)
            return [.. boxes];
        if (styles.HeadingLevel(paragraph) is { } rank && !runs.Any(run => run.Look.HasFlag(AnalysisLook.Struck)))
            return [new AnalysisBlock.Heading($"{sign} {text}".TrimStart(), rank), .. boxes];
        return [new AnalysisBlock.Paragraph(runs, sign, level), .. boxes];
    }

    private IEnumerable<AnalysisRun> RunsIn(OpenXmlElement container, AnalysisLook look, List<AnalysisBlock> boxes) =>
        container.Elements().SelectMany(element => element switch
        {
            ParagraphProperties or RunProperties => [],
            Run { RunProperties.Vanish: { } hidden } when WordStyles.IsOn(hidden) => [],
            Run run => RunsIn(run, styles.LookOf(run, look), boxes),
            DeletedRun or MoveFromRun => RunsIn(element, look, boxes).Select(run => run with { Look = run.Look | AnalysisLook.Struck }),
            InsertedRun or MoveToRun => RunsIn(element, look, boxes).Select(run => run with { Look = run.Look | AnalysisLook.Underlined }),
            Text or DeletedText => [new(element.InnerText, look)],
            TabChar or PositionalTab => [new(" ", look)],
            Break or CarriageReturn => [new("\n", look)],
            NoBreakHyphen => [new("-", look)],
            SymbolChar => [new("[Symbol: see the original]")],
            FootnoteEndnoteReferenceType reference => [new(Cite(reference))],
            DocumentFormat.OpenXml.Math.OfficeMath => [new("[Formula: see the original]")],
            AlternateContent both => both.FirstChild is { } first ? RunsIn(first, look, boxes) : [],
            Drawing or DocumentFormat.OpenXml.Wordprocessing.Picture or EmbeddedObject => Drawn(element, boxes),
            _ => RunsIn(element, look, boxes),
        });

    private IEnumerable<AnalysisRun> Drawn(OpenXmlElement drawing, List<AnalysisBlock> boxes)
    {
        boxes.AddRange(Nearest<TextBoxContent>(drawing).SelectMany(box => BlocksIn(box)));
        // Anything else that is drawn is a line or a frame.
        return drawing.Descendants().Any(part => part.LocalName is "blip" or "imagedata" or "chart" or "relIds") ? [new(Picture)] : [];
    }

    private string Cite(FootnoteEndnoteReferenceType reference)
    {
        if (!notes.Remove((reference is EndnoteReference, reference.Id?.Value), out var note))
            return "";
        cited.Add(note);
        return NoteSign(cited.Count - 1);
    }
}
