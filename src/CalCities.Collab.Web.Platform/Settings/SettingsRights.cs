using CalCities.Collab.Security;

namespace CalCities.Collab.Settings;

/// <summary>Anyone may ask how their own request reached the hub.</summary>
internal sealed class SettingsRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } = [new("any", Relations.Anyone, WebRefusals.NotFound, $"GET {ProxyCheck.Path}")];
}
