using System.ComponentModel;
using System.Globalization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Live;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Api.V1;

/// <summary>The league's positions for programs, to read. None is told without how it stands to the bill's latest text.</summary>
internal static class PositionsApi
{
    public static void MapPositionsOfApi(this RouteGroupBuilder v1)
    {
        v1.MapGet("/positions", List).Produces<PageAnswer<PositionAnswer>>().ProducesProblem(StatusCodes.Status400BadRequest)
            .WithTags("Positions").WithSummary("Positions")
            .WithDescription("Every measure on which the league has said something, in the order of their ids.");
        v1.MapGet("/positions/{id}", One).ProducesVersioned<PositionAnswer>().WithTags("Positions").WithSummary("The position on a measure")
            .WithDescription("By the bill's id, with an ETag that also changes with the bill.");
    }

    private static async Task<IResult> List(
        HttpContext http, HearingQueries tracked, LiveTopics topics, string? cursor,
        [Description("How many at most: 1 to 100, without it 50.")] int? limit)
    {
        if (ApiHosting.LimitOf(limit) is not { } size)
            return ApiProblem.Of(ApiRefusals.BadLimit, StatusCodes.Status400BadRequest);
        if (!ThreadsApi.TryPlace(cursor, out var place) || place > int.MaxValue)
            return ApiProblem.Of(ApiRefusals.BadCursor, StatusCodes.Status400BadRequest);
        var (all, after) = (await tracked.TrackedByLeague(http.RequestAborted), (int)(place ?? 0));
        var viewer = AskingProgram.ViewerOf(http);
        List<PositionAnswer> items = [];
        foreach (var id in all.Skip(after).Take(size))
        {
            var bill = await topics.Read(id, viewer, http.RequestAborted);
            var said = await topics.Read(PositionId.Of(id), viewer, http.RequestAborted);
            if (said.View is { } view)
                items.Add(Shown(id, view, said.Version, bill.View));
        }

        var next = all.Length - after > size ? (after + size).ToString(CultureInfo.InvariantCulture) : null;
        return TypedResults.Ok(new PageAnswer<PositionAnswer>(items, next));
    }

    private static async Task<IResult> One(HttpContext http, LiveTopics topics, string id)
    {
        var measure = new BillId(id);
        if (!measure.Stream.IsWellFormed())
            return Versioned.NotFound;
        var bill = await topics.Read(measure, AskingProgram.ViewerOf(http), http.RequestAborted);
        return await Versioned.Answer(
            http, topics, PositionId.Of(measure),
            (view, version) => TypedResults.Ok(Shown(measure, view, version, bill.View)), beside: bill.Version);
    }

    private static PositionAnswer Shown(BillId id, PositionView view, long version, BillView? bill) => new(
        id.Value, version, bill?.Number?.ToString() ?? view.Number, view.InForce is { } word ? Shown(word) : null,
        view.FreshnessOn(bill?.Prints ?? []).ToString(), view.IsDeclined, view.Tier?.ToString(), view.Summary?.Text,
        view.Conclusion?.End.ToString(), [.. view.Entries.Select(Shown)]);

    private static PositionWordAnswer Shown(PositionEntry word) => new(
        word.Kind.ToString(), word.Words.Position?.ToString(), word.Words.Condition, word.Standing.ToString(),
        PositionWords.Who(word), word.By?.Group.Value, word.At, word.Print, word.Note);
}

/// <summary>All that the league has said of a measure; its id is the bill's.</summary>
public sealed record PositionAnswer(
    string Id, long Version, string Number,
    [property: Description("The league's position; null while there is none. No other word is.")] PositionWordAnswer? InForce,
    [property: Description("\"Fresh\"; \"Stale\": the bill was amended since; \"Replaced\": it is about another thing.")] string Freshness,
    [property: Description("Asked whether it still stands, the body has voted No since.")] bool IsDeclined,
    [property: Description("\"Hot\", \"Priority\" or \"Watch\".")] string? Tier,
    [property: Description("What the measure does, in staff's words.")] string? Summary,
    [property: Description("How the measure ended; null while it is under way.")] string? Ended,
    [property: Description("In the order in which they were said.")] IReadOnlyList<PositionWordAnswer> Words);

/// <summary>One word on a measure: staff's advice, their position under existing policy, or a body's motion.</summary>
public sealed record PositionWordAnswer(
    [property: Description("\"Recommendation\", \"UnderPolicy\" or \"OfABody\".")] string Kind,
    [property: Description("Such as \"Support\" or \"OpposeUnlessAmended\".")] string? Position, string Condition,
    [property: Description("\"Adopted\", \"Rejected\", \"Suspended\" or \"TakenBack\".")] string Standing,
    string By, string? Group, DateTimeOffset At,
    [property: Description("The id of the bill's version that it was said of.")] string Print,
    [property: Description("Staff's analysis, the policy that is cited, or where a decision is written.")] string Note);
