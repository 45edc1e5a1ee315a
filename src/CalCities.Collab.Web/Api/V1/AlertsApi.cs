using System.ComponentModel;
using CalCities.Collab.Alerts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.CityActions;
using CalCities.Collab.Letters;
using CalCities.Collab.Live;

namespace CalCities.Collab.Api.V1;

/// <summary>Action alerts for programs, to read: staff see who answered what, whoever is asked sees themselves.</summary>
internal static class AlertsApi
{
    public static void MapAlertsOfApi(this RouteGroupBuilder v1)
    {
        v1.MapGet("/alerts", List).Produces<PageAnswer<AlertRowAnswer>>().WithTags("Alerts").WithSummary("What you are asked to do")
            .WithDescription("Open alerts that neither you nor a letter of your city has answered, the soonest due first. "
                + "All on one page.");
        v1.MapGet("/alerts/{id}", One).ProducesVersioned<AlertsAnswer>().WithTags("Alerts").WithSummary("The alerts on a measure")
            .WithDescription("By the bill's id. League staff get all, with every answer and an ETag; others those that ask them.");
    }

    private static async Task<IResult> List(
        HttpContext http, AlertQueries alerts, CityActionQueries actions, LiveTopics topics, TimeProvider clock)
    {
        var (viewer, cancel) = (AskingProgram.ViewerOf(http), http.RequestAborted);
        var sent = viewer.Profile.Home is { } city ? await actions.LettersOf(city, cancel) : CityActionList.Empty;
        List<AlertRowAnswer> open = [];
        foreach (var row in (await alerts.Of(viewer.Member, clock.GetUtcNow(), cancel)).Rows)
        {
            var prints = (await topics.Read(row.Request.Bill, viewer, cancel)).View?.Prints ?? [];
            if (sent.LetterFor(row.Request, viewer.Profile.Home, prints) is not null)
                continue;
            var own = (await RecordedOn(row.Request.Bill))?.IfDifferent(row.Request.Words, prints);
            open.Add(new(row.Request.Bill.Value, row.Alert, row.Number, row.Ask, row.Due, own?.Position?.ToString()));
        }

        return TypedResults.Ok(new PageAnswer<AlertRowAnswer>([.. open], null));

        async Task<OwnPosition?> RecordedOn(BillId bill) =>
            viewer.Profile.Home is { } home ? (await topics.Read(CityLettersId.Of(home, bill), viewer, cancel)).View?.Own : null;
    }

    private static async Task<IResult> One(HttpContext http, LiveTopics topics, CityActionQueries actions, string id)
    {
        // The version counts the answers of others.
        var seesOnlyOwn = !AlertRights.MayCall(AskingProgram.ViewerOf(http).Profile);
        var record = await actions.On(new BillId(id), http.RequestAborted);
        return await Versioned.Answer(http, topics, new AlertId(id), Answer, _ => seesOnlyOwn, beside: record.Corrections.Length);

        IResult Answer(AlertView view, long version) => view.Alerts.IsEmpty
            ? Versioned.NotFound
            : TypedResults.Ok(new AlertsAnswer(id, version, view.Number, [.. view.Alerts.Select(record.Corrected).Select(Shown)]));
    }

    private static ActionAlertAnswer Shown(Alert alert) => new(
        alert.Id, alert.Words.Position?.ToString(), alert.Ask, alert.Due, alert.By.DisplayName, alert.At, alert.End?.ToString(),
        [.. alert.Members.Select(asked => Shown(asked, alert.ResponseOf(asked.Member)))]);

    private static AskedAnswer Shown(AskedMember asked, AlertResponse? response)
    {
        var position = response is { IsUnclear: true } ? "Unknown" : response?.Own?.Position?.ToString();
        return new(asked.Member.Value, asked.Division, response?.Done.ToString(), position);
    }
}

/// <summary>What you are asked to do; its id is the bill's.</summary>
public sealed record AlertRowAnswer(
    string Id, int Alert, string Number, string Ask, DateTimeOffset Due,
    [property: Description("The position that your city has recorded, if it is not the league's. Ask is then not meant for you.")]
    string? CityPosition);

/// <summary>The alerts on a measure as you may see them, the first first; version is 0 unless you are league staff.</summary>
public sealed record AlertsAnswer(string Id, long Version, string Number, IReadOnlyList<ActionAlertAnswer> Alerts);

/// <summary>What the league asks for its position, until when, and of whom.</summary>
public sealed record ActionAlertAnswer(
    int Alert, string? Position, string Ask, DateTimeOffset Due, string By, DateTimeOffset At,
    [property: Description("Why it ended, such as \"Withdrawn\"; null while it is open.")] string? Ended, IReadOnlyList<AskedAnswer> Asked);

/// <summary>Someone who is asked.</summary>
public sealed record AskedAnswer(
    string Member, string Division,
    [property: Description("\"LetterSent\", \"Called\", \"Met\" or \"Cannot\"; null before they answer.")] string? Done,
    [property: Description("The position that they acted for, if it is their city's own, or \"Unknown\" if that wasn't recorded. "
        + "Don't count them for the league's.")]
    string? CityPosition);
