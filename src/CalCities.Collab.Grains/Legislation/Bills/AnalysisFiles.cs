using CalCities.Collab.Extracts;
using CalCities.Collab.Kernel.Files;

namespace CalCities.Collab.Bills;

/// <summary>The originals of analyses in the file store, byte for byte as the extract had them.</summary>
public static class AnalysisFiles
{
    /// <summary>Permanent, because an interrupted import remembers which files it has stored, and names them when it runs again.</summary>
    public static readonly FileKind Kind = new("bill-analysis") { IsPermanent = true };

    /// <summary>The characters of one that is HTML or plain text, in UTF-8 or in the encoding of Windows.</summary>
    public static string TextOf(byte[] content) => ExtractLetters.Read(content);
}
