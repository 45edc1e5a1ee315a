using CalCities.Collab.Security;

namespace CalCities.Collab.Design;

/// <summary>Who may open the style guide.</summary>
internal sealed class DesignPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /design"),
    ];
}
