using CalCities.Collab.Settings;
using Microsoft.AspNetCore.Diagnostics.HealthChecks;

namespace CalCities.Collab.Admin;

/// <summary>For proxies: /health/live answers while the process does, /health/ready (200 or 503) while it can take people in.</summary>
public static class Health
{
    private const string Live = "/health/live", Ready = "/health/ready";

    /// <summary>First of all filters, since the one for host names is among them.</summary>
    public static void AddHealth(this WebApplicationBuilder builder) =>
        builder.Services.Insert(0, ServiceDescriptor.Singleton<IStartupFilter, UnderAnyName>());

    public static void MapHealth(this WebApplication app)
    {
        app.MapHealthChecks(Live, new HealthCheckOptions { Predicate = _ => false });
        app.MapHealthChecks(Ready);
        app.MapGet(ProxyCheck.Path, ProxyCheck.Of).ExcludeFromDescription();
    }

    /// <summary>Load balancers ask by IP address, or without a name. The answer is one word, and holds no link.</summary>
    private sealed class UnderAnyName : IStartupFilter
    {
        public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app => next(app.Use((http, onward) =>
        {
            if (http.Request.Path.Value is Live or Ready)
                http.Request.Host = new("localhost");
            return onward(http);
        }));
    }
}
