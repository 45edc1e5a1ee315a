using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.Papers;
using CalCities.Collab.SignIn;

namespace CalCities.Collab.Meetings;

/// <summary>The agenda as a Word file: the posted one for anyone, and the draft for those who write it.</summary>
public static class AgendaFiles
{
    private const string Word = "application/vnd.openxmlformats-officedocument.wordprocessingml.document";

    public static void MapAgendas(this WebApplication app)
    {
        app.MapGet("/agendas/{id}/agenda.docx", Posted);
        app.MapGet("/meetings/{id}/agenda.docx", Draft);
    }

    private static async Task<IResult> Posted(IGrainFactory grains, string id)
    {
        var meeting = new MeetingId(id);
        if (!meeting.IsAcceptable || meeting.IsPractice || await grains.FactOf(meeting) is not { Revision: > 0 } posted)
            return NotFound("Agenda not found. The link may be wrong, or the agenda is not posted yet.");
        return AsWord(AgendaPaper.Posted(posted), $"agenda-{meeting}");
    }

    private static async Task<IResult> Draft(HttpContext http, LiveTopics topics, string id)
    {
        if (await MeetingFiles.Look(topics, http, id) is not { Plan: { } plan } view)
            return NotFound(MeetingRefusals.NoSuchMeeting.Sentence);
        if (await http.Viewer() is not { } viewer || !MeetingRights.MayKeep(viewer.Standing, plan.Group))
            return Results.Text(MeetingRefusals.NotYourMeeting.Sentence, statusCode: StatusCodes.Status403Forbidden);
        return AsWord(AgendaPaper.Draft(plan), $"draft-agenda-{view.Meeting}");
    }

    private static IResult AsWord(Paper paper, string name) =>
        Results.File(PaperWord.Of(paper, hasPageNumbers: true), Word, $"{name}.docx");

    private static IResult NotFound(string sentence) => Results.Text(sentence, statusCode: StatusCodes.Status404NotFound);
}
