using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Net.Http.Headers;

namespace CalCities.Collab;

/// <summary>Browsers expire cookies by the machine's clock, so a cookie's date is converted to that clock on its way out.</summary>
internal sealed class CookieDates : IStartupFilter
{
    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app =>
    {
        app.Use((HttpContext http, RequestDelegate rest) =>
        {
            http.Response.OnStarting(() =>
            {
                if (http.Response.Headers.SetCookie is { Count: > 0 } cookies)
                    http.Response.Headers.SetCookie = cookies.Select(ByMachineClock).ToArray();
                return Task.CompletedTask;
            });
            return rest(http);
        });
        next(app);
    };

    private static string? ByMachineClock(string? header)
    {
        // A date in 1970 deletes the cookie.
        if (!SetCookieHeaderValue.TryParse(header, out var cookie) || cookie.Expires is not { Year: > 1970 } expires)
            return header;
        cookie.Expires = expires - TestClock.Offset;
        return cookie.ToString();
    }
}
