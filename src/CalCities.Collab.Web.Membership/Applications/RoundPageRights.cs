using CalCities.Collab.Security;

namespace CalCities.Collab.Applications;

/// <summary>Who may open the pages of applications and appointments.</summary>
internal sealed class RoundPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.Anyone, WebRefusals.NotFound, "page /apply"),
        new("any", Relations.Everyone, KernelRefusals.NoStanding,
            "page /apply/{Id}", "page /appointments", "page /appointments/{Id}/{Desk}"),
        new("any", PublicPages.Editors, PublicPages.OnlyStaff, "page /admin/rounds"),
    ];
}
