using System.Globalization;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Backups;

/// <summary>The hub's own backups (settings under "Backups"). Without a folder none is made.</summary>
public sealed class BackupSettings
{
    public string Folder { get; set; } = "";

    /// <summary>The time of day in California.</summary>
    public string At { get; set; } = "02:30";

    /// <summary>Of how many days the backups stay.</summary>
    public int Keep { get; set; } = 14;

    /// <summary>It is run with the path of each new backup, and exits with 0 once that is on another machine.</summary>
    public string CopyProgram { get; set; } = "";

    public bool IsSet => !string.IsNullOrWhiteSpace(Folder);

    public bool Copies => IsSet && !string.IsNullOrWhiteSpace(CopyProgram);

    /// <summary>Null when <see cref="At"/> is no time of day.</summary>
    public TimeOnly? Time => TimeOnly.TryParseExact(At, "H:mm", CultureInfo.InvariantCulture, DateTimeStyles.None, out var at) ? at : null;

    /// <summary>The latest moment up to now at which a backup was to be made.</summary>
    internal DateTimeOffset LastDue(DateTimeOffset now)
    {
        var today = California.At(California.Day(now), Time!.Value);
        return today <= now ? today : California.At(California.Day(now).AddDays(-1), Time!.Value);
    }
}
