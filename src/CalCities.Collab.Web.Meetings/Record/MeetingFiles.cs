using CalCities.Collab.Hosting;
using CalCities.Collab.Ledger;
using CalCities.Collab.Library;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings.Record.Minutes;
using CalCities.Collab.Papers;
using CalCities.Collab.Sessions;
using CalCities.Collab.Settings;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Meetings as files: the minutes and the log as DOCX and PDF, a card for each result as PDF, every vote as CSV.</summary>
public static class MeetingFiles
{
    private const string Pdf = "application/pdf", Word = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

    public static void MapMeetingFiles(this WebApplication app)
    {
        var demo = app.Services.GetRequiredService<Demonstration>();
        Map("votes", "csv", "text/csv; charset=utf-8", (view, _) => Task.FromResult(VotesFile.Of(view, demo)));
        Map("minutes", "docx", Word, async (view, http) => Press(http).WriteWord(await MinutesOf(view, http)));
        Map("minutes", "pdf", Pdf, async (view, http) => Press(http).Print(await MinutesOf(view, http)));
        Map("log", "docx", Word, async (view, http) => Press(http).WriteWord(await LogOf(view, http)));
        Map("log", "pdf", Pdf, async (view, http) => Press(http).Print(await LogOf(view, http)));
        Map("results", "pdf", Pdf, async (view, http) => Press(http).Print(ResultPaper.Of(view, await LedgerOf(http))));

        void Map(string name, string ending, string type, Func<MeetingView, HttpContext, Task<byte[]>> file) => app.MapGet(
            $"/meetings/{{id}}/{name}.{ending}",
            async (HttpContext http, LiveTopics topics, string id) =>
            {
                if (await Look(topics, http, id) is not { } view)
                    return new RefusalResult(MeetingRefusals.NoSuchMeeting.Sentence, StatusCodes.Status404NotFound);
                return Results.File(await file(view, http), type, $"{name}-{view.Meeting}.{ending}");
            });
    }

    public static async Task<Paper> MinutesOf(MeetingView view, HttpContext http)
    {
        var services = http.RequestServices;
        var paper = view.Plan!.Minutes.AreTheLog
            ? MinutesText.Of(view, await NamesOf(view, http))
            : (await MinutesPaper.Of(view, services.GetRequiredService<LiveTopics>(), await http.Viewer(), http.RequestAborted)).Paper;
        var cited = await services.GetRequiredService<LibraryQueries>().WithCited(paper);
        return cited.WithHead(await LedgerOf(http), view.Meeting.Stream);
    }

    public static async Task<LedgerView> LedgerOf(HttpContext http) =>
        await http.RequestServices.GetRequiredService<LedgerReader>().For(await http.Viewer(), http.RequestAborted);

    private static async Task<Paper> LogOf(MeetingView view, HttpContext http) => MinutesText.LogOf(view, await NamesOf(view, http));

    internal static Task<IReadOnlyDictionary<string, string>> NamesOf(MeetingView view, HttpContext http) =>
        MinutesPaper.NamesOf(view, http.RequestServices.GetRequiredService<LiveTopics>(), http.RequestAborted);

    private static PaperPress Press(HttpContext http) => http.RequestServices.GetRequiredService<PaperPress>();

    /// <summary>A meeting as who asks may see it now; null when there is none that they may see.</summary>
    public static async Task<MeetingView?> Look(LiveTopics topics, HttpContext http, string id)
    {
        if (!new MeetingId(id).IsAcceptable)
            return null;
        var viewer = await http.Viewer();
        var seen = await topics.Read(new MeetingId(id), viewer, http.RequestAborted);
        return seen.View is { Plan: not null } view ? view : null;
    }
}
