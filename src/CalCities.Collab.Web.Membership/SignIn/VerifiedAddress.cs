using System.Security.Claims;
using System.Text.Json;
using CalCities.Collab.Accounts;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;

namespace CalCities.Collab.SignIn;

/// <summary>The e-mail address that a sign-on vouches for. The address and the word for it always come from one answer.</summary>
internal static class VerifiedAddress
{
    /// <summary>Entra ID's ways in for anybody's directory and for personal accounts; the last is the tenant of those accounts.</summary>
    private static readonly string[] OfEverybody = ["common", "organizations", "consumers", "9188040d-6c67-4c5b-b112-36a304b66dad"];

    /// <summary>From the ID token, else from UserInfo (OpenID Connect Core 5.3); null where neither vouches for one.</summary>
    /// <exception cref="HttpRequestException">UserInfo did not answer.</exception>
    /// <exception cref="JsonException">Its answer can't be read.</exception>
    public static async Task<string?> Of(ClaimsPrincipal token, string? accessToken, OpenIdConnectOptions signOn, CancellationToken cancel)
    {
        if (IsGuest(token.FindFirstValue))
            return null;
        if (InToken(token.FindFirstValue, signOn.Authority!) is { } address)
            return address;
        var (email, isVerified) = await AtUserInfo(token, accessToken, signOn, cancel);
        return isVerified ? email : null;
    }

    /// <summary>The address that UserInfo has for the token's subject, verified or not. It throws as <see cref="Of"/> does.</summary>
    public static async Task<(string? Email, bool IsVerified)> AtUserInfo(
        ClaimsPrincipal token, string? accessToken, OpenIdConnectOptions signOn, CancellationToken cancel)
    {
        var provider = await signOn.ConfigurationManager!.GetConfigurationAsync(cancel);
        if (string.IsNullOrEmpty(provider.UserInfoEndpoint))
            return default;

        using var question = new HttpRequestMessage(HttpMethod.Get, provider.UserInfoEndpoint);
        question.Headers.Authorization = new("Bearer", accessToken);
        using var answer = await signOn.Backchannel.SendAsync(question, cancel);
        var told = await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<Dictionary<string, JsonElement>>(cancel);
        if (Told("sub") != token.FindFirstValue("sub"))
            return default;
        return (EmailAddress.Read(Told("email")), SaysVerified(Told, token.FindFirstValue("iss")));

        string? Told(string claim) => told?.GetValueOrDefault(claim).ToString();
    }

    /// <summary>
    /// Whether it is Entra ID's token for someone from outside the directory. Its xms_edov is also true for a personal account that once
    /// proved an address, whoever owns that now. A guest's "idp" names another provider, and the optional "acct" is 1.
    /// </summary>
    internal static bool IsGuest(Func<string, string?> claim)
    {
        if (TenantOf(claim) is not { } tenant)
            return false;
        if (claim("acct") is "1")
            return true;
        string?[] ownNames = [claim("iss"), $"https://sts.windows.net/{tenant}/"];
        return claim("idp") is { Length: > 0 } provider && !ownNames.Contains(provider, StringComparer.OrdinalIgnoreCase);
    }

    /// <summary>Entra ID has no email_verified: its xms_edov says that the owner of the address's domain is verified.</summary>
    internal static string? InToken(Func<string, string?> claim, string authority)
    {
        var isVerified = SaysVerified(claim, claim("iss")) || (IsYes(claim("xms_edov")) && IsOfOneTenant(claim, authority));
        return isVerified ? EmailAddress.Read(claim("email")) : null;
    }

    /// <summary>
    /// Google also says "verified" of any address that a personal account once proved, whoever owns it now. It vouches only for the
    /// addresses that it hosts: Gmail's, and those of a Workspace, whose tokens have "hd".
    /// </summary>
    private static bool SaysVerified(Func<string, string?> claim, string? issuer)
    {
        if (!IsYes(claim("email_verified")))
            return false;
        if (issuer is null || !GoogleLinks.Issuers.Contains(issuer, StringComparer.Ordinal))
            return true;
        var domain = EmailAddress.Read(claim("email"))?.Split('@')[^1].ToLowerInvariant();
        return domain is "gmail.com" or "googlemail.com" || !string.IsNullOrEmpty(claim("hd"));
    }

    /// <summary>The settings name one directory, and the token is of the directory that issued it.</summary>
    private static bool IsOfOneTenant(Func<string, string?> claim, string authority) =>
        TenantOf(claim) is { } tenant
        && !authority.Split('/').Append(tenant).Intersect(OfEverybody, StringComparer.OrdinalIgnoreCase).Any();

    /// <summary>The directory of Entra ID that issued the token; null for any other token.</summary>
    private static string? TenantOf(Func<string, string?> claim) =>
        claim("tid") is { Length: > 0 } tenant && claim("iss")?.Split('/').Contains(tenant, StringComparer.OrdinalIgnoreCase) == true
            ? tenant
            : null;

    private static bool IsYes(string? said) => said is "true" or "True" or "1";
}
