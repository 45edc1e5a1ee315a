using CalCities.Collab.Papers.Binding;
using static CalCities.Collab.Papers.SomePdfs;

namespace CalCities.Collab.Papers;

/// <summary>Which forms, markup and boxes a packet takes.</summary>
[Quick]
public sealed class PdfMarkupTests
{
    private const string Text = "BT /F 12 Tf 72 700 Td (12345678) Tj ET", Bar = "70 695 70 20 re", Place = "/Rect [70 695 140 715]";
    private const string Picture = "q 612 0 0 792 0 0 cm BI /W 1 /H 1 /BPC 8 /CS /G ID z EI Q";

    private const string Resources = "/Resources <</Font <</F <</Type /Font /Subtype /Type1 /BaseFont /Helvetica>>>> "
        + "/ExtGState <</Faint <</ca 0.4>> /Marker <</BM /Multiply>>>>>>";

    [Theory]
    [InlineData("/FT /Tx /V ($48,500)", null, true, false)]
    [InlineData("/FT /Tx /V ($48,500)", null, false, false)]
    [InlineData("/Parent <</FT /Tx /V <FEFF0041>>>", null, false, false)]
    [InlineData("/FT /Tx /V ($48,500)", "$0.00", true, false)]
    [InlineData("/FT /Tx", "$0.00", true, false)]
    [InlineData("/FT /Btn /V /Yes", null, false, false)]
    [InlineData("/FT /Tx /MK <</BG [0]>>", null, false, false)]
    [InlineData("/FT /Tx /V (Trail lights)", "Trail lights", true, true)]
    [InlineData("/FT /Tx /V (48500)", "$48,500", false, true)]
    [InlineData("/FT /Tx /MK <</BG [1]>>", null, true, true)]
    [InlineData("/FT /Tx /V (Hidden) /F 2", null, true, true)]
    [InlineData("/FT /Btn /V /Off", null, true, true)]
    public void A_form_is_taken_only_if_its_pictures_show_its_answers(string field, string? picture, bool asksToRedraw, bool isTaken)
    {
        var upload = Of(pdf => [$"/Annots [<</Subtype /Widget {Place} {field} {(picture is null ? "" : Appearance(pdf, picture))}>>]"],
            catalog: $"/AcroForm <</NeedAppearances {(asksToRedraw ? "true" : "false")}>>");

        Assert.Equal(isTaken ? null : PdfRefusals.Form, PdfBinder.Validate(upload));
    }

    [Theory]
    [InlineData("/StrikeOut")]
    [InlineData("/FreeText /Contents (Added)")]
    [InlineData("/Ink")]
    [InlineData("/Square /BE <</S /C>>")]
    public void Markup_is_refused_by_its_page_unless_it_brings_its_picture(string kind)
    {
        Assert.Equal(PdfRefusals.Markup(2), PdfBinder.Validate(Of(_ => ["", $"/Annots [<<{Place} /Subtype {kind}>>]"])));
        Assert.Null(PdfBinder.Validate(Of(pdf => [$"/Annots [<<{Place} /Subtype {kind} {Appearance(pdf, "Mark")}>>]"])));
    }

    [Fact]
    public void A_portfolio_and_a_form_that_only_Acrobat_draws_are_refused()
    {
        Assert.Equal(PdfRefusals.Portfolio, PdfBinder.Validate(Of(_ => [""], catalog: "/Collection <</View /D>>")));
        Assert.Equal(PdfRefusals.Form, PdfBinder.Validate(Of(_ => [""], catalog: "/NeedsRendering true")));
    }

    [Theory]
    [InlineData(Text, "/Square /IC [0 0 0]")]
    [InlineData(Text, "/Square /IC [1 1 1]")]
    [InlineData(Text, "/Redact")]
    [InlineData(Picture, "/Square /IC [0]")]
    [InlineData($"{Text} {Bar} f", null)]
    [InlineData($"{Text} 0 0 0 1 k 70 695 m 140 695 l 140 715 l 70 715 l h B", null)]
    [InlineData($"{Text} 14 w 70 704 m 140 704 l S", null)]
    [InlineData($"{Text} /Marker gs {Bar} f", null)]
    [InlineData($"{Bar} f {Text}", null)]
    [InlineData($"{Picture} 3 Tr {Text} {Bar} f", null)]
    [InlineData($"q 0 0 9 9 re W n Q /Missing gs {Text} {Bar} f", null)]
    public void A_box_that_only_covers_something_is_refused(string content, string? markup) =>
        Assert.Equal(PdfRefusals.Covered(2), PdfBinder.Validate(SecondPage(content, markup)));

    [Theory]
    [InlineData(Text, "/Square /C [1 0 0]")]
    [InlineData(Text, "/Square /IC [1 1 0] /CA 0.4")]
    [InlineData("", "/Square /IC [0 0 0]")]
    [InlineData($"{Bar} f 1 g {Text}", null)]
    [InlineData($"{Bar} f 1 g {Bar} f 0 g {Text}", null)]
    [InlineData($"{Bar} f {Picture} {Text}", null)]
    [InlineData($"{Picture} {Bar} f", null)]
    [InlineData($"{Text} 70 703 70 1 re f", null)]
    [InlineData($"{Text} 72 695 13 20 re f", null)]
    [InlineData($"{Text} {Bar} 71 696 68 18 re f*", null)]
    [InlineData($"{Text} 0 0 9 9 re W n {Bar} f", null)]
    [InlineData($"{Text} /Faint gs {Bar} f", null)]
    [InlineData($"{Text} /Marker gs 1 1 0 rg {Bar} f", null)]
    public void Real_redactions_frames_headings_strike_outs_and_highlights_are_taken(string content, string? markup) =>
        Assert.Null(PdfBinder.Validate(SecondPage(content, markup)));

    private static byte[] SecondPage(string content, string? markup) => Of(pdf =>
        ["", $"/Contents {StreamOf(pdf, content)} {Resources} /Annots [{(markup is null ? "" : $"<<{Place} /Subtype {markup}>>")}]"]);
}
