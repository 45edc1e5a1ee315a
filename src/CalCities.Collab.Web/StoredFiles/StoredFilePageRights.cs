using CalCities.Collab.Security;

namespace CalCities.Collab.StoredFiles;

/// <summary>These pages are found only by those who may ask to erase the files that they show.</summary>
internal sealed class StoredFilePageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("files that they may ask to erase", Relations.SignedIn, WebRefusals.SignInFirst, "page /files", "page /files/{Hash}"),
    ];
}
