using System.ComponentModel;
using System.Globalization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Bills.Analyses;
using CalCities.Collab.Hearings;
using CalCities.Collab.Live;

namespace CalCities.Collab.Api.V1;

/// <summary>The Legislature's bills for programs.</summary>
internal static class BillsApi
{
    public static void MapBills(this RouteGroupBuilder v1)
    {
        v1.MapGet("/bills", List).Produces<PageAnswer<BillRowAnswer>>().ProducesProblem(StatusCodes.Status400BadRequest).WithTags("Bills")
            .WithSummary("Bills").WithDescription("Fifty at a time, the one with the latest action first.");
        v1.MapGet("/bills/{id}", One).Produces<BillAnswer>().Produces(StatusCodes.Status304NotModified).ProducesProblem(StatusCodes.Status404NotFound).WithTags("Bills")
            .WithSummary("A bill").WithDescription("By its official id, such as 202520260AB831; with an ETag.");
        v1.MapCommands<BillCommand>("/bills", "bill");
    }

    private static async Task<IResult> List(
        HttpContext http, BillQueries bills, HearingQueries hearings, IGrainFactory grains, TimeProvider clock,
        [Description("Numbers or words, as in /search.")] string? q,
        string? house, string? committee, string? status, string? cursor,
        [Description("A session’s years, such as 20272028. Without it, all sessions.")] string? session,
        [Description("A policy area, by its committee’s id.")] string? area)
    {
        if (!ThreadsApi.TryPlace(cursor, out var place) || place is < 1 or > int.MaxValue)
            return ApiProblem.Of(ApiRefusals.BadCursor, StatusCodes.Status400BadRequest);
        var page = (int)(place ?? 1);
        var search = new BillSearch(q, house, committee, status, Page: page) { Session = session, Area = area is null ? null : new(area) };
        var found = await bills.Find(search, http.RequestAborted);
        var (now, calendar) = (clock.GetUtcNow(), (await grains.FactOf(CalendarId.Legislature))?.Calendar ?? LegislativeCalendar.Empty);
        var heard = await hearings.ForOutlook(found.Rows.Select(row => row.Id), California.Day(now), http.RequestAborted);
        return TypedResults.Ok(new PageAnswer<BillRowAnswer>(
            [.. found.Rows.Select(row => new BillRowAnswer(row.Id.Value, row.Number, row.Subject, row.Authors, row.Whereabouts,
                row.OfficialStatus, row.LastDate, row.LastAction, AnswerOf(BillOutlook.Of(row.Progress, heard[row.Id], calendar, now))))],
            (long)page * BillQueries.PageSize < found.Total ? (page + 1).ToString(CultureInfo.InvariantCulture) : null));
    }

    private static OutlookAnswer AnswerOf(BillOutlook outlook) => new(outlook.Status.Words, outlook.Next?.Name, outlook.NextDay);

    private static Task<IResult> One(HttpContext http, LiveTopics topics, string id) =>
        Versioned.Answer(http, topics, new BillId(id),
            (view, version) => view.Number is not { } number ? Versioned.NotFound : TypedResults.Ok(new BillAnswer(
            number.Id.Value, version, number.ToString(), view.Subject, view.AuthorNames, view.Whereabouts, view.OfficialStatus, view.AsOf,
            [.. view.History.Select(action => new BillActionAnswer(action.Date, action.Text))],
            [.. view.Versions.Select(print => new BillVersionAnswer(print.Id, print.Date, print.Action, print.Subject))],
            [.. view.RollCalls.Select(call => new RollCallAnswer(
                call.Date, view.NameOf(call.Location), call.Motion, call.Ayes, call.Noes, call.AllNotVoting(), call.Passed,
                HouseOf(call)))],
            [.. view.Rescinded.Select(action => new BillActionAnswer(action.Date, action.Text))],
            [.. view.Analyses.Select(analysis => new AnalysisAnswer(analysis.Id, analysis.Date, analysis.House, analysis.WrittenFor(),
                analysis.VersionDate, analysis.File is null ? null : AnalysisReader.PageOf(view, analysis)))])));

    private static string? HouseOf(RollCall call) => call.Location switch
    {
        "AFLOOR" or ['C', 'X', ..] => "Assembly",
        "SFLOOR" or ['C', 'S', ..] => "Senate",
        _ => null,
    };
}
