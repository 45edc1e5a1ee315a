using CalCities.Collab.Security;

namespace CalCities.Collab.Api;

/// <summary>Who may connect to /hubs/live and call its methods.</summary>
internal sealed class LiveHubRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn | ActorKinds.ApiToken, WebRefusals.SignInFirst,
            "any /hubs/live", "any /hubs/live/negotiate", "hub Follow", "hub FollowTally", "hub Execute", "hub Signal"),
    ];
}
