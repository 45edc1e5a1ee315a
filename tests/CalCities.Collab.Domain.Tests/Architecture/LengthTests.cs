using System.Globalization;

namespace CalCities.Collab.Architecture;

/// <summary>
/// A source file has 400 lines at most, a line 140 columns. Files from before the rule stand in too-long.tsv with what they have of each.
/// That list only shrinks: COLLAB_WRITE_GOLDEN=1 lowers its numbers to today's, and never raises one.
/// </summary>
public sealed class LengthTests
{
    private const int MaxLines = 400, MaxColumns = 140;

    private static readonly Excess None = new(0, 0);

    private static readonly string List =
        Path.Combine(Repository.Root, "tests", "CalCities.Collab.Domain.Tests", "Architecture", "too-long.tsv");

    [Fact]
    public void No_file_is_longer_or_wider_than_the_rule_or_than_it_was()
    {
        var listed = Listed();
        var problems = (
            from file in Measured()
            let allowed = listed.GetValueOrDefault(file.Key, None)
            where file.Value.LinesOver > allowed.LinesOver || file.Value.WideLines > allowed.WideLines
            select $"{file.Key} has {file.Value}, and may have {allowed}. Split it, or wrap its lines.").ToList();

        // Assert.Empty would cut each message off before the file's name.
        Assert.True(problems.Count == 0, string.Join('\n', problems));
    }

    [Fact]
    public void A_file_that_keeps_the_rule_by_now_is_off_the_list()
    {
        var measured = Measured();
        if (Environment.GetEnvironmentVariable("COLLAB_WRITE_GOLDEN") is "1")
        {
            File.WriteAllLines(List,
                from file in Listed()
                where measured.ContainsKey(file.Key)
                let now = measured[file.Key]
                select $"{file.Key}\t{Math.Min(now.LinesOver, file.Value.LinesOver)}\t{Math.Min(now.WideLines, file.Value.WideLines)}");
        }

        Assert.Empty(Listed().Keys.Except(measured.Keys));
    }

    private static Dictionary<string, Excess> Measured() => (
        from folder in (string[])["src", "tests", "bench"]
        from file in Repository.Sources(folder, ".cs", ".razor", ".js", ".css")
        let lines = file.Text.TrimEnd('\n').Split('\n')
        let excess = new Excess(Math.Max(0, lines.Length - MaxLines), lines.Count(line => line.Length > MaxColumns))
        where excess != None
        select (file.Path, excess)).ToDictionary();

    private static Dictionary<string, Excess> Listed() => File.ReadLines(List).Select(line => line.Split('\t')).ToDictionary(
        row => row[0], row => new Excess(int.Parse(row[1], CultureInfo.InvariantCulture), int.Parse(row[2], CultureInfo.InvariantCulture)));

    private sealed record Excess(int LinesOver, int WideLines)
    {
        public override string ToString() => $"{LinesOver} lines beyond {MaxLines} and {WideLines} lines wider than {MaxColumns}";
    }
}
