using CalCities.Collab.SignIn;

namespace CalCities.Collab.Search;

/// <summary>What the search box in the top bar suggests while someone types (suggestions.js).</summary>
internal static class SearchEndpoints
{
    public static void MapSearch(this WebApplication app) =>
        app.MapGet("/search/suggestions", async (HttpContext http, SearchQueries queries, string? q) =>
        {
            if (await http.Viewer() is not { } viewer)
                return Results.NotFound();
            http.Response.Headers.CacheControl = "no-store";
            var hits = await queries.Suggest(viewer.Standing, q, http.RequestAborted);
            return Results.Json(hits.Select(hit => new Suggestion(hit.Address, SearchWords.Plain(hit.Title), Detail(hit))));
        }).ExcludeFromDescription();

    private static string Detail(SearchHit hit) => SearchWords.Plain(hit.Byline) is { Length: > 0 } byline
        ? $"{SearchWords.One(hit.Kind)} · {byline}"
        : SearchWords.One(hit.Kind);

    private sealed record Suggestion(string Address, string Title, string Detail);
}
