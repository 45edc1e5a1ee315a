using CalCities.Collab.Meetings.Preparing.Packets;
using CalCities.Collab.Shell;
using static CalCities.Collab.Bills.SomeWordFiles;

namespace CalCities.Collab.Meetings;

/// <summary>What a packet prints of a staff report in Word.</summary>
[Quick]
public sealed class WordReportTests
{
    [Fact]
    public void Its_header_numbers_and_footnotes_are_printed_and_a_note_says_what_is_not()
    {
        var body = Paragraph("# of cities") + Point(1, 0, "Oppose")
            + $"<w:p>{Run("$40,000")}<w:r><w:footnoteReference w:id='5'/></w:r></w:p>";

        Assert.Equal([WordReport.TextOnly, "Draft", "# of cities", "1) Oppose", "$40,000[1]", "[1] See the report."],
            Printed(Word(body, Paragraph("Draft"))));
    }

    [Theory]
    [InlineData("<w:tbl><w:tr><w:tc><w:p/></w:tc><w:tc><w:p><w:r><w:t>$40,000</w:t></w:r></w:p></w:tc></w:tr></w:tbl>", "has a table")]
    [InlineData("<w:p><w:r><w:rPr><w:strike/></w:rPr><w:t>not</w:t></w:r></w:p>", "has struck words")]
    [InlineData("<w:p><w:r><w:rPr><w:vertAlign w:val='superscript'/></w:rPr><w:t>1</w:t></w:r></w:p>", "has raised figures")]
    [InlineData("<w:p><w:r><w:rPr><w:vanish/></w:rPr><w:t>Settle</w:t></w:r></w:p>", "has hidden text")]
    [InlineData("<w:p><w:ins><w:r><w:t>not</w:t></w:r></w:ins></w:p>", "has tracked changes")]
    public void One_that_would_be_misread_as_plain_text_is_only_linked_and_the_packet_says_why(string part, string why) =>
        Assert.Equal([$"This Word file {why}, so it is not printed here. Open it with its link under Files."],
            Printed(Word(Paragraph("Staff recommend Oppose.") + part)));

    private static string[] Printed(byte[] word) => [.. WordReport.ParagraphsOf(word, OfficeSearch.In(word))];
}
