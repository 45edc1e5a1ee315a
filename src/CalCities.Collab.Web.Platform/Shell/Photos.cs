using System.Buffers.Binary;
using System.IO.Hashing;
using System.Text;

namespace CalCities.Collab.Shell;

/// <summary>
/// Takes a camera's notes out of a picture: place, time, device, previews and appended video. The pixels, their colors and which side
/// is up stay as they are. Doing it twice changes nothing more.
/// </summary>
public static class Photos
{
    private const ushort OrientationTag = 0x0112;

    private static readonly string[] PngChunks =
    [
        "IHDR", "PLTE", "IDAT", "IEND", "tRNS", "gAMA", "cHRM", "sRGB", "iCCP", "cICP", "sBIT", "bKGD", "pHYs", "acTL", "fcTL", "fdAT",
    ];

    private static readonly string[] WebPChunks = ["VP8 ", "VP8L", "VP8X", "ALPH", "ANIM", "ANMF", "ICCP"];

    private static ReadOnlySpan<byte> ExifMark => "Exif\0\0"u8;

    /// <summary>The content was recognized as this format. A file that holds no photo is returned as it is.</summary>
    public static byte[] WithoutPlace(FileFormat format, byte[] content) => format switch
    {
        FileFormat.Jpeg => Jpeg(content),
        FileFormat.Png => Png(content),
        FileFormat.WebP => WebP(content),
        FileFormat.Pdf => DocumentPhotos.InPdf(content),
        FileFormat.Word or FileFormat.Excel or FileFormat.PowerPoint => DocumentPhotos.InOfficeFile(content),
        _ => content,
    };

    /// <summary>Segments begin with 0xFF, a code and their length. Between them lie the packed pixels (ITU-T T.81, annex B).</summary>
    private static byte[] Jpeg(ReadOnlySpan<byte> rest)
    {
        using var kept = new MemoryStream(rest.Length);
        while (!rest.IsEmpty && rest is not [0xFF, 0xD9, ..])
        {
            var isSegment = rest is [0xFF, >= 0xC0 and not (>= 0xD0 and <= 0xD8) and not 0xFF, _, _, ..];
            var length = isSegment ? 2 + BinaryPrimitives.ReadUInt16BigEndian(rest[2..]) : rest[1..].IndexOf((byte)0xFF) + 1;
            var part = length == 0 || length > rest.Length ? rest : rest[..length];
            var data = part[Math.Min(4, part.Length)..];
            if (!isSegment || !IsJpegNote(part[1], data))
                kept.Write(part);
            else if (data.StartsWith(ExifMark) && OnlyOrientation(data) is { } exif)
                kept.Write([0xFF, 0xE1, 0, (byte)(2 + ExifMark.Length + exif.Length), .. ExifMark, .. exif]);
            rest = rest[part.Length..];
        }

        kept.Write(rest[..Math.Min(2, rest.Length)]);
        return kept.ToArray();
    }

    /// <summary>Comments and programs' own segments, except the three that say how to show the pixels.</summary>
    private static bool IsJpegNote(byte code, ReadOnlySpan<byte> data) => code switch
    {
        0xE0 => !data.StartsWith("JFIF"u8),
        0xE2 => !data.StartsWith("ICC_PROFILE"u8),
        0xEE => !data.StartsWith("Adobe"u8),
        _ => code is (>= 0xE0 and <= 0xEF) or 0xFE,
    };

    /// <summary>After the signature, each chunk has a length, a name, its data and a checksum.</summary>
    private static byte[] Png(ReadOnlySpan<byte> content)
    {
        using var kept = new MemoryStream(content.Length);
        kept.Write(content[..8]);
        for (var rest = content[8..]; rest.Length >= 12;)
        {
            var chunk = rest[..(int)Math.Min(rest.Length, 12L + BinaryPrimitives.ReadUInt32BigEndian(rest))];
            var name = Encoding.ASCII.GetString(chunk[4..8]);
            if (PngChunks.Contains(name, StringComparer.Ordinal))
            {
                kept.Write(chunk);
            }
            else if (name == "eXIf" && OnlyOrientation(chunk[8..]) is { } exif)
            {
                byte[] written = [0, 0, 0, (byte)exif.Length, .. "eXIf"u8, .. exif, 0, 0, 0, 0];
                BinaryPrimitives.WriteUInt32BigEndian(written.AsSpan(^4), Crc32.HashToUInt32(written.AsSpan(4..^4)));
                kept.Write(written);
            }

            rest = name == "IEND" ? [] : rest[chunk.Length..];
        }

        return kept.ToArray();
    }

    /// <summary>After the header, each chunk has a name, a length and its data, padded to an even length (RFC 9649).</summary>
    private static byte[] WebP(ReadOnlySpan<byte> content)
    {
        const int Flags = 20, HasExif = 8, HasXmp = 4;
        using var kept = new MemoryStream(content.Length);
        kept.Write(content[..12]);
        var cleared = HasExif | HasXmp;
        for (var rest = content[12..]; rest.Length >= 8;)
        {
            var chunk = rest[..(int)Math.Min(rest.Length, (9L + BinaryPrimitives.ReadUInt32LittleEndian(rest[4..])) & ~1L)];
            var name = Encoding.ASCII.GetString(chunk[..4]);
            if (WebPChunks.Contains(name, StringComparer.Ordinal))
            {
                kept.Write(chunk);
            }
            else if (name == "EXIF" && OnlyOrientation(chunk[8..]) is { } exif)
            {
                kept.Write([.. "EXIF"u8, (byte)exif.Length, 0, 0, 0, .. exif]);
                cleared = HasXmp;
            }

            rest = rest[chunk.Length..];
        }

        var file = kept.ToArray();
        BinaryPrimitives.WriteInt32LittleEndian(file.AsSpan(4), file.Length - 8);
        if (file.Length > Flags && file.AsSpan(12).StartsWith("VP8X"u8))
            file[Flags] &= (byte)~cleared;
        return file;
    }

    /// <summary>New Exif data with the old one's orientation and nothing else; null if the picture needs no turning.</summary>
    private static byte[]? OnlyOrientation(ReadOnlySpan<byte> exif)
    {
        var tiff = exif.StartsWith(ExifMark) ? exif[ExifMark.Length..] : exif;
        var directory = Number(tiff, at: 4, bytes: 4);
        for (var index = 0; index < Number(tiff, directory, 2); index++)
        {
            var entry = directory + 2 + 12 * index;
            if (Number(tiff, entry, 2) == OrientationTag && Number(tiff, entry + 8, 2) is >= 2 and <= 8 and var orientation)
                return [.. "MM\0*"u8, 0, 0, 0, 8, 0, 1, 0x01, 0x12, 0, 3, 0, 0, 0, 1, 0, (byte)orientation, 0, 0, 0, 0, 0, 0];
        }

        return null;
    }

    /// <summary>In the byte order that the data's first letter names; 0 beyond its end.</summary>
    private static long Number(ReadOnlySpan<byte> tiff, long at, int bytes)
    {
        var number = 0L;
        for (var index = 0; index < bytes && at + bytes <= tiff.Length; index++)
            number = (number << 8) + tiff[(int)at + (tiff[0] == 'I' ? bytes - 1 - index : index)];
        return number;
    }
}
