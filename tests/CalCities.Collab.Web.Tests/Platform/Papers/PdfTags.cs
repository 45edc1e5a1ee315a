using System.Diagnostics;
using System.Text.RegularExpressions;

namespace CalCities.Collab.Papers;

/// <summary>A PDF's tags as Poppler reads them, which is the order in which a screen reader does.</summary>
internal static class PdfTags
{
    /// <summary>"H1 Agenda" for each tag that holds text, and the bare name for one that holds only other tags.</summary>
    public static async Task<List<string>> Of(byte[] pdf)
    {
        var start = new ProcessStartInfo(Needs.Program("pdfinfo (poppler-utils)", "pdfinfo"), ["-struct-text", "-"]);
        (start.RedirectStandardInput, start.RedirectStandardOutput, start.RedirectStandardError) = (true, true, true);
        using var process = Process.Start(start)!;
        var (printed, complaints) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.StandardInput.BaseStream.WriteAsync(pdf);
        process.StandardInput.Close();
        Assert.Equal("", await complaints);

        List<string> tags = [];
        foreach (var line in (await printed).Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries))
        {
            if (line[0] == '"')
                tags[^1] = Regex.Replace($"{tags[^1]} {line.Trim('"')}", " +", " ").TrimEnd();
            else if (line[0] != '/' && !line.StartsWith("Object ", StringComparison.Ordinal))
                tags.Add(line.Split(' ', ':')[0]);
        }

        return tags;
    }

    public static async Task<string[]> Headings(byte[] pdf) => [.. (await Of(pdf)).Where(tag => tag is ['H', >= '1' and <= '6', ..])];
}
