using System.Text.Json;
using CalCities.Collab.Security;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Live.Presses;

/// <summary>Takes a press by HTTP while its page has no circuit yet, which can take seconds on a slow connection.</summary>
public sealed class PressEndpoint : IRights
{
    /// <summary>This endpoint's row in the table of rights: anyone who is signed in may post to it.</summary>
    public static ImmutableArray<Right> Rows { get; } =
        [new(State: "any", May: Relations.SignedIn, Otherwise: WebRefusals.SignInFirst, "POST /presses")];

    public static void Map(WebApplication app) => app.MapPost("/presses", Receive).ExcludeFromDescription();

    /// <summary>
    /// Answers 204 if the press was recorded, and 409 otherwise. After a 409 the browser sends the press again over the circuit,
    /// and the page then shows any refusal.
    /// </summary>
    private static async Task<IResult> Receive(HttpContext http, IFormCollection form)
    {
        // Someone else may have signed in since the page was loaded.
        var caller = http.User.Caller();
        if (form["member"] != caller.Member.Value)
            return Results.Conflict();

        var press = ReadPress(form["press"].ToString());
        if (press is null)
            return Results.Conflict();

        var outcome = await PressSender.Send(http.RequestServices, caller, press, press.ReadCommand(), http.RequestAborted);
        return outcome is Outcome.Recorded ? Results.NoContent() : Results.Conflict();
    }

    private static Press? ReadPress(string json)
    {
        try
        {
            return JsonSerializer.Deserialize<Press>(json, JsonSerializerOptions.Web);
        }
        catch (JsonException)
        {
            return null;
        }
    }
}
