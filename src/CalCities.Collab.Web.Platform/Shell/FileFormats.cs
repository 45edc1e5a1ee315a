using System.IO.Compression;

namespace CalCities.Collab.Shell;

/// <summary>Tells documents and pictures by their content, whatever they are called. It is no virus scan.</summary>
public static class FileFormats
{
    public const string Wanted = "PDF, Word, Excel, PowerPoint, CSV or pictures";

    /// <summary>For a file field's accept attribute. With it, an iPhone hands over its photos as JPEG.</summary>
    public const string Accept = ".pdf,.docx,.xlsx,.pptx,.csv,.jpg,.jpeg,.png,.gif,.webp";

    /// <summary>The list of parts of a workbook with a thousand sheets fits; a zip made to unpack to gigabytes is not read on.</summary>
    private const int MaxPartList = 512 * 1024;

    /// <summary>The format, or else why the file is not taken. Only CSV needs the name too, since any text could pass for it.</summary>
    public static (FileFormat? Format, Refusal? Refusal) Recognize(byte[] content, string name) => content switch
    {
        [] => (null, FileFormatRefusals.Empty),
        [0x89, (byte)'P', (byte)'N', (byte)'G', 0x0D, 0x0A, 0x1A, 0x0A, ..] => (FileFormat.Png, null),
        [0xFF, 0xD8, 0xFF, ..] => (FileFormat.Jpeg, null),
        [0xD0, 0xCF, 0x11, 0xE0, ..] => (null, FileFormatRefusals.OldOrLocked),
        _ when Has(content, 0, "GIF87a"u8) || Has(content, 0, "GIF89a"u8) => (FileFormat.Gif, null),
        _ when Has(content, 0, "RIFF"u8) && Has(content, 8, "WEBP"u8) => (FileFormat.WebP, null),
        _ when Has(content, 4, "ftyphei"u8) || Has(content, 4, "ftypmif1"u8) => (null, FileFormatRefusals.Heic),
        _ when Has(content, 0, "PK\u0003\u0004"u8) => InZip(content),
        // Some report servers write a byte order mark or a blank line first.
        _ when content.AsSpan().TrimStart("\uFEFF \t\r\n"u8).StartsWith("%PDF-"u8) => (FileFormat.Pdf, null),
        _ when name.EndsWith(".csv", StringComparison.OrdinalIgnoreCase) && IsPlainText(content) => (FileFormat.Csv, null),
        _ => (null, FileFormatRefusals.OtherFormat),
    };

    public static string ContentType(FileFormat format) => format switch
    {
        FileFormat.Pdf => "application/pdf",
        FileFormat.Word => "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
        FileFormat.Excel => "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet",
        FileFormat.PowerPoint => "application/vnd.openxmlformats-officedocument.presentationml.presentation",
        FileFormat.Csv => "text/csv",
        FileFormat.Png => "image/png",
        FileFormat.Jpeg => "image/jpeg",
        FileFormat.Gif => "image/gif",
        FileFormat.WebP => "image/webp",
        _ => throw new ArgumentOutOfRangeException(nameof(format)),
    };

    /// <summary>"PDF, 240 KB"; sizes are rounded up.</summary>
    public static string Describe(FileFormat format, long bytes)
    {
        var name = format switch
        {
            FileFormat.Pdf => "PDF",
            FileFormat.Word => "Word",
            FileFormat.Excel => "Excel",
            FileFormat.PowerPoint => "PowerPoint",
            FileFormat.Csv => "CSV",
            _ => "Picture",
        };
        return $"{name}, {SizeOf(bytes)}";
    }

    public static string SizeOf(long bytes) => bytes <= 999 * 1024
        ? FormattableString.Invariant($"{(bytes + 1023) >> 10} KB")
        : FormattableString.Invariant($"{((bytes - 1) >> 20) + 1:N0} MB");

    private static bool Has(byte[] content, int at, ReadOnlySpan<byte> mark) => content.Length >= at && content.AsSpan(at).StartsWith(mark);

    /// <summary>In any encoding that spreadsheets save, and not a web page.</summary>
    private static bool IsPlainText(byte[] content)
    {
        using var reader = new StreamReader(new MemoryStream(content, writable: false));
        var text = reader.ReadToEnd().AsSpan().Trim();
        return text is not ['<', ..] && !text.ContainsAnyInRange('\0', '\b');
    }

    /// <summary>An Office file is a zip whose list of parts names the type of its main part (ECMA-376, part 2).</summary>
    private static (FileFormat?, Refusal?) InZip(byte[] content)
    {
        try
        {
            using var zip = new ZipArchive(new MemoryStream(content, writable: false));
            var list = zip.Entries.FirstOrDefault(part => part.FullName.Equals("[Content_Types].xml", StringComparison.OrdinalIgnoreCase));
            if (list is null)
                return (null, FileFormatRefusals.OtherFormat);
            using var reader = new StreamReader(list.Open());
            var buffer = new char[MaxPartList];
            var types = new string(buffer, 0, reader.ReadBlock(buffer, 0, buffer.Length));
            if (types.Contains("macroEnabled.main+xml", StringComparison.OrdinalIgnoreCase)
                || zip.Entries.Any(entry => entry.FullName.EndsWith("vbaProject.bin", StringComparison.OrdinalIgnoreCase)))
                return (null, FileFormatRefusals.Macros);
            foreach (var format in (FileFormat[])[FileFormat.Word, FileFormat.Excel, FileFormat.PowerPoint])
            {
                if (types.Contains($"{ContentType(format)}.main+xml", StringComparison.OrdinalIgnoreCase))
                    return (format, null);
            }

            return (null, FileFormatRefusals.OtherFormat);
        }
        catch (Exception failure) when (failure is InvalidDataException or IOException or NotSupportedException)
        {
            return (null, FileFormatRefusals.Damaged);
        }
    }
}
