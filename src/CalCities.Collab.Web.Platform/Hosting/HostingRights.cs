using CalCities.Collab.Security;

namespace CalCities.Collab.Hosting;

/// <summary>Who may request static files and Blazor's own addresses.</summary>
internal sealed class HostingRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.Anyone | ActorKinds.ApiToken, WebRefusals.NotFound, "GET file", "GET /{**path:file}"),
        new("any", Relations.Anyone, WebRefusals.NotFound, "GET /_framework/opaque-redirect", "any /_blazor/disconnect/"),
        new("any", Relations.SignedIn, WebRefusals.SignInFirst,
            "any /_blazor", "any /_blazor/negotiate", "any /_blazor/initializers/", "any /_blazor/refresh"),
    ];
}
