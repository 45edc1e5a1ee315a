using System.Security.Authentication;
using System.Text.Json;
using CalCities.Collab.Security;

namespace CalCities.Collab.Settings;

/// <summary>Calls the hub at its public address, as a browser opens a WebSocket, and asks it what arrived.</summary>
public static class ProxyCheck
{
    public const string Path = "/health/proxy";

    private const string Part = "Address";

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    /// <summary>Only what the caller's own request has become: no address behind the proxy is told.</summary>
    public static Arrival Of(HttpRequest request) => new(
        Origin: $"{request.Scheme}://{request.Host}",
        HasUpgrade: request.Headers.Upgrade.Count > 0,
        IsCallerBelieved: request.Headers.ContainsKey("X-Original-For"),
        IsCallerNamed: request.Headers.ContainsKey("X-Forwarded-For"));

    public static async Task<Finding> Run(IConfiguration settings, CancellationToken cancel)
    {
        if (Addresses.Public(settings) is not { } address)
            return new(Part, Verdict.Check, "Not tried: Hub:Address is not set.");
        var origin = address.GetLeftPart(UriPartial.Authority);
        using var client = new HttpClient(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false }) { Timeout = Patience };
        using var question = new HttpRequestMessage(HttpMethod.Get, new Uri(address, Path));
        question.Headers.Connection.Add("Upgrade");
        question.Headers.Upgrade.Add(new("websocket"));
        question.Headers.Add("Sec-WebSocket-Version", "13");
        question.Headers.Add("Sec-WebSocket-Key", Convert.ToBase64String(Guid.NewGuid().ToByteArray()));
        try
        {
            using var answer = await client.SendAsync(question, cancel);
            if (!answer.IsSuccessStatusCode)
                return new(Part, Verdict.Problem, $"{origin} answers {(int)answer.StatusCode}. Start the hub, and point the proxy at it.");
            return Judge(address, await answer.Content.ReadFromJsonAsync<Arrival>(cancel), HasProxy(address, settings));
        }
        catch (HttpRequestException failure) when (failure.InnerException is AuthenticationException certificate)
        {
            return new(Part, Verdict.Problem, $"The certificate of {origin} is not trusted here: {certificate.Message}");
        }
        catch (Exception failure) when (failure is HttpRequestException or TaskCanceledException && !cancel.IsCancellationRequested)
        {
            return new(Part, Verdict.Check, $"{origin} can’t be reached from this machine: {failure.Message}",
                "Start the proxy, or check the name in DNS. If the address opens in your browser, all may be well.");
        }
        catch (JsonException)
        {
            return Judge(address, null, hasProxy: true);
        }
    }

    internal static Finding Judge(Uri address, Arrival? arrival, bool hasProxy)
    {
        var origin = address.GetLeftPart(UriPartial.Authority);
        if (arrival?.Origin is null)
            return new(Part, Verdict.Problem, $"Something other than this hub answers at {origin}. Point the proxy at the hub.");
        if (!origin.Equals(arrival.Origin, StringComparison.OrdinalIgnoreCase))
            return new(Part, Verdict.Problem, $"The hub is called as {arrival.Origin}, so it refuses forms. Let the proxy pass Host on.");

        List<string> lacks = [];
        if (address.Scheme != Uri.UriSchemeHttps && !address.IsLoopback)
            lacks.Add("Without HTTPS, sign-ins travel unencrypted and passkeys don’t work.");
        if (!arrival.HasUpgrade)
            lacks.Add("The proxy does not pass WebSockets on, so pages update slowly.");
        if (hasProxy && !arrival.IsCallerBelieved)
        {
            var mend = arrival.IsCallerNamed ? "Add the proxy’s address to Proxy:Networks." : "Let the proxy send X-Forwarded-For.";
            lacks.Add($"All members seem to call from one address, so they share one limit on sign-in attempts. {mend}");
        }

        return lacks.Count > 0 ? new(Part, Verdict.Check, lacks) : new(Part, Verdict.Good, $"{origin} leads to this hub, with WebSockets.");
    }

    private static bool HasProxy(Uri address, IConfiguration settings) => !Addresses.Asked(settings).DefaultIfEmpty(Addresses.Default)
        .Select(BindingAddress.Parse).Any(own => own.Port == address.Port && own.Scheme == address.Scheme);

    /// <summary>A request as the hub took it.</summary>
    public sealed record Arrival(string? Origin, bool HasUpgrade, bool IsCallerBelieved, bool IsCallerNamed);
}
