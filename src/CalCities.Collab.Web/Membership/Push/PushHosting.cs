using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.Security;

namespace CalCities.Collab.Push;

internal sealed class PushRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } = [new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /me/devices")];
}

internal static class PushHosting
{
    /// <summary>After AddInbox.</summary>
    public static void AddPush(this WebApplicationBuilder builder) => builder.Services
        .AddSingleton(new PushServices()).AddSingleton<PushSender>()
        .AddHostedService(services => services.GetRequiredService<PushSender>());
}
