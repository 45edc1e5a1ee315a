using System.Globalization;
using System.Text.RegularExpressions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Elections;

/// <summary>Reads inspectors' counts of paper ballots: a line for each pile, such as "12: 2 1", "3: blank" or "1: spoiled".</summary>
internal static partial class PaperCounts
{
    /// <summary>The piles, or else what is wrong. Candidates are written by their place on the ballot, from 1.</summary>
    public static (ImmutableArray<Pile> Piles, string? Wrong) Read(string text, Race race, int voters)
    {
        List<Pile> piles = [];
        foreach (var (index, line) in text.ReplaceLineEndings("\n").Split('\n').Index().Where(line => line.Item.Trim() != ""))
        {
            var found = Line().Match(line);
            var marks = found.Groups["mark"].Captures.Select(mark => int.Parse(mark.ValueSpan, CultureInfo.InvariantCulture)).ToList();
            var where = string.Create(CultureInfo.InvariantCulture, $"Line {index + 1}:");
            if (!found.Success)
                return ([], $"{where} write how many ballots, a colon, and the candidates’ numbers, or blank, or spoiled.");
            if (marks.Exists(mark => mark < 1 || mark > race.Candidates.Length))
                return ([], string.Create(CultureInfo.InvariantCulture, $"{where} the candidates are 1 to {race.Candidates.Length}."));
            if (marks.Distinct().Count() < marks.Count || marks.Count > Contest.MaxMarksIn(race.Method, race.Seats))
                return ([], $"{where} it has too many marks, or one twice. Enter such ballots as spoiled.");
            var count = int.Parse(found.Groups["count"].ValueSpan, CultureInfo.InvariantCulture);
            if (count > 0)
                piles.Add(new([.. marks.Select(mark => race.Candidates[mark - 1])], count, found.Groups["spoiled"].Success));
        }

        var total = piles.Sum(pile => pile.Count);
        return total > voters
            ? ([], string.Create(CultureInfo.InvariantCulture, $"That is {total} ballots, but only {voters} may vote. Count again."))
            : ([.. piles], null);
    }

    [GeneratedRegex(@"\A\s*(?<count>[0-9]{1,5})\s*[:x×]\s*(blanks?|(?<spoiled>spoil(ed|t))|(?>(?<mark>[0-9]{1,3})[\s,;>]*)+)\s*\z",
        RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture | RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Line();
}
