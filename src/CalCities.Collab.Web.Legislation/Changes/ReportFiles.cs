using CalCities.Collab.Hosting;
using CalCities.Collab.Papers;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Changes;

/// <summary>The report to the council as Word and PDF, for those who may read its list.</summary>
internal static class ReportFiles
{
    private const string Word = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

    public static void MapCouncilReports(this WebApplication app)
    {
        Map(".docx", Word, (paper, press) => press.WriteWord(paper));
        Map(".pdf", "application/pdf", (paper, press) => press.Print(paper));

        void Map(string ending, string type, Func<Paper, PaperPress, byte[]> write) => app.MapGet(
            ReportRequest.Path + ending,
            async (HttpContext http, PaperPress press, TimeProvider clock) =>
            {
                var today = California.Day(clock.GetUtcNow());
                var asked = ReportRequest.Of(http.Request.Query, today);
                var viewer = await http.Viewer();
                var (list, problem) = await CouncilReport.BillsOf(asked, viewer, http);
                if (list is null || viewer is null)
                    return new RefusalResult(problem ?? CouncilReport.NoSuchList, StatusCodes.Status404NotFound);
                if (asked.Wrong is { } wrong)
                    return new RefusalResult(wrong, StatusCodes.Status400BadRequest);
                var bytes = write((await CouncilReport.Of(list, asked, viewer, today, http)).Fitted(press.Fonts), press);
                var name = $"bill-report-{ReportRequest.Iso(asked.From)}-to-{ReportRequest.Iso(asked.To)}";
                return Results.File(bytes, type, $"{name}{(asked.HasNotes ? "-with-notes" : "")}{ending}");
            });
    }
}
