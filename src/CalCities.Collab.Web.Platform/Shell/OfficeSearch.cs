using System.Globalization;
using System.IO.Compression;
using System.Xml;

namespace CalCities.Collab.Shell;

/// <summary>
/// Searches a Word, Excel or PowerPoint file (ECMA-376) for hidden parts. It reads each part's XML once, without keeping it, and knows
/// a part by its root element, since programs choose the parts' names themselves.
/// </summary>
internal sealed class OfficeSearch
{
    /// <summary>Of XML in the whole file: a workbook with a million cells, and about a second's work.</summary>
    public const long MaxXmlBytes = 48 * 1024 * 1024;

    /// <summary>Documents nest some twenty deep, and a deck of 500 slides has some 3,000 parts.</summary>
    private const int MaxDepth = 200, MaxParts = 10_000;

    /// <summary>Excel's own limit.</summary>
    private const int MaxColumns = 16_384;

    /// <summary>The elements that are open, outermost first.</summary>
    private readonly List<string> path = [];

    private readonly HashSet<string> hiddenStyles = new(StringComparer.Ordinal), stylesOfText = new(StringComparer.Ordinal);
    private readonly Dictionary<string, string> baseStyles = new(StringComparer.Ordinal);

    /// <summary>The ranges of the open sheet's hidden columns, and the columns that have a value. Both count from 1.</summary>
    private readonly List<(int First, int Last)> hiddenColumns = [];
    private readonly SortedSet<int> filledColumns = [];

    private HiddenParts found;
    private string style = "", paragraphStyle = "", runStyle = "";
    private bool isRunHidden, isRowHidden, isMargin;
    private int column;

    private string Parent => path[^1];

    public static HiddenParts In(byte[] content)
    {
        var search = new OfficeSearch();
        try
        {
            using var zip = new ZipArchive(new MemoryStream(content, writable: false));
            search.Search(zip);
        }
        catch (Exception failure) when (failure is InvalidDataException or IOException or NotSupportedException or XmlException)
        {
            search.found |= HiddenParts.Unchecked;
        }

        return search.HasTextInHiddenStyle() ? search.found | HiddenParts.HiddenText : search.found;
    }

    /// <summary>A glossary holds a template's building blocks, which are not the document's own words.</summary>
    private static bool IsSearched(ZipArchiveEntry part) => part.FullName.EndsWith(".xml", StringComparison.OrdinalIgnoreCase)
        && !part.FullName.Contains("/glossary/", StringComparison.OrdinalIgnoreCase)
        && !part.FullName.StartsWith("customXml/", StringComparison.OrdinalIgnoreCase);

    /// <summary>Word's attributes have a namespace, which differs between the standard's two flavors.</summary>
    private static string? WordAttribute(XmlReader xml, string name) => xml.GetAttribute(name, xml.NamespaceURI);

    private static bool IsOn(string? value) => value is "1" or "true" or "on";

    private static int Number(string? text) => int.TryParse(text, CultureInfo.InvariantCulture, out var number) ? number : 0;

    /// <summary>The column of a reference such as "AB7".</summary>
    private static int ColumnOf(string cell) =>
        cell.TakeWhile(char.IsAsciiLetterUpper).Take(3).Aggregate(0, (sum, letter) => (26 * sum) + letter - 'A' + 1);

    private void Search(ZipArchive zip)
    {
        if (zip.Entries.Any(part => part.Length > 0 && part.FullName.Contains("/embeddings/", StringComparison.OrdinalIgnoreCase)))
            found |= HiddenParts.EmbeddedFiles;

        // Small parts come first, so that a workbook's comments are found even if a sheet is too large.
        var room = MaxXmlBytes;
        foreach (var (count, part) in zip.Entries.Where(IsSearched).OrderBy(one => one.Length).Index())
        {
            room -= part.Length;
            if (room < 0 || count == MaxParts)
                throw new InvalidDataException("The file is too large to search.");
            Search(part);
        }
    }

    private void Search(ZipArchiveEntry part)
    {
        if (part.Length == 0)
            return;
        using var stream = part.Open();
        using var xml = XmlReader.Create(stream, new() { MaxCharactersInDocument = part.Length, IgnoreWhitespace = true });
        hiddenColumns.Clear();
        filledColumns.Clear();
        while (xml.Read())
        {
            if (xml.Depth > MaxDepth)
                throw new InvalidDataException("Its elements nest too deeply.");
            if (xml.Depth < path.Count)
                path.RemoveRange(xml.Depth, path.Count - xml.Depth);
            if (xml.NodeType is XmlNodeType.Text or XmlNodeType.CDATA)
                ReadText();
            if (xml.NodeType != XmlNodeType.Element)
                continue;
            ReadElement(xml);
            path.Add(xml.LocalName);
        }

        if (hiddenColumns.Exists(range => filledColumns.GetViewBetween(range.First, range.Last).Min > 0))
            found |= HiddenParts.HiddenCells;
    }

