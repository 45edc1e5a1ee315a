using CalCities.Collab.SignIn;

namespace CalCities.Collab.Search;

/// <summary>What the search box suggests while someone types (suggestions.js).</summary>
internal static class SearchEndpoints
{
    private const int MaxPages = 2;

    public static void MapSearch(this WebApplication app) =>
        app.MapGet("/search/suggestions", async (HttpContext http, SearchQueries queries, string? q) =>
        {
            if (await http.Viewer() is not { } viewer)
                return Results.NotFound();
            http.Response.Headers.CacheControl = "no-store";
            var hits = await queries.Suggest(viewer.Standing, q, http.RequestAborted);
            var pages = PageMatches.For(viewer.Standing, q).Take(MaxPages);
            return Results.Json(pages.Concat(hits.Select(hit => new PageMatch(hit.Address, SearchWords.Plain(hit.Title), Detail(hit)))));
        }).ExcludeFromDescription();

    private static string Detail(SearchHit hit) => SearchWords.Plain(hit.Byline) is { Length: > 0 } byline
        ? $"{SearchWords.One(hit.Kind)} · {byline}"
        : SearchWords.One(hit.Kind);
}
