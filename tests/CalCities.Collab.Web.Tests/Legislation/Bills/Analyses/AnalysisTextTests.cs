using System.Text;
using CalCities.Collab.Bills.Analyses;
using static CalCities.Collab.Bills.SomeWordFiles;

namespace CalCities.Collab.Bills;

[Quick]
public sealed class AnalysisTextTests
{
    public static TheoryData<string, string> Bodies => new()
    {
        { Paragraph("SUMMARY", "<w:pStyle w:val='H1'/>") + "<w:p/>" + Paragraph("Funds trees."), "# SUMMARY¶Funds trees." },
        { $"<w:p>{Run("Tr")}{Run("ees")}<w:r><w:tab/><w:t>x</w:t><w:noBreakHyphen/><w:br/></w:r>{Run("y")}</w:p>", "Trees x-\ny" },
        {
            $"<w:p>{Run("shall", "<w:strike/>")}{Run("may", "<w:b/><w:i/>")}{Run(".", "<w:b w:val='0'/>")}</w:p>",
            "{Struck:shall}{Bold, Italic:may}."
        },
        { $"<w:p>{Run("old", "<w:rStyle w:val='Out'/>")}{Run("new", "<w:u w:val='single'/>")}</w:p>", "{Struck:old}{Underlined:new}" },
        { $"<w:p><w:del><w:r><w:delText>5</w:delText></w:r></w:del><w:ins>{Run("10")}</w:ins></w:p>", "{Struck:5}{Underlined:10}" },
        {
            $"<w:p>{Run("Type here", "<w:vanish/>")}<w:r><w:instrText>REF x</w:instrText></w:r>"
                + $"<w:hyperlink>{Run("link")}</w:hyperlink></w:p>",
            "link"
        },
        {
            $"<w:sdt><w:sdtContent><w:p><w:sdt><w:sdtContent>{Run("In a form")}</w:sdtContent></w:sdt></w:p></w:sdtContent></w:sdt>",
            "In a form"
        },
        {
            Point(1, 0, "A") + Point(1, 1, "B") + Point(1, 1, "C") + Point(1, 2, "D") + Point(2, 0, "E") + Point(2, 1, "F")
                + Point(3, 0, "G") + Point(3, 0, "H") + Point(4, 0, "I") + Point(0, 0, "J"),
            "1) A¶a) B¶b) C¶1.iv D¶2) E¶a) F¶1) G¶2) H¶• I¶J"
        },
        { Paragraph("By its style", "<w:pStyle w:val='Point'/>"), "1) By its style" },
        {
            $"<w:tbl><w:tr><w:tc><w:tcPr><w:gridSpan w:val='2'/></w:tcPr>{Paragraph("Votes")}</w:tc></w:tr><w:tr><w:tc><w:p/></w:tc></w:tr>"
                + $"<w:tr><w:tc><w:p/></w:tc><w:sdt><w:sdtContent><w:tc>{Paragraph("9")}{Paragraph("0")}</w:tc>"
                + "</w:sdtContent></w:sdt></w:tr></w:tbl>",
            "[Votes×2][×1|9¶0×1]"
        },
        { $"<w:p>{Run("It costs.")}<w:r><w:footnoteReference w:id='5'/></w:r></w:p>", "It costs.[1]¶[1] See the report." },
        { "<w:p><w:r><w:pict><v:shape><v:imagedata/></v:shape></w:pict></w:r></w:p>", WordAnalysis.Picture },
        {
            $"<w:p><w:r><mc:AlternateContent><mc:Choice Requires='v'>{Box}</mc:Choice>"
                + $"<mc:Fallback>{Box}</mc:Fallback></mc:AlternateContent></w:r></w:p>",
            "In a box"
        },
    };

    private static string Box =>
        $"<w:pict><v:shape><v:textbox><w:txbxContent>{Paragraph("In a box")}</w:txbxContent></v:textbox></v:shape></w:pict>";

    [Theory, MemberData(nameof(Bodies))]
    public void A_Word_file_is_read_with_what_its_form_says(string body, string text) => Assert.Equal(text, Shown(Word(body)));

    [Fact]
    public void A_header_appears_once_and_without_its_page_number()
    {
        var header = $"{Paragraph("AB 9001")}<w:p>{Run("Page ")}<w:fldSimple w:instr=' PAGE '>{Run("2")}</w:fldSimple></w:p>";
        Assert.Equal("AB 9001¶Funds trees.", Shown(Word(Paragraph("Funds trees."), header, header)));
    }

