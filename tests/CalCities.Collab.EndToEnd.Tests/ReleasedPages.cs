using System.Net;
using System.Text.RegularExpressions;
using AngleSharp.Html.Parser;
using CalCities.Collab.Demo;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab;

/// <summary>Reads the pages of a release's data, on a day when that was new: no deadline, term or notice in it has run out.</summary>
internal sealed class ReleasedPages : IAsyncDisposable
{
    public const string Nobody = "(nobody)";

    private static readonly DateTimeOffset Day = new(2026, 12, 28, 20, 0, 0, TimeSpan.Zero);

    private readonly WholeHost hub;
    private readonly Dictionary<string, CookieContainer> cookies = new() { [Nobody] = new() };

    private ReleasedPages(WholeHost hub) => this.hub = hub;

    public Uri Address => hub.Address;

    public static async Task<ReleasedPages> Start(HubDatabase database, DateTimeOffset? day = null)
    {
        var clock = new DemoClock(new LaterClock { Later = (day ?? Day) - TestClock.Now });
        var options = new WholeHostOptions { Database = database, IsSmallDemo = true, Exchange = Exchange };
        return new(await WholeHost.Start(options));

        void Exchange(IServiceCollection services)
        {
            services.AddSingleton<TimeProvider>(clock).AddSingleton(clock);
            // Building it takes a minute for a session of bills. No page here reads it, and "verify" leaves it out.
            services.Remove(services.Single(service => !service.IsKeyedService && service.ImplementationType?.Name == "SearchIndex"));
        }
    }

    /// <summary>Asserts that the main part of a page, as the hub first sends it, has these phrases.</summary>
    public async Task Shows(string persona, string page, params string[] phrases)
    {
        var text = await Text(persona, page, "main");
        foreach (var phrase in phrases)
            Assert.True(text.Contains(phrase, StringComparison.Ordinal), $"{page} doesn't show “{phrase}” to {persona}:\n{text}");
    }

    /// <summary>The text of the one element that a CSS selector finds on a page.</summary>
    public async Task<string> Text(string persona, string page, string selector)
    {
        using var document = await new HtmlParser().ParseDocumentAsync(await Get(persona, page));
        return Regex.Replace(Assert.Single(document.QuerySelectorAll(selector)).TextContent, @"\s+", " ");
    }

    public async Task<string> Get(string persona, string path)
    {
        if (!cookies.TryGetValue(persona, out var own))
            cookies[persona] = own = (await HubSession.SignIn(Address, persona)).Cookies;
        using var handler = new HttpClientHandler { CookieContainer = own };
        using var browser = new HttpClient(handler) { BaseAddress = Address, DefaultRequestHeaders = { { "Accept", "text/html" } } };
        return await browser.GetStringAsync(new Uri(path, UriKind.Relative));
    }

    public ValueTask DisposeAsync() => hub.DisposeAsync();
}
