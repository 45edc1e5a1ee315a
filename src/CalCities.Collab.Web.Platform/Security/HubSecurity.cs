using System.Net;
using CalCities.Collab.Settings;
using Microsoft.AspNetCore.HostFiltering;

namespace CalCities.Collab.Security;

/// <summary>What all of HTTP passes before anything answers: known proxies, known host names, headers, Origin.</summary>
public static class HubSecurity
{
    /// <summary>Adds address, host and proxy rules.</summary>
    /// <exception cref="StartRefusedException">A demonstration was asked to listen beyond this computer.</exception>
    public static void AddSecurity(this WebApplicationBuilder builder)
    {
        var settings = builder.Configuration;
        var asked = Addresses.Asked(settings);
        if (asked.Count == 0)
            builder.WebHost.UseUrls(Addresses.Default);
        Addresses.Check(new Demonstration(Demonstration.Asked(settings)), asked);

        builder.WebHost.ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            // Twice the usual: a few pages pasted into a search's address get an answer that says what was left out.
            kestrel.Limits.MaxRequestLineSize = 16 * 1024;
        });
        // Without a list only this computer's names are known: a page elsewhere can't point its own name at the hub.
        builder.Services.PostConfigure<HostFilteringOptions>(hosts => hosts.AllowedHosts = Addresses.Names(settings));
        builder.Services.AddHsts(hsts =>
        {
            hsts.MaxAge = TimeSpan.FromDays(365);
            hsts.IncludeSubDomains = true;
        });
        builder.Services.AddAntiforgery(antiforgery =>
        {
            antiforgery.Cookie.Name = "collab-form";
            antiforgery.Cookie.HttpOnly = true;
            // Not Strict: a link from webmail would arrive without it and get a new one, which voids the forms of all open tabs.
            antiforgery.Cookie.SameSite = SameSiteMode.Lax;
            antiforgery.Cookie.SecurePolicy = CookieSecurePolicy.SameAsRequest;
            antiforgery.SuppressXFrameOptionsHeader = true;
        });
        builder.AddProxies();
    }

    /// <summary>The first middleware of the host.</summary>
    public static void UseSecurity(this WebApplication app)
    {
        app.UseForwardedHeaders();
        app.UsePublicAddress();
        app.UseHsts();
        var demonstration = app.Services.GetRequiredService<Demonstration>().IsOn;
        app.Use((http, next) =>
        {
            SetHeaders(http);
            if (OriginCheck.Passes(http.Request, demonstration))
                return next(http);
            http.Response.StatusCode = (int)HttpStatusCode.Forbidden;
            return http.Response.WriteAsync(WhyRefused(http.Request));
        });
    }

    private static string WhyRefused(HttpRequest request) => !request.IsHttps && request.Headers.Origin == $"https://{request.Host}"
        ? "The hub was not told that it is behind HTTPS, so it rejected this. Tell whoever runs it: " +
          "Hub:Address must be the address that you opened."
        : "This request came from another site, so the hub rejected it.";

    // When the response starts, so that neither a page (Blazor would set a weaker policy) nor an error's clean slate takes them away.
    private static void SetHeaders(HttpContext http) => http.Response.OnStarting(static state =>
    {
        var http = (HttpContext)state;
        var headers = http.Response.Headers;
        headers.XContentTypeOptions = "nosniff";
        headers["Cross-Origin-Resource-Policy"] = "same-origin";
        if (!IsPartOfAPage(http))
        {
            headers.ContentSecurityPolicy = Csp.PolicyOf(http);
            headers["Referrer-Policy"] = "same-origin";
            headers["Cross-Origin-Opener-Policy"] = "same-origin";
            headers["Permissions-Policy"] = "camera=(), microphone=(), geolocation=(), payment=(), usb=(), browsing-topics=()";
        }

        // Static files say themselves how long they hold; everything else is one member's.
        var page = http.Response.ContentType?.StartsWith("text/html", StringComparison.OrdinalIgnoreCase) == true;
        if (page || headers.CacheControl.Count == 0)
            headers.CacheControl = "no-store";
        // A browser has no need to ask whether an immutable file has changed.
        if (headers.CacheControl.ToString().EndsWith("immutable", StringComparison.Ordinal))
            headers.ETag = headers.LastModified = headers.AcceptRanges = default;
        return Task.CompletedTask;
    }, http);

    /// <summary>Scripts, styles and fonts run under their page's policies. Repeating those would add 15 KB to a first visit.</summary>
    private static bool IsPartOfAPage(HttpContext http) =>
        http.Response.ContentType is "text/javascript" or "text/css" or "font/woff2" && !http.Request.Headers.ContainsKey("Service-Worker");
}
