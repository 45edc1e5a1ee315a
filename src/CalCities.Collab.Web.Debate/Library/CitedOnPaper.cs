using CalCities.Collab.Papers;
using CalCities.Collab.Threads.Posts;

namespace CalCities.Collab.Library;

/// <summary>Nobody can follow a link on paper, so minutes and letters end with the words that they cite.</summary>
public static class CitedOnPaper
{
    public static async Task<Paper> WithCited(this LibraryQueries library, Paper paper)
    {
        List<PaperPart> cited = [];
        foreach (var address in ParagraphAddress.In(TextOf(paper)))
        {
            if (await library.Find(address) is { } passage)
                cited.AddRange([new PaperPart.Heading(2, $"Cited: {LibraryWords.Of(passage)}"), .. PostPaper.Parts(passage.Words)]);
        }
        return paper with { Parts = paper.Parts.AddRange(cited) };
    }

    public static string TextOf(Paper paper)
    {
        var lines = paper.Parts.OfType<PaperPart.Paragraph>().Select(paragraph => paragraph.Runs)
            .Concat(paper.Parts.OfType<PaperPart.Points>().SelectMany(points => points.Items));
        var cells = paper.Parts.OfType<PaperPart.Table>().SelectMany(table => table.Rows.Prepend(table.Head)).SelectMany(row => row);
        return string.Join(' ', lines.Select(runs => string.Concat(runs.Select(run => run.Text))).Concat(cells));
    }
}
