using CalCities.Collab.Security;

namespace CalCities.Collab.Conferences;

/// <summary>Anyone reads the trails and the packet under /resolutions. Members work under /conferences.</summary>
internal sealed class ConferencePageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.Anyone, WebRefusals.NotFound, "page /resolutions", "page /resolutions/{Id}/{Numbered}",
            "GET /resolutions/{id}/packet.pdf", "GET /resolutions/{id}/packet.docx"),
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /conferences/{Id}/{Numbered}", "page /conferences/{Id}/draft"),
        new("any", ActorKinds.Staff, ConferenceRefusals.OnlyStaff, "page /admin/conference"),
    ];
}
