using CalCities.Collab.Security;

namespace CalCities.Collab.Weekly;

/// <summary>Members read their own week, and staff prepare it.</summary>
internal sealed class WeeklyPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /week"),
        new("any", ActorKinds.Staff, WeeklyRefusals.OnlyStaff, "page /admin/week"),
    ];
}
