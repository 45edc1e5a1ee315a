namespace CalCities.Collab.Demo;

/// <summary>Whether this hub is a demonstration: personas sign in without a secret, so it may only listen on loopback.</summary>
/// <param name="IsOn">Setting Demo:Enabled; without it, on exactly when neither a database nor an address is set.</param>
public sealed record Demonstration(bool IsOn)
{
    public const string LaterDatesNote = "This extract has dates after the demonstration’s own day, and those rows were left out. "
        + "To import all of it, start a new demonstration with --Demo:Date=today.";

    /// <summary>Where the start page leads someone who isn't signed in.</summary>
    public string FrontPage { get; init; } = "/welcome";

    /// <summary>The small one has nothing live to open on.</summary>
    public static Demonstration Of(IConfiguration settings) =>
        Asked(settings) && !IsSmall(settings) ? new(IsOn: true) { FrontPage = "/demo" } : new(Asked(settings));

    public static bool IsSmall(IConfiguration settings) => Switch(settings, "Demo:Small") is true;

    /// <summary>What the settings say.</summary>
    public static bool Asked(IConfiguration settings) => Switch(settings, "Demo:Enabled")
        ?? (string.IsNullOrEmpty(settings.GetConnectionString("Hub")) && string.IsNullOrEmpty(settings["Hub:Address"]));

    internal static bool? Switch(IConfiguration settings, string name) => settings[name] is { Length: > 0 } said ? bool.Parse(said) : null;
}
