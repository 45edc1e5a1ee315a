using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.Security;

namespace CalCities.Collab.Meetings;

/// <summary>Who may ask for an agenda as a file. The draft's endpoint also checks that they manage that meeting.</summary>
internal sealed class AgendaFileRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("posted", Relations.Anyone, WebRefusals.NotFound, "GET /agendas/{id}/agenda.docx"),
        new("any", Relations.SignedIn, WebRefusals.SignInFirst, "GET /meetings/{id}/agenda.docx"),
    ];
}
