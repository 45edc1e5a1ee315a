using CalCities.Collab.Briefings.Attendees;
using CalCities.Collab.Live.Watching;
using CalCities.Collab.Sessions;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Http.Extensions;

namespace CalCities.Collab.Briefings.Room;

/// <summary>What a briefing's live page talks to: its events, its presses, and the way to the video.</summary>
internal static class RoomEndpoints
{
    public static void MapRooms(this WebApplication app)
    {
        app.MapGet("/briefings/{id}/events", Listen);
        app.MapPost("/briefings/{id}/acts", Act);
        app.MapGet("/briefings/{id}/video", Video);
    }

    /// <summary>Takes the room's forms from briefing.js, which sends them without leaving the page.</summary>
    private static async Task<IResult> Act(HttpContext http, string id, IFormCollection form, Reception reception)
    {
        var sent = new FormSubmission(form);
        if (sent.Read<RoomInput>().Command is not { } command)
            return Results.BadRequest();
        var who = await reception.WhoIs(http, new(id));
        return await reception.Execute(http, who, new(id), sent.IdOf(command), command) switch
        {
            Outcome.Recorded => Results.NoContent(),
            Outcome.Refused refused => Results.Text(refused.Refusal.Sentence, statusCode: StatusCodes.Status409Conflict),
            _ => Results.StatusCode(StatusCodes.Status503ServiceUnavailable),
        };
    }

    private static async Task<IResult> Video(HttpContext http, string id, Reception reception) =>
        await reception.Look(new(id), await reception.WhoIs(http, new(id))) is { Plan.Video: { Length: > 0 } video }
            ? Results.Redirect(UriHelper.Encode(new Uri(video)))
            : Results.LocalRedirect($"/briefings/{Uri.EscapeDataString(id)}");

    private static Task Listen(
        HttpContext http, string id, Reception reception, RoomAttendance attendance, Broadcasts broadcasts, IGrainFactory grains)
    {
        Circle? first = null;
        return broadcasts.Serve<BriefingView, BriefingEvent, RoomAudience>(http, new RoomSpectatorView(new(id), attendance), Admit);

        // The page has other forms for another circle, so it is loaded again.
        async Task<Admitted?> Admit()
        {
            var who = await reception.WhoIs(http, new(id));
            if (who is Actor.Person && !await Presence.Holds(grains, http.User.Caller()))
                return null;
            var briefing = await reception.Look(new(id), who);
            var circle = BriefingRights.CircleOf(who, briefing);
            return briefing.Plan is not null && circle != Circle.Public && circle == (first ??= circle) ? new(who) : null;
        }
    }
}
