using System.Collections.Concurrent;
using Lib.Net.Http.WebPush.Authentication;

namespace CalCities.Collab.Push;

/// <summary>One token for each push service, while it holds. Apple refuses a sender that makes a new one more than once an hour.</summary>
internal sealed class VapidTokens : IVapidTokenCache
{
    /// <summary>Clocks differ.</summary>
    private static readonly TimeSpan Early = TimeSpan.FromHours(1);

    private readonly ConcurrentDictionary<string, (string Token, DateTimeOffset Until)> byService = new(StringComparer.Ordinal);

    public void Put(string audience, DateTimeOffset expiration, string token) => byService[audience] = (token, expiration - Early);

    /// <summary>The library dates its tokens by the system's clock.</summary>
    public string? Get(string audience) =>
        byService.TryGetValue(audience, out var known) && TimeProvider.System.GetUtcNow() < known.Until ? known.Token : null;
}
