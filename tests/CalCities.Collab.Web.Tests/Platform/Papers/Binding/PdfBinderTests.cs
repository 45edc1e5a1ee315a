using System.Text;
using CalCities.Collab.Papers.Binding;
using CalCities.Collab.Shell;
using UglyToad.PdfPig;
using UglyToad.PdfPig.Actions;
using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Geometry;
using static CalCities.Collab.Papers.SomePdfs;

namespace CalCities.Collab.Papers;

/// <summary>What becomes of an uploaded PDF's pages when they are bound into another.</summary>
[Quick]
public sealed class PdfBinderTests
{
    /// <summary>Each word is placed so that a reader sees it upright, in the upper left quarter of its page.</summary>
    [Theory]
    [InlineData("", "1 0 0 1 72 700", false)]
    [InlineData("/MediaBox [0 0 792 612]", "1 0 0 1 72 520", true)]
    [InlineData("/Rotate 90", "0 1 -1 0 72 72", true)]
    [InlineData("/Rotate 180", "-1 0 0 -1 540 72", false)]
    [InlineData("/Rotate -90", "0 -1 1 0 540 720", true)]
    [InlineData("/MediaBox [0 0 3456 2592]", "1 0 0 1 200 2400", true)]
    [InlineData("/MediaBox [0 1008 612 0]", "1 0 0 1 72 950", false)]
    [InlineData("/MediaBox [0 0 2000 2000] /CropBox [1000 1000 1612 1792]", "1 0 0 1 1072 1700", false)]
    public void A_page_of_any_size_and_turn_comes_out_upright_on_letter_paper_with_its_number(string entries, string place, bool isWide)
    {
        using var bound = PdfDocument.Open(Bound(Of(pdf => [$"{PageOf(pdf, "Zoning", place)} {entries}"])));

        var page = bound.GetPage(1);
        var letter = page.Letters.Single(one => one.Value == "Z");
        Assert.Equal(isWide ? (792.0, 612.0) : (612.0, 792.0), (page.Width, page.Height));
        Assert.Equal(TextOrientation.Horizontal, letter.TextOrientation);
        Assert.InRange(letter.StartBaseLine.X, 0, page.Width / 3);
        Assert.InRange(letter.StartBaseLine.Y, page.Height * 3 / 4, page.Height);
        Assert.Equal("ZoningThe footPage 1 of 1", page.Text);
    }

    [Fact]
    public void Scripts_launch_actions_and_embedded_files_are_left_behind_and_what_was_filled_in_stays()
    {
        const string Script = "<</S /JavaScript /JS (app.beep)>>";
        var upload = Of(pdf =>
        {
            var embedded = pdf.WriteStream("/Type /EmbeddedFile", "enclosed text"u8);
            var file = $"<</Type /Filespec /F (notes.txt) /EF <</F {PdfOutput.Reference(embedded)}>>>>";
            var form = StreamOf(pdf, "", $"/Subtype /Form /BBox [0 0 1 1] /AF [{file}]");
            return
            [
                $"/Contents {StreamOf(pdf, "/X Do")} /AA <</O {Script}>> /AF [{file}] "
                + $"/Resources <</XObject <</X {form}>> /Properties <</A {Script} /B {file}>>>> /Annots ["
                + "<</Subtype /Link /Rect [0 0 9 9] /A <</S /Launch /F (notes.txt)>>>> "
                + $"<</Subtype /FileAttachment /Rect [0 0 9 9] /FS {file}>> "
                + $"<</Subtype /Widget /Rect [72 600 272 620] /AA <</K {Script}>> {Appearance(pdf, "Signed")}>> "
                + $"<</Subtype /Stamp /F 2 /Rect [72 500 272 520] {Appearance(pdf, "Hidden")}>>]",
            ];
        }, catalog: $"/OpenAction {Script}");

        var bytes = Bound(upload);

        Assert.DoesNotMatch("JavaScript|/JS|Launch|EmbeddedFile|Filespec|enclosed text|/AA|OpenAction", Encoding.Latin1.GetString(bytes));
        using var bound = PdfDocument.Open(bytes);
        Assert.Equal("SignedThe footPage 1 of 1", bound.GetPage(1).Text);
    }

    [Fact]
    public void A_page_in_several_pieces_and_a_blank_one_are_copied()
    {
        var upload = Of(pdf => [$"/Contents [{StreamOf(pdf, "BT /F 12 Tf 72 700")} {StreamOf(pdf, "Td (Joined) Tj ET")}]", ""]);

        using var bound = PdfDocument.Open(Bound(upload));

        Assert.Equal(["JoinedThe footPage 1 of 2", "The footPage 2 of 2"],
            bound.GetPages().Select(page => page.Text), StringComparer.Ordinal);
    }

    [Fact]
    public void A_layer_that_is_turned_off_stays_off()
    {
        var upload = Of(pdf =>
            [$"/Resources <</Properties <</L {PdfOutput.Reference(pdf.Write("<</Type /OCG /Name (Draft)>>"))}>>>>"],
            catalog: "/OCProperties <</OCGs [2 0 R] /D <</OFF [2 0 R]>>>>");

        Assert.Matches(@"(?s)/L (\d+) 0 R.*/OCGs \[\1 0 R\] /D <</OFF \[\1 0 R\]", Encoding.Latin1.GetString(Bound(upload)));
    }

    [Fact]
    public void An_encrypted_file_is_taken_only_if_anyone_may_open_print_and_copy_it()
    {
        const int NoEditing = -12, NoPrinting = -8, NoCopying = -20;
        Assert.Null(PdfBinder.Validate(Restricted(NoEditing)));
        Assert.All([Encrypted(), Restricted(NoPrinting), Restricted(NoCopying)],
            file => Assert.Equal(PdfRefusals.Encrypted, PdfBinder.Validate(file)));
    }

