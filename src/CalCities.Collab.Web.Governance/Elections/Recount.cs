using System.Globalization;
using System.Text.Json;
using CalCities.Collab.Spreadsheets;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Elections;

/// <summary>"collab count": counts a BLT file by Scottish STV. It needs no database.</summary>
public static class Recount
{
    private const long MaxBytes = 50 * 1024 * 1024;

    /// <param name="lots">The candidates who were drawn for ties, in order.</param>
    public static async Task<int> Run(string path, int[] lots, TextWriter output, TextWriter errors)
    {
        BltFile file;
        try
        {
            if (new FileInfo(path).Length > MaxBytes)
                throw new FormatException("It is larger than 50 MB. Join equal ballots into one line each.");
            file = BltFile.Read(TextFiles.Read(await File.ReadAllBytesAsync(path)) ?? "");
        }
        catch (Exception refusal) when (refusal is FormatException or IOException or UnauthorizedAccessException)
        {
            await errors.WriteLineAsync($"{path}: {refusal.Message}");
            return 1;
        }

        var given = file.Contest([.. lots]);
        var contest = ElectionCount.PastHarmlessTies(given, file.Piles) ?? given;
        var result = ElectionCount.Of(contest, file.Piles);
        foreach (var line in Lines(file, contest, result))
            await output.WriteLineAsync(line);
        if (result.Tie is { } tie)
        {
            await errors.WriteLineAsync($"{StageWords.Of(tie, number => NameOf(file, number))} "
                + "Draw lots, and count again with the drawn candidate’s number after --lot. Repeat --lot for each tie, in order.");
            return 1;
        }

        if (contest.Lots.Length > lots.Length)
            await output.WriteLineAsync("A tie was settled for the lowest number. Any other lot elects the same candidates.");
        await output.WriteLineAsync(JsonSerializer.Serialize(new { elected = result.Elected, quota = result.Needed }));
        return 0;
    }

    private static IEnumerable<string> Lines(BltFile file, Contest contest, ElectionResult result)
    {
        yield return string.Create(CultureInfo.InvariantCulture,
            $"{file.Title}\nSeats: {file.Seats}. Valid ballots: {result.Cast:N0}. Quota: {result.Needed:N0}.").TrimStart();
        foreach (var (index, stage) in result.Stages.Index())
        {
            yield return string.Create(CultureInfo.InvariantCulture, $"\nStage {index + 1}. {StageWords.Of(stage, contest, Name)}");
            foreach (var (candidate, votes) in stage.Votes)
                yield return $"{ElectionResult.InWords(votes),18}  {Name(candidate)}";
        }

        yield return "";

        string Name(int number) => NameOf(file, number);
    }

    private static string NameOf(BltFile file, int number) => FormattableString.Invariant($"{file.Names[number - 1]} ({number})");
}
