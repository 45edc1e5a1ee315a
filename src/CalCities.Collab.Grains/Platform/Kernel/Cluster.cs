using CalCities.Collab.Extracts;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Kernel.Log;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Orleans.Configuration;

namespace CalCities.Collab.Kernel;

public static class Cluster
{
    /// <summary>
    /// Makes this process a host: a silo on loopback without a gateway, alone on SQLite, one of several on PostgreSQL (Cluster:SiloPort, Cluster:Address),
    /// with the append channel, the door, the feed runner, and every index and policy that the assemblies hold.
    /// Needs AddEventLog before it.
    /// </summary>
    /// <exception cref="HubDatabaseException">Cluster:Address or Cluster:SiloPort can't be used, or a live host has them.</exception>
    public static IHostApplicationBuilder AddCluster(this IHostApplicationBuilder builder)
    {
        var services = builder.Services;
        services.TryAddSingleton(TimeProvider.System);
        services.AddOptions<Limits>().BindConfiguration("Limits")
            .Validate(limits => limits is { WritingPerMinute: > 0, OrdinaryPerMinute: > 0 }, "Limits: each is a number a minute above 0.")
            .ValidateOnStart();
        services.AddSingleton(Kinds.OfTheHub);
        services.AddSingleton<GrainLog>().AddSingleton<Snapshots>().AddSingleton<StepSender>().AddSingleton<ParkedSteps>();
        services.AddSingleton<AppendChannel>();
        services.AddHostedService(provider => provider.GetRequiredService<AppendChannel>());
        services.AddSingleton<IAudit, Audit>();
        services.AddFileStore();
        services.AddSingleton<TokenBuckets>();
        // One for the hub, found like indexes and policies.
        services.AddSingleton<IAttendance>(provider => (IAttendance)provider.GetRequiredService(typeof(Cluster).Assembly.GetTypes().Single(type => type is { IsAbstract: false } && typeof(IAttendance).IsAssignableFrom(type))));
        services.AddSingleton(typeof(IConversationGuard), typeof(Cluster).Assembly.GetTypes().Single(type => type is { IsAbstract: false } && typeof(IConversationGuard).IsAssignableFrom(type)));
        foreach (var check in typeof(Cluster).Assembly.GetTypes().Where(type => type.IsClass && type.IsAssignableTo(typeof(ICommandCheck))))
            services.AddSingleton(typeof(ICommandCheck), check);
        services.AddSingleton<Door>();
        services.AddSingleton<IGuestDoor>(provider => provider.GetRequiredService<Door>());
        services.AddSingleton<IDoor>(provider => provider.GetRequiredService<Door>());
        foreach (var queries in typeof(Cluster).Assembly.GetTypes().Where(type => type is { IsPublic: true, IsSealed: true } && type.Name.EndsWith("Queries", StringComparison.Ordinal)))
            services.AddSingleton(queries);
        foreach (var index in IIndex.OfTheHub)
            services.AddSingleton(typeof(IIndex), index);
        foreach (var part in typeof(Cluster).Assembly.GetTypes().Where(type => type is { IsAbstract: false } && typeof(IExtractPart).IsAssignableFrom(type)))
            services.AddSingleton(typeof(IExtractPart), part);
        foreach (var policy in PolicyLine.All(typeof(Kinds).Assembly))
            services.AddSingleton(policy);
        foreach (var deadline in DeadlineLine.All(typeof(Kinds).Assembly))
            services.AddSingleton(deadline);

        var database = HubDatabaseSetting.From(builder.Configuration);
        services.AddSingleton<Outage>();
        services.AddKeyedSingleton<TimeProvider, SteadyClock>(TimeProviderNames.ActivationManagement);
        var seat = database.IsPostgres ? SiloSeat.Take(builder.Configuration, database) : null;
        if (seat is not null)
            AddWatch(services, seat);
        builder.UseOrleans(silo =>
        {
            silo.Configure<ClusterOptions>(options => (options.ClusterId, options.ServiceId) = ("collab", "collab"));
            // Room for a session's bills and all members; the default, a million, takes 18 MB that every full collection walks through.
            silo.Configure<GrainDirectoryOptions>(options => options.CacheSize = 50_000);
            silo.Configure<ClusterMembershipOptions>(options =>
            {
                // Quick, so that a roll call goes on: a killed host is voted out in about 2 seconds, a frozen one in 12 to 13.
                options.ProbeTimeout = TimeSpan.FromSeconds(1);
                options.NumMissedProbesLimit = 3;
                options.NumVotesForDeathDeclaration = 1;
            });
            if (seat is not null)
            {
                silo.AddPostgresClustering(database);
                // Hosts ask each other for no password: beyond one machine, on a network that nothing else is on.
                silo.ConfigureEndpoints(seat.Address.Address, seat.Address.Port, gatewayPort: 0);
            }
            else
            {
                silo.UseLocalhostClustering(siloPort: Ports.Reserve(), gatewayPort: 0, serviceId: "collab", clusterId: "collab");
            }

            silo.AddStateStorage(database);
        });
        services.AddHostedService<FeedHints>();
        services.AddHealthChecks().AddCheck<HubReadiness>("hub");
        return builder;
    }

    private static void AddWatch(IServiceCollection services, SiloSeat seat)
    {
        // By a factory, so that the host gives the seat up when it ends.
        services.AddSingleton(_ => seat);
        services.AddSingleton<LoggerFactory>();
        services.AddSingleton<OutageLogs>();
        services.Replace(ServiceDescriptor.Singleton<ILoggerFactory>(provider => provider.GetRequiredService<OutageLogs>()));
        services.AddHostedService<DatabaseWatch>();
    }
}
