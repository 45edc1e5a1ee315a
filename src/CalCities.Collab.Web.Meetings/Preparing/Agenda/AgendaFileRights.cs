using CalCities.Collab.Security;

namespace CalCities.Collab.Meetings.Preparing.Agenda;

/// <summary>Who may ask for an agenda as a file, or for public minutes. A draft's endpoint checks that they manage the meeting.</summary>
internal sealed class AgendaFileRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("posted", Relations.Anyone, WebRefusals.NotFound, "GET /agendas/{id}/agenda.docx", "GET /agendas/{id}/agenda.pdf"),
        new("published", Relations.Anyone, WebRefusals.NotFound,
            "page /agendas/{Id}/minutes", "GET /agendas/{id}/minutes.docx", "GET /agendas/{id}/minutes.pdf"),
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "GET /meetings/{id}/agenda.docx", "GET /meetings/{id}/agenda.pdf"),
    ];
}
