using CalCities.Collab.Security;

namespace CalCities.Collab.Meetings;

/// <summary>Who may open the pages and files of meetings.</summary>
internal sealed class MeetingPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.Anyone, WebRefusals.NotFound, "page /agendas/{Id}", "GET /me/tab-status"),
        new("any", Relations.SignedIn, WebRefusals.SignInFirst,
            "page /meetings", "page /meetings/new", "page /meetings/{Id}", "page /meetings/{Id}/screen",
            "page /meetings/{Id}/record", "page /meetings/{Id}/sheets", "GET /meetings/{id}/votes.csv",
            "page /meetings/{Id}/credentials", "page /meetings/{Id}/paper", "page /meetings/{Id}/correct", "page /admin/notices",
            "page /meetings/{Id}/statement", "page /meetings/{Id}/log", "GET /meetings/{id}/log.docx", "GET /meetings/{id}/log.pdf",
            "GET /meetings/{id}/minutes.docx", "GET /meetings/{id}/minutes.pdf", "GET /meetings/{id}/results.pdf",
            "page /meetings/{Id}/ready", "page /admin/agenda"),
    ];
}
