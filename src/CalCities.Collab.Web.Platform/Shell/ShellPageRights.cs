using CalCities.Collab.Security;

namespace CalCities.Collab.Shell;

/// <summary>Anyone may see the error pages, and members the list of places.</summary>
internal sealed class ShellPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.Anyone | ActorKinds.ApiToken, WebRefusals.NotFound, "page /not-found", "page /error"),
        new("any", Relations.Anyone, WebRefusals.NotFound, "page /access"),
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /more"),
    ];
}