    [Theory]
    [InlineData("<html><title>AB 1</title><pre>\n\n  <u>SUBJECT</u>: Trees  \n\n\n\f\n  1)Funds</pre>",
        "{Underlined:SUBJECT}: Trees\n\n  1)Funds")]
    [InlineData("<pre>It <strike>shall</strike> &lt; 5<script>alert(1)</script></pre>", "It {Struck:shall} < 5")]
    [InlineData("<p>One</p><table><tr><td>a<td>b<tr><td>c</table>", "One\n\na  b\nc")]
    [InlineData("Plain\r\n  <b>text</b>", "Plain\n  <b>text</b>")]
    public void Typed_pages_keep_their_lines(string content, string text) => Assert.Equal(text, Shown(Encoding.UTF8.GetBytes(content)));

    [Fact]
    public void What_Windows_wrote_keeps_its_letters() => Assert.Equal("Limón", Shown(Encoding.Latin1.GetBytes("Limón")));

    [Fact]
    public void A_file_that_cannot_be_shown_says_why_and_keeps_its_format_for_the_download()
    {
        (byte[] Content, string WhyNot, string Extension)[] files =
        [
            ("%PDF-1.7"u8.ToArray(), AnalysisText.OtherFormat, "pdf"),
            ([0xD0, 0xCF, 0x11, 0xE0, 0xA1], AnalysisText.OtherFormat, "doc"),
            (@"{\rtf1 Trees}"u8.ToArray(), AnalysisText.OtherFormat, "rtf"),
            ([1, 0, 2], AnalysisText.OtherFormat, "bin"),
            (Word(Paragraph("Cut off"))[..^30], AnalysisText.Damaged, "docx"),
            (Word("<w:p>"), AnalysisText.Damaged, "docx"),
            (Word(Times("<w:customXml>", 50_000) + Times("</w:customXml>", 50_000)), AnalysisText.Damaged, "docx"),
            (Word(Paragraph(new string('x', WordAnalysis.MaxXmlBytes))), AnalysisText.TooLong, "docx"),
            (Word("<w:p/>"), AnalysisText.NoWords, "docx"),
            ("<pre> </pre>"u8.ToArray(), AnalysisText.NoWords, "html"),
            (Encoding.UTF8.GetBytes(Times("<span>", 500)), AnalysisText.Damaged, "html"),
            (Encoding.UTF8.GetBytes(Times("<b>", 10_001)), AnalysisText.TooLong, "html"),
            (Encoding.UTF8.GetBytes(Times("x", TypedAnalysis.MaxBytes + 1)), AnalysisText.TooLong, "txt"),
        ];
        Assert.All(files, file => Assert.Equal(
            (file.WhyNot, file.Extension), (AnalysisText.Of(file.Content).WhyNot, AnalysisText.FormatOf(file.Content).Extension)));

        static string Times(string text, int count) => string.Concat(Enumerable.Repeat(text, count));
    }

    [Fact]
    public void Every_real_analysis_of_1999_is_read_from_its_heading_on()
    {
        var folder = Repository.Shared("data", "pubinfo_1999");
        Assert.SkipWhen(folder is null, "The Legislature's data is not beside the project (../shared/data).");
        var texts = Directory.GetFiles(folder, "BILL_ANALYSIS_TBL_*.lob").Select(file => Shown(File.ReadAllBytes(file))).ToArray();
        Assert.NotEmpty(texts);
        Assert.All(texts, text => Assert.Matches(@"\ABILL ANALYSIS\n(?s:.){1000,}", text));
    }

    private static string Shown(byte[] content) =>
        AnalysisText.Of(content) is var text && text.WhyNot is { } why ? why : Shown(text.Blocks);

    private static string Shown(IEnumerable<AnalysisBlock> blocks) => string.Join('¶', blocks.Select(block => block switch
    {
        AnalysisBlock.Heading heading => $"# {heading.Text}",
        AnalysisBlock.Paragraph paragraph => $"{paragraph.Sign} {Shown(paragraph.Runs)}".TrimStart(),
        AnalysisBlock.Lines lines => Shown(lines.Runs),
        _ => string.Concat(((AnalysisBlock.Table)block).Rows.Select(row => $"[{string.Join('|', row.Select(Shown))}]")),
    }));

    private static string Shown(AnalysisCell cell) => FormattableString.Invariant($"{Shown(cell.Blocks)}×{cell.Columns}");

    private static string Shown(IEnumerable<AnalysisRun> runs) =>
        string.Concat(runs.Select(run => run.Look == AnalysisLook.None ? run.Text : $"{{{run.Look}:{run.Text}}}"));
}
