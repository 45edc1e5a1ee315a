using System.IO.Compression;
using System.Text;
using System.Xml;

namespace CalCities.Collab.Spreadsheets;

/// <summary>
/// Copies a workbook into the form that ExcelDataReader reads correctly and at a known cost. The library has no limits, takes only "1"
/// for a true attribute where LibreOffice writes "true", and counts rows that are only formatted, of which a sheet can have a million.
/// </summary>
internal sealed class WorkbookCopy(SheetBudget budget, MemoryStream packed)
{
    /// <summary>Opening a part costs about as much as reading this many bytes.</summary>
    private const int MinPartBytes = 10_000;

    /// <summary>The characters of one row or tag, with its markup. A row that is formatted to its last column has 400,000.</summary>
    private const int MaxMarkup = 1_000_000;

    /// <summary>Several times what spreadsheets write. Parsers are slow and hungry with thousands of either.</summary>
    private const int MaxDepth = 64, MaxAttributes = 200;

    private static readonly XmlWriterSettings Writing = new() { OmitXmlDeclaration = true, NewLineHandling = NewLineHandling.Entitize };

    /// <summary>What is copied but not yet packed. A row waits here until it is known to be filled.</summary>
    private readonly StringBuilder pending = new();

    /// <summary>A zip of the workbook's XML parts. It is not compressed, so the bytes that are read from it measure the work.</summary>
    public static Stream Of(byte[] file, SheetBudget budget)
    {
        using var original = new ZipArchive(new MemoryStream(file));
        var parts = original.Entries.Where(IsXml).ToList();
        // .NET unpacks no more than an entry declares.
        budget.SpendBytes(parts.Sum(part => Math.Max(MinPartBytes, Math.Max(part.Length, part.CompressedLength))));

        var packed = new MemoryStream();
        var copy = new WorkbookCopy(budget, packed);
        using (var zip = new ZipArchive(packed, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var part in parts)
                copy.Add(part, zip);
        }

        return new MeteredStream(packed, budget);
    }

    private static bool IsXml(ZipArchiveEntry entry) =>
        entry.Length > 0 && Path.GetExtension(entry.Name).ToLowerInvariant() is ".xml" or ".rels";

    private void Add(ZipArchiveEntry part, ZipArchive zip)
    {
        using var text = new MeteredReader(part.Open(), budget);
        using var from = XmlReader.Create(text, new() { IgnoreComments = true, IgnoreProcessingInstructions = true });
        from.MoveToContent();
        if (from.LocalName is not ("Types" or "Relationships" or "workbook" or "worksheet" or "chartsheet" or "sst" or "styleSheet"))
            return;

        using var target = new StreamWriter(zip.CreateEntry(part.FullName, CompressionLevel.NoCompression).Open());
        using var to = XmlWriter.Create(pending, Writing);
        do
        {
            text.StartMeasuring();
            if (from is { NodeType: XmlNodeType.Element, LocalName: "row" })
                CopyRow(from, to);
            else
                CopyNode(from, to);
            Pack(to, target);
        }
        while (from.Read());
    }

    /// <summary>Leaves out a row that has no value, unless it has no number either, and so holds the place of the next.</summary>
    private void CopyRow(XmlReader from, XmlWriter to)
    {
        // An empty text ends the open tag before the row, which must stay.
        to.WriteString("");
        to.Flush();
        var start = pending.Length;
        var isNeeded = from.GetAttribute("r") is null;
        var element = "";
        using (var row = from.ReadSubtree())
        {
            while (row.Read())
            {
                if (row.NodeType is XmlNodeType.Element)
                    element = row.LocalName;
                isNeeded |= row.NodeType is XmlNodeType.Text or XmlNodeType.CDATA && element is "v" or "t";
                CopyNode(row, to);
            }
        }

        to.Flush();
        if (!isNeeded)
            pending.Length = start;
    }

    private void CopyNode(XmlReader from, XmlWriter to)
    {
        if (from.NodeType is XmlNodeType.Element)
            CopyStartTag(from, to);
        else if (from.NodeType is XmlNodeType.EndElement)
            to.WriteFullEndElement();
        else
            to.WriteString(from.Value);
    }

    private void CopyStartTag(XmlReader from, XmlWriter to)
    {
        if (from.Depth > MaxDepth || from.AttributeCount > MaxAttributes)
            throw new InvalidDataException("No spreadsheet writes such XML.");
        budget.SpendTag();
        var isEmpty = from.IsEmptyElement;
        to.WriteStartElement(from.Prefix, from.LocalName, from.NamespaceURI);
        while (from.MoveToNextAttribute())
        {
            var isTrue = from.LocalName is "hidden" or "date1904" && from.Value is "true";
            to.WriteAttributeString(from.Prefix, from.LocalName, from.NamespaceURI, isTrue ? "1" : from.Value);
        }

        if (isEmpty)
            to.WriteEndElement();
    }

    private void Pack(XmlWriter to, StreamWriter target)
    {
        to.Flush();
        target.Write(pending);
        pending.Clear();
        // Escaping can make a text six times as long.
        if (packed.Length > 3L * SheetBudget.MaxBytes)
            budget.SpendBytes(packed.Length);
    }

    /// <summary>A parser holds a whole tag or text in memory, so a long one is stopped on its way in.</summary>
    private sealed class MeteredReader(Stream part, SheetBudget budget) : StreamReader(part)
    {
        private long measured;

        public void StartMeasuring() => measured = 0;

        public override int Read(char[] buffer, int index, int count)
        {
            var read = base.Read(buffer, index, count);
            measured += read;
            budget.CheckRowLength(measured, MaxMarkup);
            return read;
        }
    }

    /// <summary>The library reads each sheet twice. It reads more only if many sheets claim the same part.</summary>
    private sealed class MeteredStream(MemoryStream zip, SheetBudget budget) : MemoryStream(zip.GetBuffer(), 0, (int)zip.Length)
    {
        private long left = (4 * zip.Length) + MinPartBytes;

        public override int Read(byte[] buffer, int offset, int count)
        {
            budget.ThrowIfCanceled();
            var read = base.Read(buffer, offset, count);
            left -= read;
            return left >= 0 ? read : throw new InvalidDataException("Several sheets share one part.");
        }
    }
}
