using System.Collections.Immutable;
using CalCities.Collab.Admin;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Positions;

/// <summary>Who may open the desk of positions.</summary>
internal sealed class PositionPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", ActorKinds.Staff | ActorKinds.Admin, AdminRefusals.OnlyAdmins, "page /admin/positions"),
    ];
}
