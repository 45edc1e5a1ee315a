using CalCities.Collab.Security;

namespace CalCities.Collab.Groups;

/// <summary>Who may open the pages of groups.</summary>
internal sealed class GroupPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /groups", "page /groups/{Slug}"),
    ];
}
