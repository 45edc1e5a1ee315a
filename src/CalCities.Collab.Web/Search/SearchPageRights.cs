using CalCities.Collab.Security;

namespace CalCities.Collab.Search;

/// <summary>Every member may search, and finds only what they may read.</summary>
internal sealed class SearchPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /search", "GET /search/suggestions"),
    ];
}
