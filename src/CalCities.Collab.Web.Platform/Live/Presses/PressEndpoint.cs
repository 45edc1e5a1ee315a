using System.Text.Json;
using CalCities.Collab.Security;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Live.Presses;

/// <summary>Takes a press by HTTP while its page has no circuit yet, which can take seconds on a slow connection.</summary>
public sealed class PressEndpoint : IRights
{
    public static ImmutableArray<Right> Rows { get; } = [new("any", Relations.SignedIn, WebRefusals.SignInFirst, "POST /presses")];

    public static void Map(WebApplication app) => app.MapPost("/presses", Receive).ExcludeFromDescription();

    /// <summary>The answer says only whether the press was recorded. If not, the circuit sends it again, and its page says why.</summary>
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
