using CalCities.Collab.Security;

namespace CalCities.Collab.Hearings;

/// <summary>Who may open the pages of hearings.</summary>
internal sealed class HearingPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn, WebRefusals.SignInFirst,
            "page /hearings", "page /hearings/{Id}", "page /hearings/letters", "page /hearings/letters/{Committee}",
            "page /hearings/{Id}/report", "page /hearings/{Id}/note/{Bill}", "GET /hearings/week.docx", "GET /hearings/week.pdf"),
        new("any", ActorKinds.Staff, HearingRefusals.OnlyStaff, "page /hearings/{Id}/suspense", "page /hearings/reporters"),
        new("any", Relations.Anyone, WebRefusals.NotFound, "GET /hearings/{id}/watch/events"),
    ];
}
