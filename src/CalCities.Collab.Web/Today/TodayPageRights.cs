using CalCities.Collab.Cities;
using CalCities.Collab.Security;

namespace CalCities.Collab.Today;

/// <summary>Who may open the home page and set up a new hub.</summary>
internal sealed class TodayPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /"),
        new("any", ActorKinds.Staff | ActorKinds.Admin, CityRefusals.OnlyStaff, "page /admin/setup"),
    ];
}
