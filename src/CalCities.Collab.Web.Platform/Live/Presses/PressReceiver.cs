using CalCities.Collab.Contributions;
using CalCities.Collab.Security;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Live.Presses;

/// <summary>Turns the presses of one kind of stream into its commands, and sends them.</summary>
public interface IPressHandler
{
    bool Handles(StreamId topic);

    Task<Outcome> Execute(Caller caller, StreamId topic, Press press, CancellationToken cancel);
}

/// <summary>Where every press comes in: from a page's circuit, or by HTTP while the page has none yet.</summary>
public sealed class PressReceiver(IServiceProvider services) : IRights
{
    public static readonly Refusal OutOfDate =
        new("OutOfDate", "Nothing was done, because this page is out of date. Reload it, then press again.");

    private const int MaxRemembered = 64;

    private readonly IPressHandler[] handlers = Contributors<IPressHandler>.Create(services);

    /// <summary>The ids of the presses that a later one has named as earlier.</summary>
    private string[] overtaken = [];

    public static ImmutableArray<Right> Rows { get; } = [new("any", Relations.SignedIn, WebRefusals.SignInFirst, "POST /presses")];

    public static void Map(WebApplication app) => app.MapPost("/presses", ReceiveByHttp).ExcludeFromDescription();

    /// <summary>Of a press that a later one has overtaken, the outcome is unknown. The page goes on showing the later one's.</summary>
    public async Task<Outcome> Receive(Caller caller, Press press, CancellationToken cancel)
    {
        if (press.Id is null || !StreamId.TryParse(press.Topic, out var topic))
            return new Outcome.Refused(OutOfDate);
        if (handlers.FirstOrDefault(one => one.Handles(topic)) is not { } handler)
            return new Outcome.Refused(OutOfDate);
        overtaken = [.. overtaken.Concat(press.Knew.Earlier).TakeLast(MaxRemembered)];

        var outcome = await handler.Execute(caller, topic, press, cancel);
        if (overtaken.Contains(press.Id, StringComparer.Ordinal))
            return new Outcome.Unknown();
        // The id is taken by this very press. Its answer was lost, and its command is now made from a later view.
        return (outcome as Outcome.Refused)?.Refusal == KernelRefusals.CommandIdReused ? new Outcome.Recorded(0, 0) : outcome;
    }

    /// <summary>It answers only whether the press was recorded. If not, the circuit sends it again, and its page says why.</summary>
    private static async Task<IResult> ReceiveByHttp(HttpContext http, IFormCollection form)
    {
        // Someone else may have signed in since the page was loaded.
        var caller = http.User.Caller();
        if (form["member"] != caller.Member.Value)
            return Results.Conflict();
        var press = new Press($"{form["id"]}", $"{form["topic"]}", $"{form["body"]}")
        {
            Seen = Press.Number($"{form["seen"]}"),
            Earlier = [.. form["earlier"].OfType<string>()],
        };
        var outcome = await new PressReceiver(http.RequestServices).Receive(caller, press, http.RequestAborted);
        return outcome is Outcome.Recorded ? Results.NoContent() : Results.Conflict();
    }
}
