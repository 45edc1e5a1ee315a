using CalCities.Collab.Security;
using CalCities.Collab.Sessions;
using Microsoft.AspNetCore.Http.Connections;

namespace CalCities.Collab.Api;

/// <summary>The hub at /hubs/live, where programs follow streams and send commands.</summary>
public static class LiveHubHosting
{
    public static void AddLiveHub(this IHostApplicationBuilder builder)
    {
        builder.Services.AddSingleton(HubStreams.OfTheHub);
        builder.Services.AddPresence();
        builder.Services.AddSingleton<RightsHubFilter>();
        builder.Services.AddSignalR().AddHubOptions<LiveHub>(LiveHub.Configure);
    }

    public static HubEndpointConventionBuilder MapLiveHub(this WebApplication app) =>
        app.MapHub<LiveHub>("/hubs/live", options =>
        {
            options.Transports = HttpTransportType.WebSockets | HttpTransportType.ServerSentEvents | HttpTransportType.LongPolling;
            options.CloseOnAuthenticationExpiration = true;
            options.ApplicationMaxBufferSize = LiveHub.MaxMessageBytes;
            options.TransportMaxBufferSize = LiveHub.MaxMessageBytes;
        });
}
