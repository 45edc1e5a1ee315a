using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.Security;

namespace CalCities.Collab.Shell;

/// <summary>Anyone may see the error pages.</summary>
internal sealed class ShellPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.Anyone | ActorKinds.ApiToken, WebRefusals.NotFound, "page /not-found", "page /error"),
        new("any", Relations.Anyone, WebRefusals.NotFound, "page /access"),
    ];
}
