using CalCities.Collab.Hosting;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings.Preparing.Packets;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Meetings.Record.Minutes;
using CalCities.Collab.Papers;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Meetings.Preparing.Agenda;

/// <summary>As PDF and Word: the posted agenda and published minutes for anyone, and the draft agenda for those who write it.</summary>
public static class AgendaFiles
{
    private const string Word = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

    public static void MapAgendas(this WebApplication app)
    {
        foreach (var ending in (string[])["docx", "pdf"])
        {
            app.MapGet($"/agendas/{{id}}/agenda.{ending}", async (HttpContext http, LiveTopics topics, IGrainFactory grains, string id) =>
                await PublicAgenda.Read(grains, new(id), (await http.Viewer())?.Profile) is { } posted
                    ? File(http, AgendaPaper.Posted(posted, await ResultNotes.Read(topics, posted.Published, http.RequestAborted)),
                        $"agenda-{id}", ending)
                    : NotFound("Agenda not found. The link may be wrong, or the agenda is not posted yet."));
            app.MapGet($"/agendas/{{id}}/minutes.{ending}", async (HttpContext http, PublicMinutes minutes, string id) =>
                await minutes.Read(new(id), http.RequestAborted) is { } paper
                    ? File(http, paper, $"minutes-{id}", ending)
                    : NotFound(PublicMinutes.NotFound));
            app.MapGet($"/meetings/{{id}}/agenda.{ending}",
                (HttpContext http, LiveTopics topics, IGrainFactory grains, string id) => Draft(http, topics, grains, id, ending));
        }
    }

    private static async Task<IResult> Draft(HttpContext http, LiveTopics topics, IGrainFactory grains, string id, string ending)
    {
        if (await MeetingFiles.Look(topics, http, id) is not { Plan: { } plan } view)
            return NotFound(MeetingRefusals.NoSuchMeeting.Sentence);
        if (await http.Viewer() is not { } viewer || !MeetingRights.MayManage(viewer.Profile, plan.Group))
            return new RefusalResult(MeetingRefusals.NotYourMeeting.Sentence, StatusCodes.Status403Forbidden);
        var letterhead = (await grains.FactOf(LetterheadId.League))?.Text.For((await grains.FactOf(plan.Group))?.Privacy);
        var notes = await ResultNotes.Read(topics, plan.Items, http.RequestAborted);
        return File(http, AgendaPaper.Draft(plan, letterhead, notes), $"draft-agenda-{view.Meeting}", ending);
    }

    private static IResult File(HttpContext http, Paper paper, string name, string ending)
    {
        var press = http.RequestServices.GetRequiredService<PaperPress>();
        return ending == "pdf"
            ? Results.File(press.Print(paper), "application/pdf", $"{name}.pdf")
            : Results.File(press.WriteWord(paper), Word, $"{name}.docx");
    }

    private static RefusalResult NotFound(string sentence) => new(sentence, StatusCodes.Status404NotFound);
}
