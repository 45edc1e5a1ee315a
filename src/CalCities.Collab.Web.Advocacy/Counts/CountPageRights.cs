using CalCities.Collab.Security;

namespace CalCities.Collab.Counts;

/// <summary>The page itself tells others that counts are for staff; the visibility rule gives them nothing.</summary>
internal sealed class CountPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /bills/{Id}/count"),
        new("any", ActorKinds.Staff, CountRefusals.OnlyStaff, "GET /bills/{id}/count.csv"),
    ];
}
