using System.Net;

namespace CalCities.Collab.Hosting;

/// <summary>An endpoint's refusal: a page with a way back for a browser, and only the sentence for a program.</summary>
public sealed record RefusalResult(string Sentence, int Status) : IResult
{
    public Task ExecuteAsync(HttpContext httpContext)
    {
        var request = httpContext.Request;
        if (!WaitingPage.WantsPage(request))
            return Results.Text(Sentence, statusCode: Status).ExecuteAsync(httpContext);
        var link = PageBefore(request) is { } before
            ? $"""<a href="{WebUtility.HtmlEncode(before)}">Go back</a>"""
            : """<a href="/">Go to the first page</a>""";
        var page = BarePage.Of("That didn’t work", "That didn’t work", $"<p>{WebUtility.HtmlEncode(Sentence)}</p>{link}");
        return Results.Text(page, "text/html; charset=utf-8", statusCode: Status).ExecuteAsync(httpContext);
    }

    /// <summary>The hub's own page that the request came from, if the browser names one.</summary>
    private static string? PageBefore(HttpRequest request) =>
        request.GetTypedHeaders().Referer is { IsAbsoluteUri: true } from && from.Authority == request.Host.Value
            ? $"/{from.PathAndQuery.TrimStart('/')}"
            : null;
}
