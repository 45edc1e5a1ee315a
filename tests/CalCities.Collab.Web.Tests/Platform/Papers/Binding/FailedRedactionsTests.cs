using CalCities.Collab.Papers.Binding;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Papers;

/// <summary>A file that isn't bound may be a form or have markup, and neither may end the search early.</summary>
[Quick]
public sealed class FailedRedactionsTests
{
    private const string Strike = "<</Subtype /StrikeOut /Rect [0 0 9 9]>>";

    [Theory]
    [InlineData("<</Subtype /Square /IC [0 0 0] /Rect [70 695 140 715]>>", true)]
    [InlineData("<</Subtype /Redact /Rect [70 695 140 715]>>", true)]
    [InlineData("", false)]
    public void Markup_that_a_packet_refuses_neither_hides_a_failed_redaction_nor_counts_as_one(string cover, bool isFound)
    {
        var file = SomePdfs.Of(pdf => [$"{SomePdfs.PageOf(pdf, "12345678")} /Annots [{Strike} {cover}]"]);

        Assert.Equal(PdfRefusals.Markup(1), PdfBinder.Validate(file));
        Assert.Equal(isFound ? PdfRefusals.Covered(1) : null, PdfBinder.CoversIn(file));
    }

    [Fact]
    public async Task A_PDF_with_a_comment_or_a_password_draws_a_question_and_one_with_a_link_does_not()
    {
        byte[][] files =
        [
            SomePdfs.Of(_ => ["/Annots [<</Subtype /Text /Contents (Settle) /Rect [0 0 9 9]>>]"]), SomePdfs.Encrypted(),
            SomePdfs.Of(_ => ["/Annots [<</Subtype /Link /Rect [0 0 9 9]>>]"]),
        ];

        var found = await Task.WhenAll(files.Select(file => HiddenContent.In(FileFormat.Pdf, file, TestContext.Current.CancellationToken)));

        Assert.Equal([HiddenParts.PdfEnclosures, HiddenParts.PdfUnchecked, HiddenParts.None], found);
    }

    [Fact]
    public async Task A_file_that_cannot_be_read_is_not_taken_for_a_failed_redaction()
    {
        foreach (var file in new[] { SomePdfs.Encrypted(), SomePdfs.Circular() })
            Assert.Null(await FailedRedactions.In(FileFormat.Pdf, file, TestContext.Current.CancellationToken));
    }
}
