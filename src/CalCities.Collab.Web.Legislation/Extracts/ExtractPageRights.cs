using CalCities.Collab.Security;

namespace CalCities.Collab.Extracts;

/// <summary>Who may see imports of the Legislature's data, and upload an extract.</summary>
internal sealed class ExtractPageRights : IRights
{
    public static readonly Right Upload = new("any", ActorKinds.Admin, AdminRefusals.OnlyAdmins, "POST /admin/imports/upload");

    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", ActorKinds.Staff | ActorKinds.Admin, AdminRefusals.OnlyAdmins, "page /admin/imports"),
        Upload,
    ];
}
