using System.Text.RegularExpressions;
using static System.FormattableString;

namespace CalCities.Collab.Bench;

/// <summary>What one thing cost.</summary>
/// <param name="Bytes">What was sent or written.</param>
internal sealed record Cost(Usage Usage, long Bytes, TimeSpan Wait, string Note)
{
    /// <summary>How long it took the first time after a start.</summary>
    public TimeSpan FirstWait { get; init; } = Wait;
}

/// <summary>Something to measure on either hub.</summary>
internal sealed record Step(string Name, Func<WalkedHub, Task<Cost>> Take);

/// <summary>Every address, command and program command, at a league's size and at ten times that.</summary>
internal static class Walk
{
    public static readonly string[] Parts = ["addresses", "commands", "program"];

    /// <param name="pattern">A regular expression for the rows to measure.</param>
    public static async Task Measure(string[] parts, string pattern)
    {
        // The programs that it starts compile each method once, so that no row pays for compiling the rows before it again.
        Environment.SetEnvironmentVariable("DOTNET_TieredCompilation", "0");
        var wanted = new Regex(pattern, RegexOptions.NonBacktracking, Regex.InfiniteMatchTimeout);
        await using var small = await WalkedHub.Copy(1);
        await using var large = await WalkedHub.Copy(10);
        foreach (var part in parts)
        {
            await small.Start();
            var steps = part switch
            {
                "addresses" => await Addresses.Find(small),
                "commands" => Commands.All(),
                _ => await ProgramRuns.Prepare(small),
            };

            // Each part begins with nothing in memory, and the program's commands need the database to themselves.
            await Task.WhenAll(small.Stop(), large.Stop());
            if (part != "program")
                await Task.WhenAll(small.Start(), large.Start());

            List<(string Name, Cost Small, Cost Large)> rows = [];
            foreach (var step in steps.Where(step => wanted.IsMatch(step.Name)))
            {
                rows.Add((step.Name, await Take(step, small), await Take(step, large)));
                await Console.Error.WriteLineAsync(string.Join(" | ", Cells(rows[^1])));
            }

            var table = new Table(Invariant($"{rows.Count} {part}"), "processor, ms", "at 10×", "growth", "KB", "at 10×", "growth",
                "memory, MB", "at 10×", "first wait, ms", "at 10×", "later wait at 10×", "note");
            foreach (var row in rows.OrderByDescending(row => row.Large.Usage.Processor))
                table.Row(Cells(row));
        }
    }

    /// <summary>A failure counts as the worst, and the walk goes on.</summary>
    private static async Task<Cost> Take(Step step, WalkedHub hub)
    {
        try
        {
            return await step.Take(hub);
        }
        catch (Exception failure) when (failure is TimeoutException or InvalidOperationException or HttpRequestException)
        {
            return new(new(TimeSpan.FromHours(1), 0), 0, default, $"failed: {failure.Message}");
        }
    }

    private static string[] Cells((string Name, Cost Small, Cost Large) row)
    {
        var (name, one, ten) = row;
        return
        [
            name, one.Usage.Processor.TotalMilliseconds.Whole(), ten.Usage.Processor.TotalMilliseconds.Whole(),
            (ten.Usage.Processor / one.Usage.Processor).Ratio(), (one.Bytes / 1e3).Whole(), (ten.Bytes / 1e3).Whole(),
            one.Bytes == 0 ? "" : ((double)ten.Bytes / one.Bytes).Ratio(), (one.Usage.Memory / 1e6).Whole(),
            (ten.Usage.Memory / 1e6).Whole(), one.FirstWait.TotalMilliseconds.Whole(), ten.FirstWait.TotalMilliseconds.Whole(),
            ten.Wait.TotalMilliseconds.Whole(), ten.Note,
        ];
    }
}
