using System.Collections.Immutable;
using System.Text.Json;
using CalCities.Collab.Kernel;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings;
using CalCities.Collab.Security;
using CalCities.Collab.SignIn;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Api;

/// <summary>
/// Takes a ballot, an agreement or an answer from a page that has no circuit yet (presses.js). It answers only whether that was recorded.
/// Anything else goes through the circuit later, with the same id, and the page then says why it is refused.
/// </summary>
internal sealed class EarlyPresses : IRights
{
    public static ImmutableArray<Right> Rows { get; } = [new("any", Relations.SignedIn, WebRefusals.SignInFirst, "POST /presses")];

    public static void Map(WebApplication app) => app.MapPost("/presses", Take).ExcludeFromDescription();

    private static async Task<IResult> Take(HttpContext http, IFormCollection form, IDoor door, LiveTopics topics)
    {
        // Someone else may have signed in since the page was loaded.
        if (await http.Viewer() is not { } viewer || form["member"] != viewer.Member.Value)
            return Results.Conflict();
        if (!StreamId.TryParse(form["topic"], out var stream))
            return Results.BadRequest();
        var (id, body, cancel) = (new CommandId(form["id"].ToString()), form["body"].ToString(), http.RequestAborted);
        var (thread, meeting) = (new ThreadId(stream.Key), MeetingId.Of(stream));
        Outcome? outcome = null;
        if (stream == thread.Stream && Answer(body, (await topics.Read(thread, viewer, cancel)).View, viewer) is { } answer)
            outcome = await door.Execute(http.User.Caller(), thread, id, answer, cancel);
        if (stream == meeting.Stream && Ballot(body) is { } ballot && ballot.Seat == viewer.Member)
            outcome = await door.Execute(http.User.Caller(), meeting, id, ballot, cancel);
        return outcome is Outcome.Recorded ? Results.NoContent() : Results.Conflict();
    }

    private static ThreadCommand? Answer(string body, ThreadView? view, Viewer viewer) =>
        view is not null && ThreadPress.Parse(body) is { Action: "agree" or "unagree" or "set-stance" or "set-support" or "pick" } press
            ? press.Commands(view, new(viewer.Member, RowRights.None, FirstUnread: null, Opened: []))?.SingleOrDefault()
            : null;

    /// <summary>Requests can overtake each other, so it never replaces a ballot.</summary>
    private static MeetingCommand.Cast? Ballot(string body)
    {
        try
        {
            return JsonElement.Parse(body) is { ValueKind: JsonValueKind.Object } json && json.TryGetProperty("choice", out _)
                ? json.Deserialize<MeetingCommand.Cast>(Kinds.Json)! with { OnlyIfFirst = true }
                : null;
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
