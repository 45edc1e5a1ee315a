using System.IO.Compression;
using System.Text;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Hearings;

/// <summary>Every committee roll call of 2021–22 (collected by Jeffrey Lewis, MIT) and of 2025, by bill, committee and day.</summary>
public sealed class RealOutcomesTests(ITestOutputHelper output)
{
    private static readonly Lazy<List<Day>> All = new(() => [.. DaysOf(Of2021()), .. DaysOf(Of2025())]);

    [Fact]
    public void A_bill_passes_or_fails_only_by_a_motion_to_pass_it_and_with_that_motions_count()
    {
        foreach (var (name, rolls, outcome) in Days())
        {
            var onBill = rolls.Where(call => IsToPass(call.Motion!)).ToList();
            var isVote = outcome.Kind is OutcomeKind.Passed or OutcomeKind.Failed;
            var hasPassed = outcome.Kind == OutcomeKind.Passed;
            Assert.True(isVote == onBill.Count > 0, name);
            Assert.True(!isVote || (onBill[^1].Ayes, onBill[^1].Noes, onBill[^1].Passed) == (outcome.Ayes, outcome.Noes, hasPassed), name);
            if (rolls.Count > 1 || outcome.Kind is not (OutcomeKind.Passed or OutcomeKind.OnSuspense))
                output.WriteLine($"{name} | {rolls.Count} | {outcome.InWords()}");
        }

        Assert.Equal("16914 Passed, 175 Failed, 2419 OnSuspense, 31 Referred, 3 ReconsiderationGranted, 2 PassageUndone, 13 OtherMotion",
            string.Join(", ", Days().CountBy(day => day.Outcome.Kind).OrderBy(kind => kind.Key).Select(one => $"{one.Value} {one.Key}")));
    }

    [Theory]
    [InlineData("SB12 2021-07-12", "Failed 4–2; it needed 5. It may be voted on again")]
    [InlineData("AB1337 2025-07-15", "Failed 6–2; it needed at least 7. It may be voted on again")]
    [InlineData("AB1577 2022-08-31", "Failed 2–3")]
    [InlineData("AB1611 2022-06-21", "Failed 4–0; it needed at least 6")]
    [InlineData("AB1665 2022-03-08", "Failed 4–3; it needed more ayes. It may be voted on again")]
    [InlineData("AB2083 2022-04-05", "Failed 3–3; it needed at least 4")]
    [InlineData("SB485 2022-01-06", "Referred to Appropriations")]
    [InlineData("AB2011 2022-08-11", "Passed 5–1 as amended")]
    [InlineData("SB818 2025-04-22", "Passed 4–1 as amended, and goes to Appropriations")]
    [InlineData("AB1760 2022-06-20", "Put on the suspense file, to be decided later")]
    public void A_day_reads_as_it_went(string name, string words) =>
        Assert.Equal(words, Days().Single(day => day.Name == name).Outcome.InWords());

    private static bool IsToPass(string motion) => motion.StartsWith("Do pass", StringComparison.Ordinal)
        || motion.StartsWith("Be adopted", StringComparison.Ordinal) || motion.Contains("be concurred in", StringComparison.Ordinal);

    private static List<Day> Days()
    {
        Assert.SkipWhen(Repository.Shared("data") is null, "../shared/data is absent.");
        return All.Value;
    }

    private static IEnumerable<Day> DaysOf(IEnumerable<(string Bill, string Committee, RollCall Call)> rows) =>
        from row in rows
        group row.Call by (row.Bill, row.Committee) into calls
        from record in OfficialRecords.Of(BillView.Unknown with { RollCalls = [.. calls] })
        select new Day(FormattableString.Invariant($"{calls.Key.Bill} {record.Hearing.Day:O}"), record.RollCalls, Outcomes.Of([], record)!);

    /// <summary>A member's line is a name of 20 bytes, then a digit for each roll call: 0 if they weren't in that body.</summary>
    private static IEnumerable<(string, string, RollCall)> Of2021()
    {
        using var zip = ZipFile.OpenRead(Path.Combine(Repository.Shared("data", "votes_2021_2022")!, "caleg21-22.zip"));
        var members = Lines(zip, "ca21-22votes.dat");
        return from line in Lines(zip, "ca21-22desc.dat")
               let row = line.Replace("`", "", StringComparison.Ordinal).Split('\t')
               where row[4] != "NA" && !row[4].Contains("Floor", StringComparison.Ordinal)
               let column = Number(row[1]) + 19
               select (row[9], row[4], Call(row[0], row[5], row[6], row[7], members.Count(one => one[column] != '0'), row[8] == "(PASS)"));
    }

    /// <summary>The file names no committee, so house and size stand for it. Only the motion can hold a comma.</summary>
    private static IEnumerable<(string, string, RollCall)> Of2025() =>
        from line in File.ReadLines(Path.Combine(Repository.Shared("data", "derived")!, "roll_calls_2025.csv")).Skip(1)
        let row = line.Split(',')
        where Number(row[^3]) < 35
        let motion = string.Join(',', row[4..^5]).Trim('"')
        select (row[1], row[0] + row[3] + row[^3], Call(row[2], motion, row[^5], row[^4], Number(row[^3]), row[^2] == "pass"));

    private static RollCall Call(string day, string motion, string ayes, string noes, int members, bool passed) =>
        new(SomeCommittee.Code, DateOnly.Parse(day, provider: null), 0, 0, motion, null, Number(ayes), Number(noes), 0, passed,
            [.. Enumerable.Repeat(new RollCallVote("", Ballot.NotVoting), members)]);

    private static string[] Lines(ZipArchive zip, string name)
    {
        using var text = new StreamReader(zip.GetEntry(name)!.Open(), Encoding.Latin1);
        return text.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    private static int Number(string text) => int.Parse(text, provider: null);

    private sealed record Day(string Name, IReadOnlyList<RollCall> Rolls, HearingOutcome Outcome);
}
