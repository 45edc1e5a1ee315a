using System.ComponentModel;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Hearings;
using CalCities.Collab.Live;

namespace CalCities.Collab.Api.V1;

/// <summary>The Legislature's hearings for programs, to read.</summary>
internal static class HearingsApi
{
    /// <summary>A month's hearings fit into one answer.</summary>
    private const int MaxDays = 31;

    public static void MapHearingsOfApi(this RouteGroupBuilder v1)
    {
        v1.MapGet("/hearings", List).Produces<PageAnswer<HearingRowAnswer>>().ProducesProblem(StatusCodes.Status400BadRequest)
            .WithTags("Hearings").WithSummary("Hearings")
            .WithDescription("Those of some days, by day and hour, or all hearings of a bill. All on one page.");
        v1.MapGet("/hearings/{id}", One).ProducesVersioned<HearingAnswer>().WithTags("Hearings").WithSummary("A hearing")
            .WithDescription("By committee and day, such as CX15-2026-01-14: its bills and the reports from the room, with an ETag.");
    }

    private static async Task<IResult> List(
        HttpContext http, HearingQueries hearings, TimeProvider clock,
        [Description("A bill's id: all its hearings, whatever their days.")] string? bill,
        [Description("The first day; without it, today in Sacramento.")] DateOnly? from,
        [Description("How many days: 1 to 31, without it 7.")] int? days)
    {
        if (days is < 1 or > MaxDays)
            return ApiProblem.Of(ApiRefusals.BadQuery, WrongField.Said(nameof(days), $"must be a whole number from 1 to {MaxDays}"));
        var first = from ?? California.Day(clock.GetUtcNow());
        var last = DateOnly.FromDayNumber(Math.Min(first.DayNumber + (days ?? 7) - 1, DateOnly.MaxValue.DayNumber));
        var found = bill is null
            ? await hearings.Between(first, last, http.RequestAborted)
            : await hearings.Of(new BillId(bill), http.RequestAborted);
        return TypedResults.Ok(new PageAnswer<HearingRowAnswer>([.. found.Rows.Select(Shown)], null));
    }

    private static Task<IResult> One(HttpContext http, LiveTopics topics, string id) =>
        Versioned.Answer(http, topics, new HearingId(id), (view, version) =>
            TypedResults.Ok(new HearingAnswer(
                id, version, view.Committee, new HearingId(id).Day, view.IsCancelled,
                [.. view.CorrectedSittings.Select(sitting => new SittingAnswer(sitting.Time, sitting.Room, sitting.Note))],
                [.. view.Bills.Select(Shown)])));

    private static HearingRowAnswer Shown(HearingRow row) => new(
        row.Hearing.Value, row.Committee, row.Hearing.Day, row.Clock, row.Room, row.IsCancelled,
        row.Hearing.IsFloor ? null : row.LettersDue, row.IsDueKnown, row.Count);

    private static HeardBillAnswer Shown(BillHeard heard) => new(
        heard.Bill.Value, heard.Number, heard.Item, heard.Status.ToString(), heard.MovedTo, [.. heard.Reports.Select(Shown)],
        (heard.Outcome?.Roll ?? heard.Record?.RollCalls.LastOrDefault()) is { } roll
            ? new(roll.Ayes, roll.Noes, roll.NotVoting, roll.Passed, roll.Motion)
            : null,
        heard.Outcome is { } outcome ? new(outcome.Kind.ToString(), outcome.Certainty.ToString(), outcome.InWords()) : null);

    private static ReportAnswer Shown(HearingReport entry) => new(
        entry.Number, entry.Moment.Kind.ToString(), entry.Moment.Ayes, entry.Moment.Noes, entry.Moment.Words, entry.At,
        entry.By.DisplayName, entry.IsConfirmed, entry.TakenBackBy is not null);
}

/// <summary>A hearing in a list.</summary>
public sealed record HearingRowAnswer(
    string Id, string Committee, DateOnly Day,
    [property: Description("In Sacramento; null where it begins after something else.")] TimeOnly? Time,
    string Room, bool IsCancelled,
    [property: Description("When letters must be there; null for a floor session.")] DateTimeOffset? LettersDue,
    [property: Description("False: lettersDue is an estimate, which staff have not checked for this session.")] bool IsDueKnown,
    [property: Description("How many bills are set to be heard.")] int Bills);

/// <summary>A hearing with its bills in file order. Committee is empty where only its code is known.</summary>
public sealed record HearingAnswer(
    string Id, long Version, string Committee, DateOnly Day, bool IsCancelled,
    IReadOnlyList<SittingAnswer> Sittings, IReadOnlyList<HeardBillAnswer> Bills);

/// <summary>When and where a committee sits, in the Legislature's or staff's words.</summary>
public sealed record SittingAnswer(string Time, string Room, string Note);

/// <summary>A bill of a hearing.</summary>
public sealed record HeardBillAnswer(
    string Bill, string Number, int? Item,
    [property: Description("\"Set\", \"Postponed\", \"Cancelled\", \"Moved\" or \"Gone\".")] string Standing,
    DateOnly? MovedTo, IReadOnlyList<ReportAnswer> Reports,
    [property: Description("The Legislature's deciding roll call, once it is published. Passed says whether its motion passed.")]
    OfficialRollAnswer? Official,
    HearingOutcomeAnswer? Outcome);

/// <summary>What became of a bill at a hearing.</summary>
public sealed record HearingOutcomeAnswer(
    [property: Description("Such as \"Passed\", \"Failed\", \"OnSuspense\" or \"Held\".")] string Kind,
    [property: Description("\"Reported\", \"Confirmed\" or \"Official\".")] string Certainty,
    string Words);

/// <summary>What someone reported from the room. It is hearsay until it is confirmed, and was not so if it is struck.</summary>
public sealed record ReportAnswer(
    int Entry, string Kind, int? Ayes, int? Noes, string Words, DateTimeOffset At, string By, bool IsConfirmed, bool IsStruck);

/// <summary>A committee's roll call as the Legislature published it.</summary>
public sealed record OfficialRollAnswer(int Ayes, int Noes, int NotVoting, bool? Passed, string? Motion);
