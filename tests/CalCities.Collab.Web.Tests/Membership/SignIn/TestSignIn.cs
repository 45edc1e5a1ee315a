using System.Security.Claims;
using Bunit.TestDoubles;
using CalCities.Collab.Sessions;
using CalCities.Collab.Testing;

namespace CalCities.Collab.SignIn;

/// <summary>Signs a test's pages in as a browser would be: with a session that the hub has begun.</summary>
public static class TestSignIn
{
    public static Task SignIn(this GrainHost hub, BunitAuthorizationContext pages, MemberId member, string? name = null) => hub.Grains.SignIn(pages, member, name);

    public static async Task SignIn(this IGrainFactory grains, BunitAuthorizationContext pages, MemberId member, string? name = null)
    {
        var credential = await grains.GetGrain<IAccessGrain>(member.Value).Begin("A browser on a device", "test");
        pages.SetAuthorized(name ?? member.Value).SetClaims([.. SignedIn.Principal(new(member, credential), name ?? member.Value).Claims.Where(claim => claim.Type != ClaimTypes.Name)]);
    }
}
