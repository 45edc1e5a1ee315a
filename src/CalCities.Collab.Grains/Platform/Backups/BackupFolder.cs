using System.Globalization;
using System.Text.RegularExpressions;
using CalCities.Collab.Kernel.Log;

namespace CalCities.Collab.Backups;

/// <summary>The folder of the hub's backups. A file is the schedule's own by its name alone; all others are left as they are.</summary>
internal sealed partial class BackupFolder(string path)
{
    /// <summary>Backups besides the daily ones. A day of many meetings must not fill the disk.</summary>
    public const int ExtrasKept = 3;

    /// <summary>Where a backup of this moment goes; makes the folder if it isn't there.</summary>
    public string FileFor(DateTimeOffset now, bool isDaily)
    {
        SqliteFile.MakeFolder(path);
        return Path.Combine(path, $"collab-{(isDaily ? "daily" : "extra")}-{MomentOf(now)}.backup");
    }

    /// <summary>The newest backup, if it was made after this time.</summary>
    public string? NewestAfter(DateTimeOffset time)
    {
        if (!Directory.Exists(path))
            return null;
        var later = OwnFiles().Where(name => IsWhole(name) && string.CompareOrdinal(name.Groups["moment"].Value, MomentOf(time)) > 0);
        var newest = later.MaxBy(name => name.Groups["moment"].Value, StringComparer.Ordinal);
        return newest is null ? null : Path.Combine(path, newest.Value);
    }

    /// <summary>The backup of this folder that these words end with, or null.</summary>
    public string? FileNamedIn(string words) =>
        words.IndexOf($" {Path.Combine(path, "collab-")}", StringComparison.Ordinal) is >= 0 and var at ? words[(at + 1)..] : null;

    /// <summary>
    /// Keeps the backups of the newest days, among them always the day of the one just made, and nothing that was cut off.
    /// By days, so that a day of many attempts pushes no other out.
    /// </summary>
    public void Thin(string made, int days)
    {
        var own = OwnFiles().ToList();
        var today = DayOf(Own().Match(Path.GetFileName(made)));
        var kept = own.Where(IsWhole).Select(DayOf).Where(day => day != today).Distinct(StringComparer.Ordinal)
            .OrderDescending(StringComparer.Ordinal).Take(days - 1).Append(today).ToHashSet(StringComparer.Ordinal);
        var olderExtras = own.Where(name => name.Groups["extra"].Success && IsWhole(name))
            .OrderBy(name => name.Value != Path.GetFileName(made)).ThenByDescending(name => name.Value, StringComparer.Ordinal)
            .Skip(ExtrasKept);
        Delete(own.Where(name => !IsWhole(name) || !kept.Contains(DayOf(name))).Union(olderExtras));
    }

    /// <summary>
    /// Makes room: deletes what was cut off, and the backups that are this many days old. The newest always stays, and so does the last
    /// one that was read back, since a kill can leave a newer one unchecked. False if there was nothing to delete.
    /// </summary>
    public bool DeleteExpired(DateTimeOffset now, int days, string? lastGood)
    {
        string?[] kept = [NewestAfter(DateTimeOffset.UnixEpoch), lastGood];
        var lastExpiredDay = California.Day(now).DayNumber - days;
        var expired = OwnFiles().Where(name => !IsWhole(name) || DayNumberOf(name) <= lastExpiredDay)
            .Where(name => !kept.Contains(Path.Combine(path, name.Value), StringComparer.Ordinal)).ToList();
        Delete(expired);
        return expired.Count > 0;
    }

    private void Delete(IEnumerable<Match> names)
    {
        foreach (var name in names)
            File.Delete(Path.Combine(path, name.Value));
        SavedHeads.DeleteOrphans(path);
    }

    private IEnumerable<Match> OwnFiles() =>
        Directory.GetFiles(path).Select(file => Own().Match(Path.GetFileName(file))).Where(name => name.Success);

    private static string MomentOf(DateTimeOffset time) =>
        California.Local(time).ToString("yyyy-MM-dd-HHmmss", CultureInfo.InvariantCulture);

    private static string DayOf(Match name) => name.Groups["day"].Value;

    private static int? DayNumberOf(Match name) =>
        DateOnly.TryParse(DayOf(name), CultureInfo.InvariantCulture, out var day) ? day.DayNumber : null;

    private static bool IsWhole(Match name) => !name.Groups["part"].Success;

    [GeneratedRegex(
        @"\Acollab-(daily|(?<extra>extra))-(?<moment>(?<day>[0-9]{4}-[0-9]{2}-[0-9]{2})-[0-9]{6})\.backup(?<part>\.[0-9a-f]{32}\.part)?\z",
        RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Own();
}
