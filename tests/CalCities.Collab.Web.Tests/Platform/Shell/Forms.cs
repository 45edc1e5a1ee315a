using AngleSharp.Html.Parser;

namespace CalCities.Collab.Shell;

/// <summary>What a browser does with a form.</summary>
public static class Forms
{
    /// <summary>Opens a page and sends a form of it with the page's antiforgery token and these fields.</summary>
    public static async Task<HttpResponseMessage> Submit(this HttpClient browser, string page, string action, params (string Name, string Value)[] fields)
    {
        var cancel = Xunit.TestContext.Current.CancellationToken;
        var html = await browser.GetStringAsync(new Uri(page, UriKind.Relative), cancel);
        const string Before = "name=\"__RequestVerificationToken\" value=\"";
        var start = html.IndexOf(Before, StringComparison.Ordinal) + Before.Length;
        var token = html[start..html.IndexOf('"', start)];
        using var content = new FormUrlEncodedContent([new("__RequestVerificationToken", token), .. fields.Select(f => KeyValuePair.Create(f.Name, f.Value))]);
        return await browser.PostAsync(new Uri(action, UriKind.Relative), content, cancel);
    }

    /// <summary>Sends a form with this model to a static page, whether or not the page shows one. Needs someone signed in.</summary>
    public static Task<HttpResponseMessage> Post(this HttpClient browser, string page, string model, params (string, string)[] fields) =>
        browser.Submit("/me", page, [("_handler", model), .. fields]);

    /// <summary>The local address that a response redirects to; null if it doesn't.</summary>
    public static string? LeadsTo(this HttpResponseMessage response) =>
        response.Headers.Location is { } to ? new Uri(response.RequestMessage!.RequestUri!, to).PathAndQuery : null;

    public static Task<HttpResponseMessage> Open(this HttpClient browser, string page) =>
        browser.GetAsync(new Uri(page, UriKind.Relative), Xunit.TestContext.Current.CancellationToken);

    /// <summary>The sentence on the page with which an endpoint refuses a browser.</summary>
    public static async Task<string?> Reason(this HttpResponseMessage response)
    {
        using var page = await new HtmlParser().ParseDocumentAsync(await response.Text());
        return page.QuerySelector("main:has(a) p")?.TextContent;
    }

    public static Task<string> Text(this HttpResponseMessage response) => response.Content.ReadAsStringAsync(Xunit.TestContext.Current.CancellationToken);
}
