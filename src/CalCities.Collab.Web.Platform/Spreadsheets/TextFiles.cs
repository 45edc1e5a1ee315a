using System.Text;
using System.Text.Unicode;
using ExcelDataReader;

namespace CalCities.Collab.Spreadsheets;

/// <summary>Turns an uploaded file into text.</summary>
public static class TextFiles
{
    /// <summary>Excel saves "CSV" in one of these two, and nothing in the file says which.</summary>
    public const int Windows = 1252, MacRoman = 10_000;

    static TextFiles() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    /// <summary>The text, with a line feed at the end of each line; null for a file that isn't text.</summary>
    /// <param name="codePage">Used if the file isn't Unicode.</param>
    public static string? Read(byte[] file, int codePage = Windows)
    {
        var unmarked = Utf8.IsValid(file) ? Encoding.UTF8 : Encoding.GetEncoding(codePage);
        using var reader = new StreamReader(new MemoryStream(file), unmarked, detectEncodingFromByteOrderMarks: true);
        var text = reader.ReadToEnd();
        if (text.Contains('\0', StringComparison.Ordinal) || file.AsSpan().StartsWith("%PDF"u8))
            return null;
        text = text.Replace("\r\n", "\n", StringComparison.Ordinal).Replace('\r', '\n');
        return text is "" or [.., '\n'] ? text : $"{text}\n";
    }

    /// <summary>ExcelDataReader needs the code pages, which this class registers.</summary>
    public static ExcelReaderConfiguration LibrarySettings() => new() { FallbackEncoding = Encoding.GetEncoding(Windows) };
}
