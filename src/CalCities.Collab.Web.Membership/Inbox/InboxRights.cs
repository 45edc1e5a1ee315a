using CalCities.Collab.Security;

namespace CalCities.Collab.Inbox;

/// <summary>Who may ask for the inbox and for what is mailed of it. What stands in it, the rights to what it is about decide.</summary>
internal sealed class InboxRights : IRights
{
    private const ActorKinds SignedIn = Relations.Everyone | ActorKinds.Suspended;

    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", SignedIn, WebRefusals.SignInFirst, "page /inbox", "page /me/notices", "GET /go", "GET /inbox/open/{token}"),
        // Who has the mail has the link's secret, and it turns one kind of mail off.
        new("any", SignedIn | ActorKinds.Anonymous, WebRefusals.NotFound, "page /inbox/stopping/{Token}", "GET /inbox/stop/{token}", "POST /inbox/stop/{token}"),
    ];
}
