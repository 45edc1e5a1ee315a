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
    /// <summary>What the slices add to a host, found by reflection.</summary>
    private static readonly ServiceDescriptor[] PartsOfSlices = FindParts();

    /// <summary>
    /// Makes this process a host: a silo on loopback without a gateway, alone on SQLite, one of several on PostgreSQL (Cluster:SiloPort, Cluster:Address),
    /// with the append channel, the dispatcher, the feed runner, and every index and policy that the assemblies hold.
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
        services.AddSingleton(Kinds.OfTheHub).AddDomainSerialization();
        services.AddSingleton<GrainLog>().AddSingleton<StepSender>().AddSingleton<ParkedSteps>();
        services.AddSingleton<AppendChannel>();
        services.AddHostedService(provider => provider.GetRequiredService<AppendChannel>());
        services.AddSingleton<IAudit, Audit>();
        services.AddFileStore();
        services.AddSingleton<TokenBuckets>().AddSingleton<StreamGrains>();
        services.AddSingleton<CommandRouter>().AddSingleton<CommandDispatcher>();
        services.AddSingleton<IGuestDispatcher>(provider => provider.GetRequiredService<CommandDispatcher>());
        services.AddSingleton<ICommandDispatcher>(provider => provider.GetRequiredService<CommandDispatcher>());
        services.Add(PartsOfSlices);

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
                // Quick, so that a roll call goes on: a silent host is voted out in 12 to 13 seconds. KilledHosts drops a killed one.
                options.ProbeTimeout = TimeSpan.FromSeconds(1);
                options.NumMissedProbesLimit = 3;
                options.NumVotesForDeathDeclaration = 1;
            });
            if (seat is not null)
            {
                silo.AddPostgresClustering(database);
                silo.ConfigureEndpoints(seat.Address.Address, seat.Address.Port, gatewayPort: 0);
            }
            else
            {
                silo.UseLocalhostClustering(siloPort: Ports.Reserve(), gatewayPort: 0, serviceId: "collab", clusterId: "collab");
            }

            silo.UseMutualTls(seat?.Certificate ?? ClusterTls.OwnCertificate());
            silo.AddStateStorage(database);
        });
        services.AddHostedService<FeedHints>();
        services.AddHealthChecks().AddCheck<HubReadiness>("hub");
        return builder;
    }

    private static ServiceDescriptor[] FindParts()
    {
        var classes = Array.FindAll(typeof(Cluster).Assembly.GetTypes(), type => type is { IsClass: true, IsAbstract: false });
        var attendance = classes.Single(typeof(IAttendance).IsAssignableFrom);
        return
        [
            ServiceDescriptor.Singleton(provider => (IAttendance)provider.GetRequiredService(attendance)),
            .. from part in new[] { typeof(IConversationGuard), typeof(ICommandCheck), typeof(IExtractPart), typeof(IMemberNames) }
               from type in classes.Where(part.IsAssignableFrom)
               select ServiceDescriptor.Singleton(part, type),
            .. from type in classes
               where type is { IsPublic: true, IsSealed: true } && type.Name.EndsWith("Queries", StringComparison.Ordinal)
               select ServiceDescriptor.Singleton(type, type),
            .. IIndex.OfTheHub.Select(index => ServiceDescriptor.Singleton(typeof(IIndex), index)),
            .. PolicyLine.All(typeof(Kinds).Assembly).Select(ServiceDescriptor.Singleton),
            .. DeadlineLine.All(typeof(Kinds).Assembly).Select(ServiceDescriptor.Singleton),
        ];
    }

    private static void AddWatch(IServiceCollection services, SiloSeat seat)
    {
        // By a factory, so that the host gives the seat up when it ends.
        services.AddSingleton(_ => seat);
        services.AddSingleton<LoggerFactory>();
        services.AddSingleton<OutageLogs>();
        services.Replace(ServiceDescriptor.Singleton<ILoggerFactory>(provider => provider.GetRequiredService<OutageLogs>()));
        services.AddHostedService<DatabaseWatch>().AddHostedService<KilledHosts>();
    }
}
