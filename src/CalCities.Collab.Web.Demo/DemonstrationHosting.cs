using CalCities.Collab.Demo.Actors;
using CalCities.Collab.Demo.FirstPage;
using CalCities.Collab.Mail;
using CalCities.Collab.Security;
using CalCities.Collab.Settings;
using CalCities.Collab.SignIn;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;

namespace CalCities.Collab.Demo;

public static class DemonstrationHosting
{
    /// <summary>Fills the hub before it answers, where settings ask for a demonstration. After AddCluster.</summary>
    /// <exception cref="StartRefusedException">A real hub has a setting of the demonstration.</exception>
    public static void AddDemonstration(this IHostApplicationBuilder builder)
    {
        var (services, settings) = (builder.Services, builder.Configuration);
        var (hasActors, hasDate) = (Demonstration.Switch(settings, "Demo:Actors"), !string.IsNullOrEmpty(settings["Demo:Date"]));
        if (!Demonstration.Asked(settings))
        {
            if (hasActors is true)
                throw new StartRefusedException("Demo:Actors works only in a demonstration. Remove it, or set it to false.");
            if (hasDate)
                throw new StartRefusedException("Demo:Date works only in a demonstration. Remove it.");
            return;
        }

        var files = new DemoFiles(DemoFiles.BesideTheProgram, Demonstration.IsSmall(settings));
        files.ReadAhead(AddClock(services, wantsOwnDay: !hasDate && !files.IsSmall).GetUtcNow());
        services.AddOptions<CookieAuthenticationOptions>(CookieAuthenticationDefaults.AuthenticationScheme)
            .PostConfigure<DemoClock>(UseMachineClock);
        // Browsers expire the cookies of a trip to the provider by the machine's clock.
        services.AddOptions<OpenIdConnectOptions>(SignOn.Scheme)
            .PostConfigure<DemoClock>((signOn, clock) => signOn.TimeProvider = clock.Machine);
        services.AddSingleton(files).AddSingleton<DemoTiles>().AddSingleton<TourProgress>();
        services.AddSingleton<DemoPlayer>().AddSingleton<DemoUpcoming>().AddSingleton<DemoArrival>().AddHostedService<DemoFill>();
        if (settings.GetSection("Mail").Get<MailSettings>() is not { IsSet: true })
            services.AddSingleton<DemoMailbox>().PostConfigure<MailSettings>(mail => mail.Inbox.Address = DemoMailbox.HubAddress);
        if (hasActors is false)
            return;
        services.AddSingleton<DemoAudience>().AddSingleton<DemoStage>().AddSingleton<DemoActors>();
        services.AddHostedService(all => all.GetRequiredService<DemoActors>());
    }

    /// <summary>For a command of the program. By the real clock, it would pass all of the demonstration's deadlines at once.</summary>
    public static void AddDemonstrationClock(this IHostApplicationBuilder builder)
    {
        if (Demonstration.Asked(builder.Configuration))
            AddClock(builder.Services, wantsOwnDay: false);
    }

    private static DemoClock AddClock(IServiceCollection services, bool wantsOwnDay)
    {
        var real = services.Last(service => service.ServiceType == typeof(TimeProvider) && !service.IsKeyedService)
            .ImplementationInstance as TimeProvider ?? TimeProvider.System;
        var clock = new DemoClock(real);
        clock.AddTo(services);
        services.AddHostedService(all => ActivatorUtilities.CreateInstance<DemoDay>(all, wantsOwnDay));
        return clock;
    }

    /// <summary>Browsers and SignalR end a sign-in by the machine's clock. The hub still ends a short session by its own.</summary>
    private static void UseMachineClock(CookieAuthenticationOptions cookie, DemoClock clock)
    {
        if (!clock.HasOwnDay)
            return;
        cookie.TimeProvider = clock.Machine;
        cookie.Events.OnSigningIn = signIn =>
        {
            signIn.Properties.ExpiresUtc = clock.Machine.GetUtcNow() + cookie.ExpireTimeSpan;
            return Task.CompletedTask;
        };
    }
}
