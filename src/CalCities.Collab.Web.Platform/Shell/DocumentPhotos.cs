using System.Buffers.Binary;
using System.IO.Compression;

namespace CalCities.Collab.Shell;

/// <summary>
/// Takes a camera's notes out of the JPEG photos inside a document. A document with a digital signature is left alone, since any change
/// would break the signature.
/// </summary>
internal static class DocumentPhotos
{
    /// <summary>Photos hardly shrink in a zip, so a file whose photos unpack to more than this was made to exhaust memory.</summary>
    private const long MaxUnpackedBytes = 128 * 1024 * 1024;

    private static ReadOnlySpan<byte> JpegStart => [0xFF, 0xD8, 0xFF];

    /// <summary>A PDF holds a photo's own bytes in a stream. Its notes are overwritten, so that every object keeps its offset.</summary>
    public static byte[] InPdf(byte[] pdf)
    {
        if (pdf.AsSpan().IndexOf("/ByteRange"u8) >= 0)
            return pdf;
        var cleaned = pdf.ToArray();
        for (var rest = cleaned.AsSpan(); rest.IndexOf("stream"u8) is >= 0 and var at;)
        {
            rest = rest[(at + "stream"u8.Length)..].TrimStart("\r\n"u8);
            if (rest.StartsWith(JpegStart))
                BlankNotes(rest[2..]);
        }

        return cleaned;
    }

    /// <summary>An Office file is a zip, in which each photo is a file.</summary>
    public static byte[] InOfficeFile(byte[] document)
    {
        try
        {
            using var copy = new MemoryStream();
            copy.Write(document);
            bool isChanged;
            using (var zip = new ZipArchive(copy, ZipArchiveMode.Update, leaveOpen: true))
                isChanged = CleanPhotos(zip);
            return isChanged ? copy.ToArray() : document;
        }
        catch (InvalidDataException) // A damaged document is passed on as it came.
        {
            return document;
        }
    }

    private static bool CleanPhotos(ZipArchive zip)
    {
        var photos = zip.Entries.Where(entry => Path.GetExtension(entry.Name).ToUpperInvariant() is ".JPG" or ".JPEG").ToList();
        var isSigned = zip.Entries.Any(entry => entry.FullName.StartsWith("_xmlsignatures/", StringComparison.OrdinalIgnoreCase));
        if (isSigned || photos.Sum(photo => (double)photo.Length) > MaxUnpackedBytes)
            return false;
        var isChanged = false;
        foreach (var photo in photos)
        {
            using var stream = photo.Open();
            var before = new byte[stream.Length];
            stream.ReadExactly(before);
            var after = before.AsSpan().StartsWith(JpegStart) ? Photos.WithoutPlace(FileFormat.Jpeg, before) : before;
            if (after.AsSpan().SequenceEqual(before))
                continue;
            stream.SetLength(0);
            stream.Write(after);
            isChanged = true;
        }

        return isChanged;
    }

    /// <summary>Segments begin with 0xFF, a code and their length. 0xE1 holds Exif and XMP, and the pixels follow 0xDA.</summary>
    private static void BlankNotes(Span<byte> segments)
    {
        while (segments is [0xFF, not 0xDA and var code, _, _, ..])
        {
            var end = 2 + BinaryPrimitives.ReadUInt16BigEndian(segments[2..]);
            if (end < 4 || end > segments.Length)
                return;
            if (code == 0xE1)
                segments[4..end].Clear();
            segments = segments[end..];
        }
    }
}
