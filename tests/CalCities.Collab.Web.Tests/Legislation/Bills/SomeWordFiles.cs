using System.Text;
using DocumentFormat.OpenXml;
using DocumentFormat.OpenXml.Packaging;

namespace CalCities.Collab.Bills;

/// <summary>Word files for tests, from the XML of their parts.</summary>
internal static class SomeWordFiles
{
    private const string Namespaces = "xmlns:w='http://schemas.openxmlformats.org/wordprocessingml/2006/main' "
        + "xmlns:mc='http://schemas.openxmlformats.org/markup-compatibility/2006' xmlns:v='urn:schemas-microsoft-com:vml'";

    private const string Styles = """
        <w:style w:type='paragraph' w:styleId='H1'><w:name w:val='heading 1'/></w:style>
        <w:style w:type='character' w:styleId='Out'><w:basedOn w:val='Out'/><w:rPr><w:strike/></w:rPr></w:style>
        <w:style w:type='paragraph' w:styleId='Point'><w:pPr><w:numPr><w:numId w:val='1'/></w:numPr></w:pPr></w:style>
        """;

    /// <summary>List 1 counts 1) a) 1.i; list 2 counts on from it, list 3 starts again, and list 4 has bullets.</summary>
    private const string Lists = """
        <w:abstractNum w:abstractNumId='0'>
          <w:lvl w:ilvl='0'><w:start w:val='1'/><w:numFmt w:val='decimal'/><w:lvlText w:val='%1)'/></w:lvl>
          <w:lvl w:ilvl='1'><w:start w:val='1'/><w:numFmt w:val='lowerLetter'/><w:lvlText w:val='%2)'/></w:lvl>
          <w:lvl w:ilvl='2'><w:start w:val='4'/><w:numFmt w:val='lowerRoman'/><w:lvlText w:val='%1.%3'/></w:lvl>
        </w:abstractNum>
        <w:abstractNum w:abstractNumId='1'><w:lvl w:ilvl='0'><w:numFmt w:val='bullet'/><w:lvlText w:val='o'/></w:lvl></w:abstractNum>
        <w:num w:numId='1'><w:abstractNumId w:val='0'/></w:num>
        <w:num w:numId='2'><w:abstractNumId w:val='0'/></w:num>
        <w:num w:numId='3'><w:abstractNumId w:val='0'/><w:lvlOverride w:ilvl='0'><w:startOverride w:val='1'/></w:lvlOverride></w:num>
        <w:num w:numId='4'><w:abstractNumId w:val='1'/></w:num>
        """;

    public static string Run(string text, string look = "") => $"<w:r><w:rPr>{look}</w:rPr><w:t xml:space='preserve'>{text}</w:t></w:r>";

    public static string Paragraph(string text, string properties = "") => $"<w:p><w:pPr>{properties}</w:pPr>{Run(text)}</w:p>";

    public static string Point(int list, int level, string text) =>
        Paragraph(text, FormattableString.Invariant($"<w:numPr><w:ilvl w:val='{level}'/><w:numId w:val='{list}'/></w:numPr>"));

    public static byte[] Word(string body, params string[] headers)
    {
        using var file = new MemoryStream();
        using (var document = WordprocessingDocument.Create(file, WordprocessingDocumentType.Document))
        {
            var main = document.AddMainDocumentPart();
            Fill(main, "document", $"<w:body>{body}</w:body>");
            Fill(main.AddNewPart<StyleDefinitionsPart>(), "styles", Styles);
            Fill(main.AddNewPart<NumberingDefinitionsPart>(), "numbering", Lists);
            Fill(main.AddNewPart<FootnotesPart>(), "footnotes", $"<w:footnote w:id='5'>{Paragraph("See the report.")}</w:footnote>");
            foreach (var header in headers)
                Fill(main.AddNewPart<HeaderPart>(), "hdr", header);
        }

        return file.ToArray();
    }

    private static void Fill(OpenXmlPart part, string root, string xml)
    {
        using var content = new MemoryStream(Encoding.UTF8.GetBytes($"<w:{root} {Namespaces}>{xml}</w:{root}>"));
        part.FeedData(content);
    }
}
