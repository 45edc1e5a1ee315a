using System.Globalization;

namespace CalCities.Collab.Architecture;

/// <summary>
/// A line has 140 columns at most. Files from before the rule are in too-long.tsv, with their number of wider lines. That list only
/// shrinks: COLLAB_WRITE_GOLDEN=1 lowers its numbers to today's, and never raises one.
/// </summary>
public sealed class LengthTests
{
    private const int MaxColumns = 140;

    private static readonly string List =
        Path.Combine(Repository.Root, "tests", "CalCities.Collab.Domain.Tests", "Architecture", "too-long.tsv");

    [Fact]
    public void No_file_has_more_wide_lines_than_it_had()
    {
        var listed = Listed();
        var problems = (
            from file in Measured()
            let allowed = listed.GetValueOrDefault(file.Key)
            where file.Value > allowed
            select $"{file.Key} has {file.Value} lines wider than {MaxColumns}, and may have {allowed}. Wrap them.").ToList();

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
                select $"{file.Key}\t{Math.Min(measured[file.Key], file.Value)}");
        }

        var stale = Listed().Keys.Except(measured.Keys).ToList();
        Assert.True(stale.Count == 0, $"""
            These files have no wide lines anymore:
            {string.Join('\n', stale)}
            Take them off the list with: COLLAB_WRITE_GOLDEN=1 ./test.sh Domain -class '*LengthTests'
            """);
    }

    private static Dictionary<string, int> Measured() => (
        from folder in (string[])["src", "tests", "bench"]
        from file in Repository.Sources(folder, ".cs", ".razor", ".js", ".css")
        let wide = file.Text.Split('\n').Count(line => line.Length > MaxColumns)
        where wide > 0
        select (file.Path, wide)).ToDictionary();

    private static Dictionary<string, int> Listed() => File.ReadLines(List).Select(line => line.Split('\t'))
        .ToDictionary(row => row[0], row => int.Parse(row[1], CultureInfo.InvariantCulture));
}
