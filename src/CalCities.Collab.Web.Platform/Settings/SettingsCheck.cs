using Microsoft.Extensions.Configuration.CommandLine;

namespace CalCities.Collab.Settings;

/// <summary>Holds what was set against <see cref="HubSettings"/>.</summary>
public static class SettingsCheck
{
    /// <summary>What .NET and its libraries read themselves: a name, or a section with all below it.</summary>
    private static readonly string[] OfTheFramework =
    [
        "Logging", "Kestrel", "Orleans", "environment", "applicationName", "contentRoot", "webroot", "http_ports", "https_ports",
        "https_port", "ReloadStaticAssetsAtRuntime",
    ];

    private static readonly Matcher<string> Names = new(SearchText.Words, HubSettings.All.Select(setting => (setting.Name, setting.Name)));

    /// <summary>Values that the hub can't start with.</summary>
    public static IEnumerable<string> Problems(IConfiguration settings) =>
        HubSettings.All.SelectMany(setting => setting.Problems(settings));

    /// <summary>
    /// Names that nothing reads, each with what may have been meant. The environment holds much else, so there only the hub's own sections
    /// count.
    /// </summary>
    public static IEnumerable<string> Slips(IConfigurationRoot settings) =>
        from name in settings.AsEnumerable().Where(pair => pair.Value is not null).Select(pair => pair.Key).Order(StringComparer.Ordinal)
        where !IsRead(name) && (IsInOurSection(name) || settings.Providers.Any(provider => WasTyped(provider, name)))
        select $"{name} is not a setting, so it does nothing.{(Names.Near(name) is [var meant, ..] ? $" Did you mean {meant}?" : "")}";

    public static bool IsRead(string name) =>
        HubSettings.All.Any(setting => Same(setting.Name, name))
        || OfTheFramework.Any(known => Same(known, SectionOf(name)))
        || name.StartsWith("OTEL_", StringComparison.Ordinal);

    private static bool IsInOurSection(string name) =>
        name.Contains(':', StringComparison.Ordinal) && HubSettings.All.Any(setting => Same(SectionOf(setting.Name), SectionOf(name)));

    private static bool WasTyped(IConfigurationProvider provider, string name) =>
        provider is CommandLineConfigurationProvider or SettingsFile && provider.TryGet(name, out _);

    private static string SectionOf(string name) => name.Split(':')[0];

    private static bool Same(string one, string other) => string.Equals(one, other, StringComparison.OrdinalIgnoreCase);
}
