using CalCities.Collab.Security;

namespace CalCities.Collab.SignIn;

/// <summary>Who may open the pages and forms for signing in and out.</summary>
internal sealed class SignInPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.Anyone, WebRefusals.NotFound,
            "page /signin", "page /signin/sent", "page /signin/code", "page /signin/link/{Token}", "page /invitation/{Token}",
            "page /first/{Secret}", "POST /signin/mail", "POST /signin/code", "POST /signin/link", "POST /invitation",
            "POST /signin/passkey", "POST /signin/passkey/options", "GET /signin/sign-on", "POST /signout"),
        new("any", Relations.Everyone, WebRefusals.SignInFirst, "page /me/sign-on", "GET /me/sign-on/start"),
    ];
}
