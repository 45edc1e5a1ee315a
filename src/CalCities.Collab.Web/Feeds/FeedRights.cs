using CalCities.Collab.Security;

namespace CalCities.Collab.Feeds;

/// <summary>Who may ask for feeds. Their addresses hold a member's key; what they tell, that member's rights decide.</summary>
internal sealed class FeedRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("one's own", Relations.SignedIn, WebRefusals.SignInFirst, "page /me/feeds", "GET /meetings/{id}/calendar.ics"),
        new("any", Relations.Anyone, WebRefusals.NotFound,
            "GET /feeds/{key}/calendar.ics", "GET /feeds/{key}/groups/{group}.ics", "GET /feeds/{key}/bills/{bill}.atom", "GET /feeds/{key}/bills/{bill}/events"),
    ];
}
