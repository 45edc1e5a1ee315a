using CalCities.Collab.Security;

namespace CalCities.Collab.Threads;

/// <summary>Who may open the pages of threads.</summary>
internal sealed class ThreadPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /threads", "page /threads/new", "page /threads/{Id}",
            "page /bills/{Id}/text/{Print}/discuss", "GET /threads/{thread}/posts/{post}/files/{hash}", "GET /me/unread",
            "page /threads/{Id}/email/{Post}", "page /threads/{Id}/edit", "page /threads/{Id}/posts/{Post}/withhold",
            "page /threads/{Id}/print", "GET /bill-number/{number}"),
        // The link's secret went only to the member's own address.
        new("any", Relations.SignedIn | ActorKinds.Anonymous, WebRefusals.NotFound,
            "page /email/confirm/{Token}", "page /email/answer/{Token}"),
    ];
}
