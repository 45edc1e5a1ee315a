namespace CalCities.Collab.Demo;

/// <summary>Whether this hub is a demonstration: personas sign in without a secret, so it may only listen on loopback.</summary>
/// <param name="IsOn">Setting Demo:Enabled; without it, on exactly when neither a database nor an address is set.</param>
public sealed record Demonstration(bool IsOn)
{
    /// <summary>What the settings say.</summary>
    public static bool Asked(IConfiguration settings) => Switch(settings, "Demo:Enabled")
        ?? (string.IsNullOrEmpty(settings.GetConnectionString("Hub")) && string.IsNullOrEmpty(settings["Hub:Address"]));

    internal static bool? Switch(IConfiguration settings, string name) => settings[name] is { Length: > 0 } said ? bool.Parse(said) : null;
}
