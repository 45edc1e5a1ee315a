using CalCities.Collab.Security;

namespace CalCities.Collab.Elections;

/// <summary>Who may open the pages of elections. Who may plan one depends on its group, which the page and the decider check.</summary>
internal sealed class ElectionPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn, WebRefusals.SignInFirst,
            "page /elections/{Id}", "page /groups/{Slug}/election", "GET /elections/{id}/ballots.blt",
            "page /elections/{Id}/inspect", "GET /elections/{id}/encrypted-ballots", "GET /elections/{id}/election.bel",
            "GET /elections/{id}/who-voted.txt"),
    ];
}
