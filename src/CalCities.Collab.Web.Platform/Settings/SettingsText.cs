namespace CalCities.Collab.Settings;

/// <summary>The settings written out: as a file to fill in, and as the manual's table.</summary>
public static class SettingsText
{
    public static IEnumerable<string> Ini() =>
    [
        "# Settings of CalCities Collab. To use one, remove the # before its name and write your value.",
        "# Then run “collab check”, and restart the hub.",
        .. from setting in HubSettings.All
           where setting != HubSettings.File
           from line in (string[])["", $"# {setting.Means}", $"# Without it: {setting.Without}", $"#{setting.Name} = {setting.Example}"]
           select line,
    ];

    public static IEnumerable<string> Table() =>
    [
        "| Setting | Meaning | Example | Without it |",
        "|---|---|---|---|",
        .. HubSettings.All.Select(setting => $"| `{setting.Name}` | {setting.Means} | `{setting.Example}` | {setting.Without} |"),
    ];
}