    /// <summary>Both are "BT /F 9 Tf (Old) Tj ET".</summary>
    [Theory]
    [InlineData("LZWDecode", "80108A82017918403910150CC201413CD86414880A86A10114A901")]
    [InlineData("RunLengthDecode", "154254202F46203920546620284F6C642920546A20455480")]
    public void A_page_in_an_old_compression_is_copied(string filter, string packed)
    {
        var upload = Of(pdf => [$"/Contents {PdfOutput.Reference(pdf.WriteStream($"/Filter /{filter}", Convert.FromHexString(packed)))}"]);

        using var bound = PdfDocument.Open(Bound(upload));

        Assert.Equal("OldThe footPage 1 of 1", bound.GetPage(1).Text);
    }

    [Fact]
    public void A_link_stays_on_its_word_if_it_leads_to_the_web_or_to_a_page_of_its_file()
    {
        string[] leads =
        [
            "/A <</S /URI /URI (https://example.org/study)>>", "/A <</S /GoTo /D (costs)>>", "/A <</S /URI /URI (javascript:beep)>>",
            "/A <</S /URI /URI (file:///notes.txt)>>", "/Dest /nowhere",
        ];
        var links = string.Concat(leads.Select(lead => $"<</Subtype /Link /Rect [70 698 100 712] {lead}>>"));
        var upload = Of(pdf => [$"{PageOf(pdf, "here")} /Rotate 90 /Annots [{links}]", ""],
            catalog: "/Names <</Dests <</Names [(costs) <</D [4 0 R /Fit]>>]>>>>");

        using var bound = PdfDocument.Open(Bound(upload));

        var page = bound.GetPage(1);
        Assert.Equal(["https://example.org/study", "page 2"], page.GetAnnotations().Select(link => link.Action switch
        {
            UriAction web => web.Uri,
            GoToAction inside => FormattableString.Invariant($"page {inside.Destination.PageNumber}"),
            _ => "",
        }), StringComparer.Ordinal);
        Assert.All(page.GetAnnotations(), link => Assert.True(link.Rectangle.Contains(page.Letters[1].StartBaseLine)));
    }

    [Fact]
    public void Bookmarks_that_run_in_a_circle_are_read_once_and_a_heading_leads_to_its_first_page()
    {
        var upload = Of(pdf =>
        {
            pdf.Write("<</Title (Exhibits) /First 3 0 R /Next 2 0 R>>");
            pdf.Write("<</Title (Map) /Dest [5 0 R /Fit] /First 2 0 R>>");
            return ["", ""];
        }, catalog: "/Outlines <</First 2 0 R>>");

        var heading = Assert.Single(new PdfBinder(Stream.Null).Take(upload).Copy!.Bookmarks);

        var below = Assert.Single(heading.Below);
        Assert.Equal(("Exhibits", 1, "Map", 1, 0), (heading.Title, heading.To.Page, below.Title, below.To.Page, below.Below.Length));
    }

    [Fact]
    public void A_damaged_file_is_refused()
    {
        var whole = Saying("One", "Two");
        var garbled = Packed("BT /F 12 Tf 72 700 Td (A page of ordinary words) Tj ET"u8.ToArray());
        garbled[12] ^= 0x55;
        byte[][] damaged =
        [
            whole[..(whole.Length * 2 / 3)], "%PDF-1.7\nnothing\n%%EOF"u8.ToArray(), Of(_ => []), Of(_ => ["/Contents 99 0 R"]),
            Of(pdf => [$"/Contents {PdfOutput.Reference(pdf.WriteStream("/Filter /FlateDecode", garbled))}"]),
            Replaced(whole, "/Kids [4 0 R", "/Kids [1 0 R"),
        ];

        Assert.Null(PdfBinder.Validate(whole));
        Assert.All(damaged, file => Assert.Equal(FileFormatRefusals.Damaged, PdfBinder.Validate(file)));
    }

    [Fact]
    public void A_file_can_have_only_so_many_pages_and_unpack_to_only_so_much()
    {
        Assert.Null(PdfBinder.Validate(Of(_ => [.. Enumerable.Repeat("", PdfBinder.MaxPagesOfFile)])));
        Assert.Equal(PdfRefusals.TooManyPages, PdfBinder.Validate(Of(_ => [.. Enumerable.Repeat("", PdfBinder.MaxPagesOfFile + 1)])));
        Assert.Equal(PdfRefusals.TooDetailed,
            PdfBinder.Validate(Of(pdf => [.. Enumerable.Repeat($"/Contents {StreamOf(pdf, new string(' ', 1024 * 1024))}", 129)])));
    }

    [Fact]
    public void The_copy_of_a_file_can_have_up_to_sixty_megabytes()
    {
        const int Megabyte = 1024 * 1024;
        var upload = Of(pdf =>
        {
            const string Gray = "/Subtype /Image /Width 1024 /Height 1024 /BitsPerComponent 8 /ColorSpace /DeviceGray";
            var pictures = Enumerable.Range(0, 60).Select(_ => PdfOutput.Reference(pdf.WriteStream(Gray, new byte[Megabyte])));
            return [.. pictures.Select(picture => $"/Resources <</XObject <</Scan {picture}>>>>")];
        });
        var binder = new PdfBinder(Stream.Null);

        Assert.Equal(PdfRefusals.TooDetailed, binder.Take(upload).Refusal);
        Assert.InRange(binder.Length, 60 * Megabyte, 61 * Megabyte);
    }
}
