using CalCities.Collab.Security;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;

namespace CalCities.Collab.Mail;

/// <summary>What links in notices and digests begin with. No request stands behind these mails, so the settings must tell.</summary>
public sealed class MailLinks(IConfiguration settings, IServer server)
{
    public const string Missing =
        "Notices and digests are not being mailed: the hub does not know its own address. " +
        "Set Hub:Address to the one that members open, such as https://hub.example.org.";

    /// <summary>"https://hub.example.org"; null where it can't be known.</summary>
    public string? Origin => From(settings, server.Features.Get<IServerAddressesFeature>()?.Addresses ?? []);

    /// <summary>For a writer: while the address is unknown, its email waits with the reason.</summary>
    public string RequiredOrigin => Origin ?? throw new InvalidOperationException(Missing);

    /// <summary>What whoever runs the hub is told of it.</summary>
    public string Sentence =>
        Origin is { } origin ? $"Links in notices and digests begin with {origin} (Hub:Address changes that)." : Missing;

    /// <summary>Tells the mail settings the hub's address, as far as it is known before the hub listens.</summary>
    public static MailSettings WithHubAddress(MailSettings mail, IConfiguration settings)
    {
        mail.HubAddress = Uri.TryCreate(From(settings, [Addresses.Default]), UriKind.Absolute, out var address) ? address : null;
        return mail;
    }

    /// <summary>Mail:Links; Hub:Address; the first public name in AllowedHosts; for a local hub, where it listens.</summary>
    internal static string? From(IConfiguration settings, IEnumerable<string> listening)
    {
        if (settings["Mail:Links"]?.Trim().TrimEnd('/') is { Length: > 0 } given)
            return given.Contains("://", StringComparison.Ordinal) ? given : $"https://{given}";
        if (Addresses.Public(settings) is { } open)
            return open.GetLeftPart(UriPartial.Authority);
        if (listening.OrderByDescending(address => address.StartsWith("https:", StringComparison.Ordinal)).FirstOrDefault() is not { } own)
            return null;

        var hasProxy = Proxies.Named(settings).Length > 0;
        var names = Addresses.Names(settings).Where(name => !Addresses.IsLoopback($"http://{name}")).ToList();
        if (names.Count == 0)
            return hasProxy ? null : Addresses.Openable(own);
        if (names.Find(IsOneName) is not { } name)
            return null;
        if (hasProxy || Addresses.IsLoopback(own))
            return $"https://{name}";
        var direct = BindingAddress.Parse(own);
        return new UriBuilder(direct.Scheme, name, direct.Port).Uri.GetLeftPart(UriPartial.Authority);
    }

    private static bool IsOneName(string name) => name is not ("0.0.0.0" or "[::]") && Uri.CheckHostName(name) != UriHostNameType.Unknown;
}
