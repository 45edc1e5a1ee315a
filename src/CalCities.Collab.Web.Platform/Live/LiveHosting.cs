using CalCities.Collab.Live.Circuits;
using CalCities.Collab.Live.SharedViews;
using CalCities.Collab.Live.Watching;
using Microsoft.AspNetCore.Components.Server.Circuits;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace CalCities.Collab.Live;

/// <summary>What a host needs to read streams and show them live.</summary>
public static class LiveHosting
{
    /// <summary>Adds the topics that this process follows.</summary>
    public static void AddLive(this IHostApplicationBuilder builder)
    {
        var services = builder.Services;
        services.TryAddSingleton(TimeProvider.System);
        services.AddSingleton<ILiveSource, ClusterSource>();
        services.AddSingleton(provider => new LiveTopics(
            provider.GetRequiredService<ILiveSource>(), provider.GetRequiredService<TimeProvider>(), provider.GetRequiredService<ILogger<LiveTopics>>()));
        services.AddSingleton<OpenStreams>().AddSingleton<Broadcasts>();
        services.AddScoped<CircuitLine>();
        services.AddScoped<CircuitHandler>(provider => provider.GetRequiredService<CircuitLine>());
        services.AddScoped<CircuitHandler, CircuitOrder>();
        services.AddHostedService<FollowWithHosts>();
    }
}
