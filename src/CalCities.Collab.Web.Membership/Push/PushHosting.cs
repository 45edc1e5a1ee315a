using CalCities.Collab.Inbox;
using CalCities.Collab.Security;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Push;

internal sealed class PushRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
        [new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /me/devices", "POST /me/devices/renew")];
}

internal static class PushHosting
{
    /// <summary>After AddInbox.</summary>
    public static void AddPush(this WebApplicationBuilder builder) => builder.Services
        .AddSingleton(new PushServices()).AddSingleton<PushSender>()
        .AddHostedService(services => services.GetRequiredService<PushSender>()).AddHostedService<QuietDevices>();

    public static void MapPush(this WebApplication app) => app.MapPost("/me/devices/renew", Renew);

    /// <summary>push-worker.js sends this when its browser has replaced a subscription. A device that was turned off stays off.</summary>
    private static async Task<IResult> Renew(HttpContext http, Renewal renewal, IGrainFactory grains, PushServices services)
    {
        var caller = http.User.Caller();
        var devices = grains.GetGrain<IPushDevicesGrain>(caller.Member.Value);
        var session = (await grains.GetGrain<IAccessGrain>(caller.Member.Value).Sessions())
            .FirstOrDefault(one => one.Credential == caller.Credential);
        if ((await devices.All()).FirstOrDefault(device => device.Session == session?.Handle) is not { } before)
            return Results.NotFound();
        var after = new PushDevice(before.Session, renewal.Endpoint ?? "", renewal.Key ?? "", renewal.Secret ?? "");
        if (!services.Allow(after.Endpoint) || !PushServices.HasKeys(after))
            return Results.BadRequest();
        await devices.Replace(before, after);
        return Results.NoContent();
    }

    internal sealed record Renewal(string? Endpoint, string? Key, string? Secret);
}
