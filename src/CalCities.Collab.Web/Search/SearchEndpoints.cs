using CalCities.Collab.Sessions;

namespace CalCities.Collab.Search;

/// <summary>What the search box suggests (suggestions.js).</summary>
internal static class SearchEndpoints
{
    public static void MapSearch(this WebApplication app) =>
        app.MapGet("/search/suggestions", async (HttpContext http, string? q, string? recent) =>
        {
            if (await http.Viewer() is not { Profile: var reader })
                return Results.NotFound();
            http.Response.Headers.CacheControl = "no-store";
            var suggestions = ActivatorUtilities.CreateInstance<Suggestions>(http.RequestServices);
            return Results.Json(string.IsNullOrWhiteSpace(q)
                ? await suggestions.BeforeTyping(reader, recent ?? "", http.RequestAborted)
                : await suggestions.For(reader, q, http.RequestAborted));
        }).ExcludeFromDescription();
}
