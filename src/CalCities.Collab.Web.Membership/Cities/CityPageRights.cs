using CalCities.Collab.Security;

namespace CalCities.Collab.Cities;

/// <summary>Who may open the pages of cities.</summary>
internal sealed class CityPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /cities/{Slug}"),
        new("any", ActorKinds.Staff | ActorKinds.Admin, CityRefusals.OnlyStaff, "page /admin/councils"),
    ];
}
