using static CalCities.Collab.Shell.HiddenParts;

namespace CalCities.Collab.Shell;

/// <summary>What the search finds in Office files, and what it must not ask about.</summary>
[Quick]
public sealed class OfficeSearchTests
{
    private const string W = "xmlns:w='http://schemas.openxmlformats.org/wordprocessingml/2006/main'";

    private const string Styles = $"""
        <w:styles {W}>
          <w:style w:styleId='Secret'><w:rPr><w:vanish/></w:rPr></w:style>
          <w:style w:styleId='Note'><w:basedOn w:val='Secret'/></w:style>
          <w:style w:styleId='Circle'><w:basedOn w:val='Circle'/></w:style>
        </w:styles>
        """;

    [Theory]
    [InlineData("<w:r><w:t>Rates</w:t></w:r>", None)]
    [InlineData("<w:ins><w:r><w:t>may</w:t></w:r></w:ins>", TrackedChanges)]
    [InlineData("<w:del><w:r><w:delText>shall</w:delText></w:r></w:del>", TrackedChanges)]
    [InlineData("<w:moveFrom><w:r><w:t>shall</w:t></w:r></w:moveFrom>", TrackedChanges)]
    [InlineData("<w:r><w:rPr><w:strike/></w:rPr><w:t>Struck for all to see</w:t></w:r>", None)]
    [InlineData("<w:r><w:rPr><w:vanish/></w:rPr><w:t>Settle</w:t></w:r>", HiddenText)]
    [InlineData("<w:r><w:rPr><w:vanish w:val='0'/></w:rPr><w:t>Rates</w:t></w:r>", None)]
    [InlineData("<w:pPr><w:rPr><w:vanish/></w:rPr></w:pPr><w:r><w:t>Only the mark is hidden</w:t></w:r>", None)]
    [InlineData("<w:r><w:rPr><w:webHidden/></w:rPr><w:t>A page number in the contents</w:t></w:r>", None)]
    [InlineData("<w:r><w:rPr><w:rStyle w:val='Note'/></w:rPr><w:t>Settle</w:t></w:r>", HiddenText)]
    [InlineData("<w:pPr><w:pStyle w:val='Secret'/></w:pPr><w:r><w:t>Settle</w:t></w:r>", HiddenText)]
    [InlineData("<w:pPr><w:pStyle w:val='Circle'/></w:pPr><w:r><w:t>Rates</w:t></w:r>", None)]
    public void A_Word_file_is_searched_in_its_text_headers_and_footnotes(string paragraph, HiddenParts expected)
    {
        foreach (var root in new[] { "document", "hdr", "footnotes" })
        {
            var file = SomeOfficeFiles.Of(FileFormat.Word,
                ("word/part.xml", $"<w:{root} {W}><w:p>{paragraph}</w:p></w:{root}>"), ("word/styles.xml", Styles));
            Assert.Equal(expected, OfficeSearch.In(file));
        }
    }

    [Theory]
    [InlineData("", "<row r='1'><c r='A1'><v>1</v></c></row>", None)]
    [InlineData("", "<row r='1' hidden='1'><c r='A1'><v>1</v></c></row>", HiddenCells)]
    [InlineData("", "<row hidden='true'><c t='inlineStr'><is><t>Salary</t></is></c></row>", HiddenCells)]
    [InlineData("", "<row hidden='1'><c r='A1' s='2'/></row><row hidden='false'><c r='A2'><v>1</v></c></row>", None)]
    [InlineData("<col min='28' max='29' hidden='1'/>", "<row><c r='AB1'><v>1</v></c></row>", HiddenCells)]
    [InlineData("<col min='2' max='2' hidden='true'/>", "<row><c/><c><v>1</v></c></row>", HiddenCells)]
    [InlineData("<col min='2' max='16384' hidden='1'/>", "<row><c r='A1'><v>1</v></c></row>", None)]
    public void A_hidden_row_or_column_counts_only_if_it_has_a_value(string columns, string rows, HiddenParts expected) =>
        Assert.Equal(expected, Search($"<worksheet><cols>{columns}</cols><sheetData>{rows}</sheetData></worksheet>"));

    [Theory]
    [InlineData($"<w:comments {W}><w:comment/></w:comments>", Comments)]
    [InlineData($"<w:comments {W}/>", None)]
    [InlineData("<comments><authors/><commentList><comment ref='A1'/></commentList></comments>", Comments)]
    [InlineData("<ThreadedComments><threadedComment/></ThreadedComments>", Comments)]
    [InlineData("<cmLst><cm/></cmLst>", Comments)]
    [InlineData("<revisions><rcc/></revisions>", TrackedChanges)]
    [InlineData("<workbook><sheets><sheet state='veryHidden'/></sheets></workbook>", HiddenSheets)]
    [InlineData("<workbook><sheets><sheet state='visible'/><sheet/></sheets></workbook>", None)]
    [InlineData("<sld show='0'/>", HiddenSlides)]
    [InlineData("<sld><sp><cNvPr hidden='1'/></sp></sld>", HiddenSlides)]
    [InlineData("<sld><sp><cNvPr/><p><r><t>Rates</t></r></p></sp></sld>", None)]
    [InlineData("<notes><sp><ph type='hdr'/></sp><sp><ph type='body'/><p><r><t>Not the price</t></r></p></sp></notes>", SpeakerNotes)]
    [InlineData("<notes><sp><ph type='body'/><p/></sp><sp><ph type='sldNum'/><p><fld><t>3</t></fld></p></sp></notes>", None)]
    [InlineData("<notesMaster><sp><p><r><t>Click to edit</t></r></p></sp></notesMaster>", None)]
    [InlineData("<document><p>", Unchecked)]
    [InlineData("<!DOCTYPE document [<!ENTITY a 'b'>]><document/>", Unchecked)]
    public void A_part_is_known_by_its_root(string xml, HiddenParts expected) => Assert.Equal(expected, Search(xml));

    [Fact]
    public void The_workbook_behind_a_chart_counts() =>
        Assert.Equal(EmbeddedFiles, OfficeSearch.In(SomeOfficeFiles.Of(FileFormat.PowerPoint, ("ppt/embeddings/Budget.xlsx", "PK"))));

    [Fact]
    public void A_file_that_unpacks_to_too_much_is_not_passed_as_clean_and_its_small_parts_are_still_searched()
    {
        var sheet = $"<worksheet>{new string(' ', (int)OfficeSearch.MaxXmlBytes)}</worksheet>";
        var file = SomeOfficeFiles.Of(FileFormat.Excel, ("xl/sheet.xml", sheet), ("xl/comments.xml", "<comments><comment/></comments>"));

        Assert.Equal("comments and parts that the hub couldn’t check", OfficeSearch.In(file).InWords());
    }

    [Fact]
    public void The_hub_s_own_Word_files_raise_no_question() =>
        Assert.Equal(None, OfficeSearch.In(Papers.PaperWord.Of(new("Letter", [Papers.PaperPart.Plain("We oppose it.")]))));

    private static HiddenParts Search(string xml) => OfficeSearch.In(SomeOfficeFiles.Of(FileFormat.Excel, ("part.xml", xml)));
}
