using System.Diagnostics;
using CalCities.Collab.Papers.Binding;
using static CalCities.Collab.Papers.SomePdfs;

namespace CalCities.Collab.Papers;

/// <summary>Poppler draws a file and its copy in a packet, and the pictures are the same.</summary>
public sealed class PdfPictureTests
{
    private const string Place = "/Rect [70 690 270 720] /QuadPoints [70 720 270 720 70 690 270 690]";

    /// <summary>Of 255 shades. Edges are smoothed a little differently.</summary>
    private const int MaxDifference = 96;

    private readonly string poppler = Needs.Program("pdftoppm (poppler-utils)", "pdftoppm");

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    /// <param name="picture">What the annotation draws in a box of 200 by 30, if it brings a picture.</param>
    [Theory]
    [InlineData("/Square /IC [0 0 0] /C [0 0 0]", null, "")]
    [InlineData("/Square /C [0 0 1] /BS <</W 4>>", null, "/Rotate 90")]
    [InlineData("/Square /IC [0] /CA 0.3 /Border [0 0 0]", null, "")]
    [InlineData("/Square /Border [0 0 0]", null, "")]
    [InlineData("/StrikeOut", "1 0 0 rg 0 13 200 2 re f", "")]
    [InlineData("/Highlight", "/Marker gs 0 0.7 1 rg 0 0 200 30 re f", "")]
    [InlineData("/Stamp /F 16", "0 0 40 10 re f", "/Rotate 90")]
    [InlineData("/Stamp /F 16", "0 0 40 10 re f", "/Rotate 270")]
    [InlineData("/Stamp /OC 2 0 R", "0 0 200 30 re f", "")]
    public async Task Markup_looks_the_same_in_the_packet(string markup, string? picture, string page)
    {
        const string Form = "/Subtype /Form /BBox [0 0 200 30] /Resources <</ExtGState <</Marker <</BM /Multiply>>>>>>";
        await AssertSame(Of(pdf =>
        {
            pdf.Write("<</Type /OCG /Name (Draft)>>");
            var appearance = picture is null ? "" : $"/AP <</N {StreamOf(pdf, picture, Form)}>>";
            return [$"{PageOf(pdf, "shall not charge")} {page} /Annots [<</Type /Annot {Place} /Subtype {markup} {appearance}>>]"];
        }, catalog: "/OCProperties <</OCGs [2 0 R] /D <</OFF [2 0 R]>>>>"));
    }

    [Theory]
    [InlineData("form-no-pictures", "Form")]
    [InlineData("form-old-pictures", "Form")]
    [InlineData("marked-up", "Markup")]
    [InlineData("black-box", "Covered")]
    [InlineData("portfolio", "Portfolio")]
    [InlineData("old-compression", null)]
    [InlineData("no-editing", null)]
    [InlineData("link-and-bookmark", null)]
    public async Task A_sample_is_refused_or_looks_the_same_in_the_packet(string name, string? refusal)
    {
        var path = Repository.Shared("cases", $"{name}.pdf");
        Assert.SkipWhen(path is null, "../shared/cases is absent.");
        var upload = await File.ReadAllBytesAsync(path, Cancel);

        Assert.Equal(refusal, PdfBinder.Validate(upload)?.Code);
        if (refusal is null or "Covered")
            await AssertSame(upload);
    }

    private async Task AssertSame(byte[] upload)
    {
        var (original, copy) = (await Drawn(upload), await Drawn(Bound(upload, keepsSize: true)));
        Assert.Contains(original, shade => shade == 0);
        Assert.Equal(original.Length, copy.Length);
        Assert.Equal(0, original.Zip(copy).Count(pixel => Math.Abs(pixel.First - pixel.Second) > MaxDifference));
    }

    /// <summary>Every page in gray, two pixels to a point, down to where the foot of a wide page begins.</summary>
    private async Task<byte[]> Drawn(byte[] pdf)
    {
        var start = new ProcessStartInfo(poppler, ["-gray", "-r", "144", "-H", "1150", "-"]);
        (start.RedirectStandardInput, start.RedirectStandardOutput) = (true, true);
        using var process = Process.Start(start)!;
        await process.StandardInput.BaseStream.WriteAsync(pdf, Cancel);
        process.StandardInput.Close();
        using var pixels = new MemoryStream();
        await process.StandardOutput.BaseStream.CopyToAsync(pixels, Cancel);
        return pixels.ToArray();
    }
}
