using CalCities.Collab.Security;

namespace CalCities.Collab.SavedSearches;

/// <summary>The page shows each person their own searches.</summary>
internal sealed class SavedSearchPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } = [new("any", Relations.Everyone, WebRefusals.NotFound, "page /search/saved")];
}
