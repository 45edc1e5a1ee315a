using System.Text;

namespace CalCities.Collab.Extracts;

/// <summary>
/// The letters of an extract, in its tables and its texts: UTF-8. Old ones also hold what Windows wrote, and what was UTF-8 before somebody read it as that ("Citiesâ€™" for
/// "Cities’"); the same words must read the same, for another subject is another bill.
/// </summary>
internal static class ExtractLetters
{
    private static readonly Encoding Windows = CodePagesEncodingProvider.Instance.GetEncoding(1252, EncoderFallback.ExceptionFallback, DecoderFallback.ReplacementFallback)!;

    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    public static string Read(ReadOnlySpan<byte> content)
    {
        string text;
        try
        {
            text = Utf8.GetString(content).TrimStart('\uFEFF');
        }
        catch (DecoderFallbackException)
        {
            return Windows.GetString(content);
        }

        try
        {
            return text.Contains("â€", StringComparison.Ordinal) || text.Contains('Ã', StringComparison.Ordinal) ? Utf8.GetString(Windows.GetBytes(text)) : text;
        }
        catch (ArgumentException)
        {
            // It holds letters that Windows had no place for: what looks odd was meant.
            return text;
        }
    }

    /// <summary>Whether it is UTF-8 without a trace of having been read as something else.</summary>
    public static bool ArePlain(ReadOnlySpan<byte> content) =>
        System.Text.Unicode.Utf8.IsValid(content) && content.IndexOf("â€"u8) < 0 && content.IndexOf("Ã"u8) < 0;
}
