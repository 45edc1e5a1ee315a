using CalCities.Collab.Security;

namespace CalCities.Collab.Changes;

/// <summary>Who may ask for a report. The list's own visibility rule decides whether they get one.</summary>
internal sealed class ReportRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.SignedIn, WebRefusals.SignInFirst,
            "page /bills/desk/report", "GET /bills/desk/report.docx", "GET /bills/desk/report.pdf"),
    ];
}
