using CalCities.Collab.Backups;
using CalCities.Collab.Sessions;
using CalCities.Collab.Settings;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace CalCities.Collab.Admin;

/// <summary>What whoever runs the hub is told of it.</summary>
public static class AdminHosting
{
    /// <summary>After AddCluster, and before anything that records an event at the start.</summary>
    public static void AddLostDatabaseCheck(this WebApplicationBuilder builder) => builder.Services.AddHostedService<LostDatabaseCheck>();

    /// <summary>
    /// Notes denials: by the dispatcher that pages, hub and programs send through, and at addresses. Backs up by schedule, and tells of a
    /// full disk. After AddCluster and AddSignIn.
    /// </summary>
    public static void AddAdmin(this WebApplicationBuilder builder)
    {
        var services = builder.Services;
        builder.AddBackups(Demonstration.Asked(builder.Configuration));
        foreach (var occasion in LostChanges.Occasions)
            services.AddSingleton(occasion);
        FullDiskLogging.AddTo(builder.Services);
        services.AddExceptionHandler<FullDiskAnswer>();
        services.AddSingleton<DenialNotes>();
        var dispatcher = services.Last(service => service.ServiceType == typeof(ICommandDispatcher));
        services.Replace(ServiceDescriptor.Singleton<ICommandDispatcher>(provider => new NotingDispatcher((ICommandDispatcher)dispatcher.ImplementationFactory!(provider), provider.GetRequiredService<DenialNotes>())));
        services.PostConfigureAll<CookieAuthenticationOptions>(cookie =>
        {
            var before = cookie.Events.OnRedirectToAccessDenied;
            cookie.Events.OnRedirectToAccessDenied = async denied =>
            {
                var http = denied.HttpContext;
                await http.RequestServices.GetRequiredService<DenialNotes>().Note(http.User.Caller().Member, $"{http.Request.Method} {http.Request.Path}.");
                await before(denied);
            };
        });
    }
}
