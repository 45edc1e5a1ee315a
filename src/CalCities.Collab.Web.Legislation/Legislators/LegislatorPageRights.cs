using CalCities.Collab.Security;

namespace CalCities.Collab.Legislators;

/// <summary>Who may open the pages of legislators and districts.</summary>
internal sealed class LegislatorPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn, WebRefusals.SignInFirst,
            "page /legislators", "page /legislators/{Id}", "GET /legislators/{id}/sheet.pdf", "page /cities/{Slug}/districts"),
        new("any", ActorKinds.Staff | ActorKinds.Admin, LegislatorRefusals.OnlyStaff, "page /legislators/{Id}/edit",
            "page /admin/legislators", "page /admin/legislators/committees", "page /admin/legislators/names", "page /admin/districts"),
    ];
}
