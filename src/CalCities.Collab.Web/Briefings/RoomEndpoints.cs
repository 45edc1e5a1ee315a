using CalCities.Collab.Feeds;
using CalCities.Collab.Kernel;
using CalCities.Collab.Shell;
using CalCities.Collab.SignIn;
using Microsoft.AspNetCore.Http.Extensions;

namespace CalCities.Collab.Briefings;

/// <summary>What a briefing's live page talks to: its events, its presses, and the way to the video.</summary>
internal static class RoomEndpoints
{
    /// <summary>Then the page comes back by itself, and is asked again who it is.</summary>
    private static readonly TimeSpan ListenFor = TimeSpan.FromMinutes(10);

    public static void MapRooms(this WebApplication app)
    {
        app.MapGet("/briefings/{id}/events", Listen);
        app.MapPost("/briefings/{id}/acts", Act);
        app.MapGet("/briefings/{id}/video", Video);
    }

    /// <summary>Takes the room's forms from briefing.js, which sends them without leaving the page.</summary>
    private static async Task<IResult> Act(HttpContext http, string id, IFormCollection form, Reception reception)
    {
        var sent = new Submission(form);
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

    private static async Task Listen(
        HttpContext http, string id, Reception reception, BriefingRooms rooms, OpenStreams streams, Presence presence,
        PassPresence passes, IHostApplicationLifetime host)
    {
        var (who, response) = (await reception.WhoIs(http, new(id)), http.Response);
        var briefing = await reception.Look(new(id), who);
        var circle = BriefingRights.CircleOf(who, briefing);
        (response.ContentType, response.Headers["X-Accel-Buffering"]) = ("text/event-stream", "no");
        if (briefing.Plan is null || circle == Circle.Public || AttendeeId.Of(who) is not { } attendee)
        {
            await response.WriteAsync("event: reload\ndata:\n\n", http.RequestAborted);
            return;
        }
        using var place = streams.TryOpen(new(attendee.Value));
        if (place is null)
        {
            response.StatusCode = StatusCodes.Status429TooManyRequests;
            return;
        }

        using var watched = who is Actor.Person
            ? presence.Watch(http.User.Caller(), http.Abort)
            : passes.Watch(reception.PassOf(http, new(id))!, http.Abort);
        using var ending = CancellationTokenSource.CreateLinkedTokenSource(http.RequestAborted, host.ApplicationStopping);
        ending.CancelAfter(ListenFor);
        try
        {
            await Tell(response, rooms.Attend(new(id), attendee, ending.Token), new(who!, circle, http.RequestServices), ending.Token);
            await response.WriteAsync("event: reload\ndata:\n\n", ending.Token);
        }
        catch (OperationCanceledException)
        {
            if (ending.IsCancellationRequested)
                await response.WriteAsync("event: again\ndata:\n\n", CancellationToken.None);
        }
    }

    /// <summary>Ends when they are of another circle than they were.</summary>
    private static async Task Tell(HttpResponse to, IAsyncEnumerable<RoomMoment> moments, RoomLine line, CancellationToken cancel)
    {
        await foreach (var moment in moments)
        {
            if (await line.Next(moment) is not { } events)
                return;
            foreach (var news in events)
                await to.BodyWriter.WriteAsync(news, cancel);
            if (events.Count == 0 && moment.IsBeat)
                await to.WriteAsync(":\n\n", cancel);
        }
    }
}
