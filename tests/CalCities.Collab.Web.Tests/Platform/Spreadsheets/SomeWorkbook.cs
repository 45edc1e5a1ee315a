using System.IO.Compression;
using System.Security;
using System.Text;

namespace CalCities.Collab.Spreadsheets;

/// <summary>Workbooks from the XML of their sheets. Style 1 is Excel's own date, 2 a date of one's own, 3 a number of days.</summary>
internal static class SomeWorkbook
{
    private const string Main = "xmlns='http://schemas.openxmlformats.org/spreadsheetml/2006/main'";
    private const string Relation = "http://schemas.openxmlformats.org/officeDocument/2006/relationships";
    private const string Package = "http://schemas.openxmlformats.org/package/2006";
    private const string Type = "application/vnd.openxmlformats-officedocument.spreadsheetml";

    /// <summary>A sheet's content from lines whose cells are parted by "|".</summary>
    public static string Rows(params IEnumerable<string> lines) => $"<sheetData>{string.Concat(lines.Select(RowOf))}</sheetData>";

    /// <summary>A sheet whose name begins with a dot is hidden.</summary>
    public static byte[] Of((string Name, string Xml)[] sheets, string shared = "", bool from1904 = false)
    {
        (string Name, string Kind, string Xml)[] parts =
        [
            .. sheets.Select((sheet, at) => ($"s{at}", "worksheet", $"<worksheet {Main}>{sheet.Xml}</worksheet>")),
            ("texts", "sharedStrings", $"<sst {Main}>{shared}</sst>"),
            ("styles", "styles", $"<styleSheet {Main}><numFmts><numFmt numFmtId='164' formatCode='[$-409]mmm\\ d'/>"
                + "<numFmt numFmtId='165' formatCode='[Red]0 \"days\"'/></numFmts>"
                + "<cellXfs><xf/><xf numFmtId='14'/><xf numFmtId='164'/><xf numFmtId='165'/></cellXfs></styleSheet>"),
        ];
        var listed = sheets.Select((sheet, at) =>
            $"<sheet name='{sheet.Name}' sheetId='{at + 1}' r:id='s{at}' state='{(sheet.Name[0] == '.' ? "hidden" : "visible")}'/>");
        using var file = new MemoryStream();
        using (var zip = new ZipArchive(file, ZipArchiveMode.Create))
        {
            Add("[Content_Types].xml", $"<Types xmlns='{Package}/content-types'>"
                + "<Default Extension='rels' ContentType='application/vnd.openxmlformats-package.relationships+xml'/>"
                + $"<Override PartName='/book.xml' ContentType='{Type}.sheet.main+xml'/>"
                + string.Concat(parts.Select(part => $"<Override PartName='/{part.Name}.xml' ContentType='{Type}.{part.Kind}+xml'/>"))
                + "</Types>");
            Add("_rels/.rels", Relations([("book", "officeDocument")]));
            Add("_rels/book.xml.rels", Relations(parts.Select(part => (part.Name, part.Kind))));
            Add("book.xml", $"<workbook {Main} xmlns:r='{Relation}'><workbookPr date1904='{(from1904 ? "true" : "0")}'/>"
                + $"<sheets>{string.Concat(listed)}</sheets></workbook>");
            foreach (var part in parts)
                Add($"{part.Name}.xml", part.Xml);

            void Add(string name, string xml)
            {
                using var entry = zip.CreateEntry(name).Open();
                entry.Write(Encoding.UTF8.GetBytes(xml));
            }
        }
        return file.ToArray();
    }

    private static string Relations(IEnumerable<(string Name, string Kind)> parts) => $"<Relationships xmlns='{Package}/relationships'>"
        + string.Concat(parts.Select(part => $"<Relationship Id='{part.Name}' Type='{Relation}/{part.Kind}' Target='{part.Name}.xml'/>"))
        + "</Relationships>";

    private static string RowOf(string line) =>
        $"<row>{string.Concat(line.Split('|').Select(CellOf))}</row>";

    private static string CellOf(string text) => $"<c t='inlineStr'><is><t>{SecurityElement.Escape(text)}</t></is></c>";
}
