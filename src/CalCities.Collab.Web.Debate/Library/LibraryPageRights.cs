using CalCities.Collab.Security;

namespace CalCities.Collab.Library;

/// <summary>Who may read the library and add to it.</summary>
internal sealed class LibraryPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.Anyone, WebRefusals.NotFound,
            "page /library", "page /library/{Id}", "page /library/{Id}/{EditionNumber}",
            "page /library/{Id}/{EditionNumber}/{Paragraph}"),
        new("any", PublicPages.Editors, PublicPages.OnlyStaff, "page /admin/library", "page /admin/library/changes"),
    ];
}
