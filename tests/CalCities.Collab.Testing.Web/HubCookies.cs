using System.Net;
using CalCities.Collab.Sessions;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Testing;

public static class HubCookies
{
    /// <summary>The cookies of each member, in their order.</summary>
    public static Task<CookieContainer[]> Cookies(this GrainHost hub, IEnumerable<MemberId> members) =>
        Task.WhenAll(members.Select(hub.Cookies));

    /// <summary>The cookies of a member who has signed in, good at any host on this hub's database.</summary>
    public static Task<CookieContainer> Cookies(this GrainHost hub, MemberId member) =>
        hub.CookiesAt(member, hub.Services.GetRequiredService<TimeProvider>().GetUtcNow());

    /// <summary>The same for a host whose cookies go by another clock, as a demonstration's do.</summary>
    public static async Task<CookieContainer> CookiesAt(this GrainHost hub, MemberId member, DateTimeOffset now)
    {
        const string Scheme = CookieAuthenticationDefaults.AuthenticationScheme;
        var credential = await hub.Grains.GetGrain<IAccessGrain>(member.Value).Begin("A browser on a device", "test");
        var format = new TicketDataFormat(hub.Services.GetRequiredService<IDataProtectionProvider>()
            .CreateProtector("Microsoft.AspNetCore.Authentication.Cookies.CookieAuthenticationMiddleware", Scheme, "v2"));
        var ticket = new AuthenticationTicket(SignedIn.Principal(new Caller(member, credential), member.Value),
            new AuthenticationProperties { IssuedUtc = now, ExpiresUtc = now.AddHours(1) }, Scheme);
        var cookies = new CookieContainer();
        cookies.Add(new Cookie("collab", format.Protect(ticket), "/", "127.0.0.1"));
        return cookies;
    }
}
