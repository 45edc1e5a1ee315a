using System.ComponentModel;
using System.Globalization;
using CalCities.Collab.Search;

namespace CalCities.Collab.Api.V1;

/// <summary>Search for programs.</summary>
internal static class SearchApi
{
    public static void MapSearchOfApi(this RouteGroupBuilder v1) =>
        v1.MapGet("/search", Find).Produces<SearchAnswer>().ProducesProblem(StatusCodes.Status400BadRequest).WithTags("Search")
            .WithSummary("Search").WithDescription("The best few results of each kind, or all of one kind, twenty at a time.");

    private static async Task<IResult> Find(
        HttpContext http, SearchQueries queries,
        [Description("Words, \"a phrase\", common names or bill numbers.")] string? q,
        [Description("bills, discussions, meetings, resolutions, library, briefings, cities or people.")] string? kind,
        [Description("Only what is dated on or after this day; a bill by its last action.")] DateOnly? since,
        [Description("True: the words as typed, even where they find nothing.")] bool? exact,
        string? cursor)
    {
        var chosen = SearchWords.KindOf(kind);
        if (chosen is null && !string.IsNullOrEmpty(kind))
            return ApiProblem.Of(ApiRefusals.BadQuery, StatusCodes.Status400BadRequest);
        if (!ThreadsApi.TryPlace(cursor, out var place) || place is < 1 or > int.MaxValue)
            return ApiProblem.Of(ApiRefusals.BadCursor, StatusCodes.Status400BadRequest);

        var request = new SearchRequest(q, chosen, (int)(place ?? 1)) { Since = since, IsExact = exact is true };
        var (reading, groups) = await queries.Find(AskingProgram.ViewerOf(http).Profile, request, http.RequestAborted);
        var hasMore = groups.Any(group => group.Kind == chosen && (long)request.Page * SearchQueries.PageSize < group.Count);
        return TypedResults.Ok(new SearchAnswer(
            [.. groups.SelectMany(group => group.Hits).Select(Answer)],
            hasMore ? (request.Page + 1).ToString(CultureInfo.InvariantCulture) : null,
            [.. groups.Select(group => new SearchCountAnswer(SearchWords.KeyOf(group.Kind), group.Count, group.IsCut))],
            reading.Query.Text, reading.IsCorrected, reading.IsRelaxed, reading.Query.IsCut, reading.IsBehind));
    }

    private static SearchHitAnswer Answer(SearchHit hit) => new(
        SearchWords.KeyOf(hit.Kind), hit.Address, SearchWords.Plain(hit.Title), SearchWords.Plain(hit.Byline), hit.Day, hit.Bill?.Value,
        hit.Field.ToString(), SearchWords.Plain(hit.Excerpt));
}

internal sealed record SearchAnswer(
    ImmutableArray<SearchHitAnswer> Items,
    [property: Description("The cursor of the next page; null without a kind.")] string? Next,
    ImmutableArray<SearchCountAnswer> Counts,
    [property: Description("What was searched for, after corrections.")] string Searched,
    bool IsCorrected,
    [property: Description("Nothing had all the words, so these have some.")] bool IsRelaxed,
    [property: Description("The query went past 8 words or 200 characters, and the rest was left out.")] bool IsQueryCut,
    [property: Description("The index is catching up, so results may be missing.")] bool IsBehind);

internal sealed record SearchCountAnswer(string Kind, int Count, [property: Description("There may be more.")] bool IsCut);

internal sealed record SearchHitAnswer(
    string Kind,
    [property: Description("Its page in the hub.")] string Address,
    string Title, string Byline, DateOnly? Day,
    [property: Description("The id of the bill that it is, or is about.")] string? Bill,
    [property: Description("Where it matched: Number, Title, Names, Summary, Digest, Text or Coauthors.")] string Field,
    string Excerpt);
