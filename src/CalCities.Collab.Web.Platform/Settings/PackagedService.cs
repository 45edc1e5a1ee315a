namespace CalCities.Collab.Settings;

/// <summary>
/// The folders that packaging/debian/collab.service closes to the hub. Trying them tells nothing: the command “check” runs outside the
/// service, and inside it a /tmp of its own takes files until it stops.
/// </summary>
public static class PackagedService
{
    private const string Home = "/var/lib/collab";

    /// <summary>As many as Linux follows.</summary>
    private const int MaxLinks = 40;

    private static readonly string[] Hidden = ["/home", "/root", "/run/user"];
    private static readonly string[] Private = ["/tmp", "/var/tmp", "/dev"];
    private static readonly string[] ReadOnly = ["/usr", "/boot", "/efi", "/etc"];

    /// <summary>The package's command says so.</summary>
    public static bool IsUsed(IConfiguration settings) => settings["COLLAB_PACKAGE"] == "debian";

    /// <summary>Where the service looks for a folder, wherever the check is run from.</summary>
    public static string FullPath(string folder) => Path.GetFullPath(folder, Home);

    /// <summary>Why the service can't read there, and what would work; null where it can.</summary>
    public static string? ValidateReading(string setting, string folder) => Advice(setting, folder, WhyUnseen(folder));

    public static string? ValidateWriting(string setting, string folder) =>
        Advice(setting, folder, WhyUnseen(folder) ?? WhyReadOnly(folder));

    private static string? Advice(string setting, string folder, string? why) => why is null
        ? null
        : $"The service can’t use {folder} ({setting}): it {why}. Choose a folder in {Home}, /srv or /mnt, "
          + "and make it with “install -d -o collab -m 700 FOLDER”.";

    private static string? WhyUnseen(string folder)
    {
        foreach (var path in WayTo(folder))
        {
            if (Hidden.FirstOrDefault(top => IsIn(top, path)) is { } hidden)
                return $"can’t see {hidden}";
            if (Private.FirstOrDefault(top => IsIn(top, path)) is { } own && !IsIn("/dev/shm", path))
                return $"has a {own} of its own, which is emptied when it stops";
        }
        return null;
    }

    private static string? WhyReadOnly(string folder) =>
        ReadOnly.FirstOrDefault(top => IsIn(top, WayTo(folder).Last())) is { } kept ? $"can’t write in {kept}" : null;

    /// <summary>The folder as it is named, and then after each symbolic link on the way to it.</summary>
    private static IEnumerable<string> WayTo(string folder)
    {
        var path = FullPath(folder);
        for (var links = 0; path is not null && links <= MaxLinks; links++)
        {
            yield return path;
            path = AfterFirstLink(path);
        }
    }

    private static string? AfterFirstLink(string path)
    {
        var above = "/";
        foreach (var name in path.Split('/', StringSplitOptions.RemoveEmptyEntries))
        {
            var step = Path.Combine(above, name);
            if (new FileInfo(step).LinkTarget is { } target)
                return Path.GetFullPath(Path.Combine(target, Path.GetRelativePath(step, path)), above);
            above = step;
        }
        return null;
    }

    private static bool IsIn(string top, string path) => $"{path}/".StartsWith($"{top}/", StringComparison.Ordinal);
}
