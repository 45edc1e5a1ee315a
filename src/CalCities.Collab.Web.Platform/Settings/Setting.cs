using System.Globalization;
using System.Net;

namespace CalCities.Collab.Settings;

/// <summary>One setting: what it means, a value that would do, and what holds without it.</summary>
public sealed record Setting(string Name, string Means, string Example, string Without)
{
    public Form Form { get; init; } = Form.Text;

    /// <summary>Its value is never printed.</summary>
    public bool IsSecret { get; init; }

    /// <summary>A hub in real use loses something without it.</summary>
    public bool IsExpected { get; init; }

    /// <summary>Settings that it is of no use without.</summary>
    public IReadOnlyList<string> Needs { get; init; } = [];

    /// <summary>Null where it is not set, or set to nothing.</summary>
    public string? In(IConfiguration settings) => settings[Name]?.Trim() is { Length: > 0 } value ? value : null;

    public string Shown(string value) => IsSecret ? "(set, not shown)" : value;

    /// <summary>What is wrong with it, in sentences that name it; nothing where it is not set.</summary>
    public IEnumerable<string> Problems(IConfiguration settings)
    {
        if (In(settings) is not { } value)
            yield break;
        if (!Form.Fits(value))
            yield return $"{Name} holds “{Shown(value)}”. It must be {Form.Wanted}, such as {Example}.";
        foreach (var needed in Needs.Select(HubSettings.Named).Where(needed => needed.In(settings) is null))
            yield return $"{Name} is set, so {needed.Name} is needed too, such as {needed.Example}.";
    }
}

/// <summary>What a setting's value must look like.</summary>
public sealed record Form(string Wanted, Func<string, bool> Fits)
{
    public static readonly Form Text = new("text", _ => true);
    public static readonly Form Switch = new("true or false", value => bool.TryParse(value, out _));
    public static readonly Form Port = Number(1, 65_535);
    public static readonly Form IpAddress = new("an IP address", value => IPAddress.TryParse(value, out _));
    public static readonly Form Sender = new("an email address", value => MimeKit.MailboxAddress.TryParse(value, out _));
    public static readonly Form BareAddress = new(
        "an email address without a name or a plus sign",
        value => MimeKit.MailboxAddress.TryParse(value, out var read) && read.Address == value && read.Domain.Length > 0
            && !value.Contains('+', StringComparison.Ordinal));

    public static readonly Form Link = new("an address that begins with https://", value => LinkOf(value) is not null);

    public static readonly Form Site = new(
        "an address that begins with https:// and has no path",
        value => LinkOf(value) is { PathAndQuery: "/", Fragment: "", UserInfo: "" });

    public static readonly Form Time = new(
        "a time of day on the 24-hour clock",
        value => TimeOnly.TryParseExact(value, "HH:mm", CultureInfo.InvariantCulture, DateTimeStyles.None, out _));

    public static readonly Form Networks = new(
        "addresses or networks with “;” between them",
        value => Parts(value).All(part => IPNetwork.TryParse(part, out _) || IPAddress.TryParse(part, out _)));

    public static readonly Form Listeners = new(
        "addresses that begin with http:// or https://, with “;” between them",
        value => value.Split(';', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries).All(IsListener));

    public static Form Number(int least, int most = int.MaxValue) => new(
        most == int.MaxValue ? $"a whole number from {least} up" : $"a whole number from {least} to {most}",
        value => int.TryParse(value, CultureInfo.InvariantCulture, out var number) && number >= least && number <= most);

    public static Form OneOf(params string[] words) =>
        new(string.Join(" or ", words), value => words.Contains(value, StringComparer.OrdinalIgnoreCase));

    public static string[] Parts(string? list) => (list ?? "").Split([';', ',', ' '], StringSplitOptions.RemoveEmptyEntries);

    private static Uri? LinkOf(string value) =>
        Uri.TryCreate(value, UriKind.Absolute, out var link) && link.Scheme is "https" or "http" ? link : null;

    private static bool IsListener(string address) =>
        address.StartsWith("http://", StringComparison.OrdinalIgnoreCase)
        || address.StartsWith("https://", StringComparison.OrdinalIgnoreCase);
}
