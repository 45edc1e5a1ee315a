using CalCities.Collab.Security;

namespace CalCities.Collab.Meetings.Preparing.Packets;

/// <summary>Anyone may ask for a packet or a file. What they get depends on who they are.</summary>
internal sealed class PacketPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("public parts of a posted agenda; all of it when signed in", Relations.Anyone, WebRefusals.NotFound,
            "GET /meetings/{id}/packet.pdf", "GET /meetings/{id}/files/{hash}", "page /agendas/{Id}/packet"),
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "page /meetings/{Id}/packet"),
    ];
}
