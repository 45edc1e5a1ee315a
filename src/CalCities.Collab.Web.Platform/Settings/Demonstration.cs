namespace CalCities.Collab.Settings;

/// <summary>Whether this hub is a demonstration: personas sign in without a secret, so it may only listen on loopback.</summary>
/// <param name="IsOn">Setting Demo:Enabled; without it, on exactly when neither a database nor an address is set.</param>
public sealed record Demonstration(bool IsOn)
{
    /// <summary>A demonstration's files name real cities and bills, and may be passed on, so each says this.</summary>
    public const string Label = "Made up for a demonstration";

    public const string LaterDatesNote = "This extract has dates after the demonstration’s own day, and those rows were left out. "
        + "To import all of it, start a new demonstration with --Demo:Date=today.";

    /// <summary>Where the start page leads someone who isn't signed in.</summary>
    public string FrontPage { get; init; } = "/welcome";

    /// <summary>A file's title or footer. This and the next two change nothing in a real hub.</summary>
    public string Labeled(string text) => IsOn ? $"{Label} · {text}" : text;

    /// <summary>The title of an entry in a calendar or feed, which is read apart from its file and has little room.</summary>
    public string LabeledBriefly(string title) => IsOn ? $"Made up: {title}" : title;

    public string FileName(string name) => IsOn ? $"demo-{name}" : name;

    /// <summary>The small one has nothing live to open on.</summary>
    public static Demonstration Of(IConfiguration settings) =>
        Asked(settings) && !IsSmall(settings) ? new(IsOn: true) { FrontPage = "/demo" } : new(Asked(settings));

    public static bool IsSmall(IConfiguration settings) => Switch(settings, "Demo:Small") is true;

    /// <summary>What the settings say.</summary>
    public static bool Asked(IConfiguration settings) => Switch(settings, "Demo:Enabled")
        ?? (string.IsNullOrEmpty(settings.GetConnectionString("Hub")) && string.IsNullOrEmpty(settings["Hub:Address"]));

    public static bool? Switch(IConfiguration settings, string name) => settings[name] is { Length: > 0 } said ? bool.Parse(said) : null;
}
