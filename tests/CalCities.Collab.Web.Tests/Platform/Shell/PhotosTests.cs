using System.IO.Compression;
using System.Text;
using CalCities.Collab.Papers;
using CalCities.Collab.Papers.Binding;
using SkiaSharp;

namespace CalCities.Collab.Shell;

[Quick]
public sealed class PhotosTests
{
    [Theory]
    [InlineData(FileFormat.Jpeg)]
    [InlineData(FileFormat.Png)]
    [InlineData(FileFormat.WebP)]
    public void A_photo_loses_its_place_and_keeps_its_pixels_and_which_side_is_up(FileFormat format)
    {
        var photo = PhotoIn(format);

        var cleaned = Photos.WithoutPlace(format, photo);

        Assert.Contains(SomePhotos.Place, Encoding.Latin1.GetString(photo), StringComparison.Ordinal);
        Assert.DoesNotContain(SomePhotos.Place, Encoding.Latin1.GetString(cleaned), StringComparison.Ordinal);
        Assert.Equal(Shown(photo), Shown(cleaned));
        Assert.True(format == FileFormat.Png || Shown(cleaned).Origin == SKEncodedOrigin.RightTop);
        Assert.Equal(cleaned, Photos.WithoutPlace(format, cleaned));
    }

    [Theory]
    [InlineData(FileFormat.Jpeg)]
    [InlineData(FileFormat.Png)]
    [InlineData(FileFormat.WebP)]
    public void A_photo_that_is_cut_off_anywhere_loses_its_place_too(FileFormat format)
    {
        var photo = PhotoIn(format);
        for (var length = 12; length < photo.Length; length++)
            Assert.DoesNotMatch(SomePhotos.Place, Encoding.Latin1.GetString(Photos.WithoutPlace(format, photo[..length])));
    }

    [Fact]
    public void A_photo_in_a_PDF_loses_its_place_and_keeps_its_pixels_unless_the_file_is_signed()
    {
        var photo = SomePhotos.Jpeg();
        photo = photo[..(photo.AsSpan().LastIndexOf<byte>([0xFF, 0xD9]) + 2)];
        byte[] PdfWith(string catalog) => SomePdfs.Of(
            pdf => [$"/Thumb {PdfOutput.Reference(pdf.WriteStream("/Filter /DCTDecode", photo))}"], catalog);
        var (plain, signed) = (PdfWith(""), PdfWith("/Perms <</DocMDP <</ByteRange [0 1 2 3]>>>>"));

        var cleaned = Photos.WithoutPlace(FileFormat.Pdf, plain);

        Assert.DoesNotMatch(SomePhotos.Place, Encoding.Latin1.GetString(cleaned));
        using var before = SKBitmap.Decode(photo);
        using var after = SKBitmap.Decode(cleaned.AsSpan(plain.AsSpan().IndexOf(photo), photo.Length));
        Assert.Equal(before.Bytes, after.Bytes);
        Assert.Null(PdfBinder.Validate(cleaned));
        Assert.Equal(signed, Photos.WithoutPlace(FileFormat.Pdf, signed));
    }

    [Fact]
    public void A_photo_in_a_Word_file_loses_its_place_unless_the_file_is_signed()
    {
        var signed = ZipWithPhoto("_xmlsignatures/sig1.xml");

        var cleaned = Photos.WithoutPlace(FileFormat.Word, ZipWithPhoto("word/document.xml"));

        using var zip = new ZipArchive(new MemoryStream(cleaned));
        Assert.Equal([Photos.WithoutPlace(FileFormat.Jpeg, SomePhotos.Jpeg()), "<text/>"u8.ToArray()], zip.Entries.Select(ContentOf));
        Assert.Same(cleaned, Photos.WithoutPlace(FileFormat.Word, cleaned));
        Assert.Same(signed, Photos.WithoutPlace(FileFormat.Word, signed));
    }

    private static byte[] ZipWithPhoto(string otherPart)
    {
        using var file = new MemoryStream();
        using (var zip = new ZipArchive(file, ZipArchiveMode.Create))
        {
            foreach (var (name, content) in new[] { ("word/media/image1.jpeg", SomePhotos.Jpeg()), (otherPart, "<text/>"u8.ToArray()) })
            {
                using var part = zip.CreateEntry(name).Open();
                part.Write(content);
            }
        }

        return file.ToArray();
    }

    private static byte[] ContentOf(ZipArchiveEntry entry)
    {
        using var content = new MemoryStream();
        using var part = entry.Open();
        part.CopyTo(content);
        return content.ToArray();
    }

    private static byte[] PhotoIn(FileFormat format) =>
        format switch { FileFormat.Jpeg => SomePhotos.Jpeg(), FileFormat.Png => SomePhotos.Png(), _ => SomePhotos.WebP() };

    private static (SKEncodedOrigin Origin, string Pixels) Shown(byte[] photo)
    {
        using var data = SKData.CreateCopy(photo);
        using var codec = SKCodec.Create(data);
        return (codec.EncodedOrigin, Convert.ToHexString(codec.Pixels));
    }
}
