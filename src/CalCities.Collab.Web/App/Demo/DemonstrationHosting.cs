using CalCities.Collab.Mail;
using CalCities.Collab.Security;

namespace CalCities.Collab.Demo;

internal static class DemonstrationHosting
{
    /// <summary>Fills the hub before it answers, where settings ask for a demonstration. After AddCluster.</summary>
    /// <exception cref="StartRefusedException">Actors are asked for in a real hub.</exception>
    public static void AddDemonstration(this IHostApplicationBuilder builder)
    {
        var (services, hasActors) = (builder.Services, Demonstration.Switch(builder.Configuration, "Demo:Actors"));
        if (!Demonstration.Asked(builder.Configuration))
        {
            if (hasActors is true)
                throw new StartRefusedException("Demo:Actors works only in a demonstration. Remove it, or set it to false.");
            return;
        }

        var real = services.Last(service => service.ServiceType == typeof(TimeProvider) && !service.IsKeyedService)
            .ImplementationInstance as TimeProvider ?? TimeProvider.System;
        new DemoClock(real).AddTo(services);
        var files = new DemoFiles(DemoFiles.BesideTheProgram, Demonstration.Switch(builder.Configuration, "Demo:Small") is true);
        files.ReadAhead(real.GetUtcNow());
        services.AddSingleton(files);
        services.AddSingleton<DemoPlayer>().AddSingleton<DemoUpcoming>().AddHostedService<DemoFill>();
        if (builder.Configuration.GetSection("Mail").Get<MailSettings>() is not { IsSet: true })
            services.AddSingleton<DemoMailbox>().PostConfigure<MailSettings>(mail => mail.Inbox.Address = DemoMailbox.HubAddress);
        if (hasActors is not false)
            services.AddSingleton<DemoAudience>().AddSingleton<DemoStage>().AddHostedService<DemoActors>();
    }
}
