using System.IO.Compression;
using System.Text;
using CalCities.Collab.Papers.Binding;
using Org.BouncyCastle.Crypto.Engines;
using Org.BouncyCastle.Crypto.Parameters;
using Org.BouncyCastle.Security;

namespace CalCities.Collab.Papers;

/// <summary>Small PDFs, written object by object.</summary>
internal static class SomePdfs
{
    private const string Font = "/Font <</F <</Type /Font /Subtype /Type1 /BaseFont /Helvetica>>>>";

    /// <summary>A letter page for each text.</summary>
    public static byte[] Saying(params string[] texts) => Of(pdf => [.. texts.Select(text => PageOf(pdf, text))]);

    /// <summary>Pages are the entries of each page's dictionary. They inherit the font F and the size of a letter.</summary>
    public static byte[] Of(Func<PdfOutput, string[]> pages, string catalog = "")
    {
        using var bytes = new MemoryStream();
        var pdf = new PdfOutput(bytes);
        var tree = pdf.Reserve();
        string[] kids = [.. pages(pdf).Select(page => PdfOutput.Reference(pdf.Write($"<</Type /Page /Parent 1 0 R {page}>>")))];
        pdf.Write($"<</Type /Pages /Count {PdfOutput.Numbers(kids.Length)} /Kids [{string.Join(' ', kids)}] "
            + $"/MediaBox [0 0 612 792] /Resources <<{Font}>>>>", tree);
        pdf.Finish(pdf.Write($"<</Type /Catalog /Pages 1 0 R {catalog}>>"), pdf.Write("<<>>"));
        return bytes.ToArray();
    }

    /// <param name="place">The text's matrix.</param>
    public static string PageOf(PdfOutput pdf, string text, string place = "1 0 0 1 72 700") =>
        $"/Contents {StreamOf(pdf, $"BT /F 12 Tf {place} Tm ({text}) Tj ET")}";

    /// <summary>The picture of a field or a stamp.</summary>
    public static string Appearance(PdfOutput pdf, string text) =>
        $"/AP <</N {StreamOf(pdf, $"BT /F 12 Tf 2 5 Td ({text}) Tj ET", $"/BBox [0 0 200 20] /Resources <<{Font}>>")}>>";

    public static string StreamOf(PdfOutput pdf, string content, string entries = "") =>
        PdfOutput.Reference(pdf.WriteStream($"{entries} /Filter /FlateDecode", Packed(Encoding.ASCII.GetBytes(content))));

    public static byte[] Packed(byte[] content)
    {
        using var packed = new MemoryStream();
        using (var packer = new ZLibStream(packed, CompressionLevel.Fastest, leaveOpen: true))
            packer.Write(content);
        return packed.ToArray();
    }

    /// <summary>Its trailer asks for a password that nobody has.</summary>
    public static byte[] Encrypted()
    {
        var key = $"<{new string('7', 64)}>";
        return Replaced(Saying("Locked"), "/Root",
            $"/ID [{key} {key}] /Encrypt <</Filter /Standard /V 1 /R 2 /P -4 /O {key} /U {key}>> /Root");
    }

    /// <summary>A blank page that opens without a password, with these permissions (ISO 32000-1, 7.6.3, revision 2).</summary>
    public static byte[] Restricted(int permissions)
    {
        var padding = Convert.FromHexString("28BF4E5E4E758A4164004E56FFFA01082E2E00B6D0683E802F0CA9FE6453697A");
        var (owner, user, cipher) = (new byte[32], new byte[32], new RC4Engine());
        byte[] seed = [.. padding, .. owner, .. BitConverter.GetBytes(permissions), .. owner];
        cipher.Init(true, new KeyParameter(DigestUtilities.CalculateDigest("MD5", seed)[..5]));
        cipher.ProcessBytes(padding, 0, padding.Length, user, 0);
        var key = PdfOutput.Bytes(owner);
        return Replaced(Of(_ => [""]), "/Root", $"/ID [{key} {key}] /Encrypt <</Filter /Standard /V 1 /R 2 "
            + $"/P {PdfOutput.Numbers(permissions)} /O {key} /U {PdfOutput.Bytes(user)}>> /Root");
    }

    /// <summary>An account number under a black box that brings no picture.</summary>
    public static byte[] Boxed() =>
        Of(pdf => [$"{PageOf(pdf, "12345678")} /Annots [<</Subtype /Square /IC [0 0 0] /Rect [70 695 140 715]>>]"]);

    /// <summary>A packet of this file alone. Its pages are fitted above the foot, unless they keep their size.</summary>
    public static byte[] Bound(byte[] upload, bool keepsSize = false)
    {
        using var bytes = new MemoryStream();
        var binder = new PdfBinder(bytes);
        var (copy, refusal) = binder.Take(upload);
        Assert.Null(refusal);
        var type = new Typesetter(PaperFonts.Shipped);
        var pages = copy!.Sheets.Select((sheet, index) =>
            PdfPage.Of(new(sheet, new("Div"), keepsSize)).WithFoot("The foot", index + 1, copy.Sheets.Length, type));
        binder.Finish("A title", [.. pages], [], type);
        return bytes.ToArray();
    }

    /// <summary>One page that is only a picture.</summary>
    public static byte[] Scanned() => Of(pdf =>
    {
        var picture = StreamOf(pdf, "x", "/Subtype /Image /Width 1 /Height 1 /BitsPerComponent 8 /ColorSpace /DeviceGray");
        return [$"/Resources <</XObject <</Scan {picture}>>>> /Contents {StreamOf(pdf, "612 0 0 792 0 0 cm /Scan Do")}"];
    });

    /// <summary>Its list of names is a reference to itself. Never open it in the tests' own process.</summary>
    public static byte[] Circular() => Of(pdf => [$"/Beside {PdfOutput.Reference(pdf.Write("2 0 R"))}"], catalog: "/Names 2 0 R");

    public static byte[] Replaced(byte[] pdf, string text, string with) =>
        Encoding.Latin1.GetBytes(Encoding.Latin1.GetString(pdf).Replace(text, with, StringComparison.Ordinal));
}
