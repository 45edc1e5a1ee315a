using System.Buffers.Text;
using System.Security.Cryptography;
using CalCities.Collab.Inbox;

namespace CalCities.Collab.Push;

/// <summary>Where the hub may post. A browser names its endpoint, so without a list a member could aim the hub anywhere.</summary>
/// <param name="own">One more origin, for tests.</param>
internal sealed class PushServices(Uri? own = null)
{
    private const int MaxEndpointLength = 2_000;

    /// <summary>Those of Chrome, Firefox, Safari and Edge. One that begins with a dot stands for the names below it.</summary>
    private static readonly string[] Hosts =
        ["fcm.googleapis.com", "jmt17.google.com", "updates.push.services.mozilla.com", ".push.apple.com", ".notify.windows.com"];

    public bool Allow(string endpoint)
    {
        if (endpoint.Length > MaxEndpointLength || !Uri.TryCreate(endpoint, UriKind.Absolute, out var address))
            return false;
        if (own?.IsBaseOf(address) is true)
            return true;
        return address is { Scheme: "https", IsDefaultPort: true, UserInfo: "", IdnHost: var name }
            && Hosts.Any(host => host[0] == '.' ? name.EndsWith(host, StringComparison.Ordinal) : name == host);
    }

    /// <summary>A point of P-256 and a secret of 16 bytes.</summary>
    public static bool HasKeys(PushDevice device) =>
        Base64Url.IsValid(device.PublicKey, out var point) && point == 65
        && Base64Url.IsValid(device.Secret, out var secret) && secret == 16;

    public static PushKeys NewKeys()
    {
        using var pair = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var made = pair.ExportParameters(includePrivateParameters: true);
        return new(Base64Url.EncodeToString([4, .. made.Q.X!, .. made.Q.Y!]), Base64Url.EncodeToString(made.D));
    }
}
