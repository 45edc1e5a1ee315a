using CalCities.Collab.Settings;

namespace CalCities.Collab.Admin;

/// <summary>
/// Parts the settings from the rest of a command line. A setting is written --Name=value, Name=value or /Name=value; one with a section
/// or a known name also --Name value. Any other “--word” is more likely a command with dashes before it.
/// </summary>
internal static class Arguments
{
    private static readonly string[] TakeAPath = ["import", "backup", "restore", "admin"];

    private static readonly string[] OwnWords =
    [
        .. TakeAPath, "serve", "check", "settings", "verify", "help", "version", "mail-to", "head", "key", "lot", "end-sessions",
        "keep-sessions",
    ];

    /// <summary>Settings come out as --Name=value.</summary>
    public static (string[] Words, string[] Settings) Split(string[] args)
    {
        List<string> words = [], settings = [];
        for (var at = 0; at < args.Length; at++)
        {
            var (typed, next) = (args[at], args.ElementAtOrDefault(at + 1));
            var parts = (HasDashes(typed) ? typed[2..] : typed.TrimStart('/')).Split('=', 2);
            var isPath = !HasDashes(typed) && words is [var command] && TakeAPath.Contains(command, StringComparer.Ordinal);
            if (isPath || parts[0] is "" or ['-', ..] || OwnWords.Contains(parts[0], StringComparer.Ordinal))
                words.Add(typed);
            else if (parts is [var name, var value])
                settings.Add($"--{name}={value}");
            else if (typed != parts[0] && IsSettingsName(parts[0]) && next is not null && !HasDashes(next))
                settings.Add($"--{parts[0]}={args[++at]}");
            else
                words.Add(typed);
        }

        return ([.. words], [.. settings]);
    }

    /// <summary>The program's own files lie beside it; data lies below the folder that one calls from.</summary>
    public static HostApplicationBuilder Builder(string[] settings) =>
        Host.CreateApplicationBuilder(new HostApplicationBuilderSettings { Args = settings, ContentRootPath = AppContext.BaseDirectory });

    private static bool HasDashes(string typed) => typed.StartsWith("--", StringComparison.Ordinal);

    private static bool IsSettingsName(string name) => name.Contains(':', StringComparison.Ordinal)
        || SettingsCheck.IsRead(name);
}