    private void ReadElement(XmlReader xml)
    {
        switch (path.Count == 0 ? xml.LocalName : path[0])
        {
            case "comments" or "ThreadedComments" or "cmLst" when xml.LocalName is "comment" or "threadedComment" or "cm":
                found |= HiddenParts.Comments;
                break;
            case "document" or "hdr" or "ftr" or "footnotes" or "endnotes" when path.Count > 0:
                ReadInDocument(xml);
                break;
            case "styles" when path.Count > 0:
                ReadInStyles(xml);
                break;
            case "workbook" when xml.LocalName == "sheet" && xml.GetAttribute("state") is "hidden" or "veryHidden":
                found |= HiddenParts.HiddenSheets;
                break;
            case "revisions" when path.Count > 0:
                found |= HiddenParts.TrackedChanges;
                break;
            case "worksheet":
                ReadInSheet(xml);
                break;
            case "sld" when xml.LocalName == "sld" && xml.GetAttribute("show") is "0" or "false":
            case "sld" when xml.LocalName == "cNvPr" && IsOn(xml.GetAttribute("hidden")):
                found |= HiddenParts.HiddenSlides;
                break;
            case "notes" when xml.LocalName is "sp" or "ph":
                isMargin = xml.GetAttribute("type") is "sldNum" or "hdr" or "ftr" or "dt";
                break;
        }
    }

    private void ReadInDocument(XmlReader xml)
    {
        switch (xml.LocalName)
        {
            case "ins" or "del" or "moveFrom" or "moveTo" or "cellIns" or "cellDel" or "rPrChange" or "pPrChange":
                found |= HiddenParts.TrackedChanges;
                break;
            case "p":
                paragraphStyle = "";
                break;
            case "pStyle":
                paragraphStyle = WordAttribute(xml, "val") ?? "";
                break;
            case "r":
                runStyle = "";
                isRunHidden = false;
                break;
            case "rStyle":
                runStyle = WordAttribute(xml, "val") ?? "";
                break;
            case "vanish":
                isRunHidden = IsOn(WordAttribute(xml, "val") ?? "on");
                break;
        }
    }

    private void ReadInStyles(XmlReader xml)
    {
        if (xml.LocalName == "style")
            style = WordAttribute(xml, "styleId") ?? "";
        if (xml.LocalName == "basedOn")
            baseStyles[style] = WordAttribute(xml, "val") ?? "";
        if (xml.LocalName == "vanish" && style != "" && IsOn(WordAttribute(xml, "val") ?? "on"))
            hiddenStyles.Add(style);
    }

    private void ReadInSheet(XmlReader xml)
    {
        switch (xml.LocalName)
        {
            case "col" when IsOn(xml.GetAttribute("hidden")) && hiddenColumns.Count < MaxColumns:
                var first = Number(xml.GetAttribute("min"));
                hiddenColumns.Add((first, Math.Max(first, Number(xml.GetAttribute("max")))));
                break;
            case "row" when Parent == "sheetData":
                isRowHidden = IsOn(xml.GetAttribute("hidden"));
                column = 0;
                break;
            case "c":
                column = xml.GetAttribute("r") is { } cell ? ColumnOf(cell) : Math.Min(column + 1, MaxColumns);
                break;
        }
    }

    /// <summary>Only what has words or a value counts. People hide empty rows and paragraph marks for the look of it.</summary>
    private void ReadText()
    {
        switch (path[0])
        {
            case "document" or "hdr" or "ftr" or "footnotes" or "endnotes" when Parent == "t":
                stylesOfText.Add(paragraphStyle);
                stylesOfText.Add(runStyle);
                if (isRunHidden)
                    found |= HiddenParts.HiddenText;
                break;
            case "worksheet" when Parent is "v" or "t":
                if (hiddenColumns.Count > 0)
                    filledColumns.Add(column);
                if (isRowHidden)
                    found |= HiddenParts.HiddenCells;
                break;
            case "notes" when Parent == "t" && path[^2] != "fld" && !isMargin:
                found |= HiddenParts.SpeakerNotes;
                break;
        }
    }

    private bool HasTextInHiddenStyle() => stylesOfText.Any(used => Lineage(used).Any(hiddenStyles.Contains));

    /// <summary>A style and those that it is based on. The limit ends a circle.</summary>
    private IEnumerable<string> Lineage(string used)
    {
        var next = used;
        for (var depth = 0; next is not null && depth < MaxDepth; depth++)
        {
            yield return next;
            next = baseStyles.GetValueOrDefault(next);
        }
    }
}
