using System.Globalization;
using System.Text.RegularExpressions;
using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Backups;

/// <summary>The folder of the daily backups. A file is the schedule's own by its name alone; all others are left as they are.</summary>
internal sealed partial class BackupFolder(string path)
{
    /// <summary>Where a backup of this moment goes; makes the folder if it isn't there.</summary>
    public string FileFor(DateTimeOffset now)
    {
        SqliteFile.MakeFolder(path);
        var moment = California.Local(now).ToString("yyyy-MM-dd-HHmmss", CultureInfo.InvariantCulture);
        return Path.Combine(path, $"collab-daily-{moment}.backup");
    }

    /// <summary>Whether these words name one of its backups.</summary>
    public bool IsNamedIn(string words) => words.Contains($" {Path.Combine(path, "collab-daily-")}", StringComparison.Ordinal);

    /// <summary>
    /// Keeps the backups of the newest days, among them always the day of the one just made, and nothing that was cut off.
    /// By days, so that a day of many attempts pushes no other out.
    /// </summary>
    public void Thin(string made, int days)
    {
        var own = Directory.GetFiles(path).Select(file => Own().Match(Path.GetFileName(file))).Where(name => name.Success).ToList();
        var today = DayOf(Own().Match(Path.GetFileName(made)));
        var kept = own.Where(IsWhole).Select(DayOf).Where(day => day != today).Distinct(StringComparer.Ordinal)
            .OrderDescending(StringComparer.Ordinal).Take(days - 1).Append(today).ToHashSet(StringComparer.Ordinal);
        foreach (var name in own.Where(name => !IsWhole(name) || !kept.Contains(DayOf(name))))
            File.Delete(Path.Combine(path, name.Value));
    }

    private static string DayOf(Match name) => name.Groups["day"].Value;

    private static bool IsWhole(Match name) => !name.Groups["part"].Success;

    [GeneratedRegex(@"\Acollab-daily-(?<day>[0-9]{4}-[0-9]{2}-[0-9]{2})-[0-9]{6}\.backup(?<part>\.[0-9a-f]{32}\.part)?\z",
        RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Own();
}
