using CalCities.Collab.Security;

namespace CalCities.Collab.Alerts;

/// <summary>Who may open the pages of action alerts.</summary>
internal sealed class AlertPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /alerts/{Bill}", "page /alerts/{Bill}/coverage",
            "page /hearings/{Id}/call/{Bill}"),
        new("any", ActorKinds.Staff, AlertRefusals.OnlyStaff, "page /alerts/{Bill}/answers"),
    ];
}
