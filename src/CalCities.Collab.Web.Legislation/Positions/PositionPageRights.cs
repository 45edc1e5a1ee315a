using CalCities.Collab.Security;

namespace CalCities.Collab.Positions;

/// <summary>Who may open the desk of positions, and import them.</summary>
internal sealed class PositionPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", ActorKinds.Staff | ActorKinds.Admin, AdminRefusals.OnlyAdmins, "page /admin/positions"),
        new("any", PositionImportRights.Import.May, PositionImportRefusals.OnlyStaffImport, "page /admin/positions/import"),
    ];
}
