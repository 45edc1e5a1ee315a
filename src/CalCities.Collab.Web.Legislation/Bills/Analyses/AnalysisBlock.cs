namespace CalCities.Collab.Bills.Analyses;

/// <summary>What the text of an analysis is made of, in its order.</summary>
public closed record AnalysisBlock
{
    public sealed record Heading(string Text, int Level) : AnalysisBlock;

    /// <summary>In a list, Sign is its number or bullet, and Level counts from 0.</summary>
    public sealed record Paragraph(ImmutableArray<AnalysisRun> Runs, string Sign = "", int Level = 0) : AnalysisBlock;

    /// <summary>Lines as they were typed, with their blanks.</summary>
    public sealed record Lines(ImmutableArray<AnalysisRun> Runs) : AnalysisBlock;

    public sealed record Table(ImmutableArray<ImmutableArray<AnalysisCell>> Rows) : AnalysisBlock;
}

/// <summary>A cell that is so many columns wide.</summary>
public sealed record AnalysisCell(ImmutableArray<AnalysisBlock> Blocks, int Columns);

/// <summary>Some words in one look.</summary>
public sealed record AnalysisRun(string Text, AnalysisLook Look = AnalysisLook.None)
{
    /// <summary>Joins neighbors that look alike. Word splits its runs at every edit, also within a word.</summary>
    internal static ImmutableArray<AnalysisRun> Joined(IEnumerable<AnalysisRun> runs)
    {
        List<(List<string> Texts, AnalysisLook Look)> joined = [];
        foreach (var run in runs.Where(run => run.Text.Length > 0))
        {
            if (joined.Count == 0 || joined[^1].Look != run.Look)
                joined.Add(([], run.Look));
            joined[^1].Texts.Add(run.Text);
        }

        return [.. joined.Select(run => new AnalysisRun(string.Concat(run.Texts), run.Look))];
    }
}

/// <summary>Analyses show a proposed amendment by these alone, so they are part of what it says.</summary>
[Flags]
public enum AnalysisLook
{
    None = 0,
    Bold = 1,
    Italic = 2,
    Underlined = 4,
    Struck = 8,
}
