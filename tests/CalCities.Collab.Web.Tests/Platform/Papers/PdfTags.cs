using System.Diagnostics;
using System.Text.RegularExpressions;
using UglyToad.PdfPig;

namespace CalCities.Collab.Papers;

/// <summary>A PDF's tags as Poppler reads them, which is the order in which a screen reader does.</summary>
internal static class PdfTags
{
    /// <summary>"H1 Agenda" for each tag that holds text, and the bare name for one that holds only other tags.</summary>
    public static async Task<List<string>> Of(byte[] pdf)
    {
        var printed = await Poppler(pdf, "pdfinfo", "-struct-text", "-");
        List<string> tags = [];
        foreach (var line in printed.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
        {
            if (line[0] == '"')
                tags[^1] = Regex.Replace($"{tags[^1]} {line.Trim('"')}", " +", " ").TrimEnd();
            else if (line[0] != '/' && !line.StartsWith("Object ", StringComparison.Ordinal))
                tags.Add(line.Split(' ', ':')[0]);
        }

        return tags;
    }

    public static async Task<string[]> Headings(byte[] pdf) => [.. (await Of(pdf)).Where(tag => tag is ['H', >= '1' and <= '6', ..])];

    /// <summary>What a reader gets that ignores tags.</summary>
    public static Task<string> Text(byte[] pdf) => Poppler(pdf, "pdftotext", "-", "-");

    /// <summary>From its XMP. Part is the part of PDF/UA that it claims, if any.</summary>
    public static (string? Title, string? Part) Metadata(byte[] pdf)
    {
        using var document = PdfDocument.Open(pdf);
        Assert.True(document.TryGetXmpMetadata(out var metadata));
        return (Value("{http://purl.org/dc/elements/1.1/}title"), Value("{http://www.aiim.org/pdfua/ns/id/}part"));

        string? Value(string name) => metadata!.GetXDocument().Descendants(name).SingleOrDefault()?.Value;
    }

    private static async Task<string> Poppler(byte[] pdf, string program, params string[] arguments)
    {
        var start = new ProcessStartInfo(Needs.Program($"{program} (poppler-utils)", program), arguments);
        (start.RedirectStandardInput, start.RedirectStandardOutput, start.RedirectStandardError) = (true, true, true);
        using var process = Process.Start(start)!;
        var (printed, complaints) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.StandardInput.BaseStream.WriteAsync(pdf);
        process.StandardInput.Close();
        Assert.Equal("", await complaints);
        return await printed;
    }
}
