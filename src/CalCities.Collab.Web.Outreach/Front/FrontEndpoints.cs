using System.ServiceModel.Syndication;
using System.Xml.Linq;
using CalCities.Collab.Articles;
using CalCities.Collab.Files;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Library;
using CalCities.Collab.Sessions;
using CalCities.Collab.Settings;

namespace CalCities.Collab.Front;

/// <summary>What the front door serves beside pages: pictures, the feed of articles, and a map for search engines.</summary>
internal static class FrontEndpoints
{
    private const int InFeed = 50;

    private static readonly string[] Lists =
    [
        "/member-cities", "/league", "/priorities", "/news", "/magazine", "/library", "/resolutions", "/contact", "/apply", "/roadmap",
        "/briefings", "/positions",
    ];

    public static void MapFront(this WebApplication app)
    {
        app.MapGet("/pictures/{hash}.webp", Picture);
        app.MapGet("/news.atom", Feed);
        app.MapGet("/sitemap.xml", Sitemap);
        app.MapGet("/robots.txt", (HttpRequest request) => $"User-agent: *\nDisallow: /signin\nSitemap: {At(request, "/sitemap.xml")}\n");
    }

    /// <summary>Staff see a picture in their preview before it is public.</summary>
    private static async Task<IResult> Picture(
        HttpContext http, string hash, ArticleQueries articles, FileStore files, IGrainFactory grains)
    {
        var isPublic = await articles.ShowsPicture(hash);
        if (!isPublic && !ArticleRights.MayWrite(await Presence.ViewerOf(grains, http.User)))
            return Results.NotFound();
        if (await files.Read(Pictures.Kind, hash, http.RequestAborted) is not { } content || !Pictures.IsOne(content))
            return await Pictures.InPlaceOf(files, Pictures.Kind, hash, http.RequestAborted);
        http.Response.Headers.CacheControl = isPublic ? "public, max-age=3600" : "no-store";
        return Results.File(content, "image/webp");
    }

    private static async Task<IResult> Feed(HttpRequest request, ArticleQueries articles, Demonstration demo)
    {
        var rows = (await articles.Published(ArticleKind.News, InFeed)).Concat(await articles.Published(ArticleKind.Magazine, InFeed))
            .OrderByDescending(row => row.Published).Take(InFeed).ToList();
        var changed = rows.Select(row => row.Changed).DefaultIfEmpty(DateTimeOffset.UnixEpoch).Max();
        var feed = new SyndicationFeed("CalCities Collab", "News and magazine", At(request, "/news"), Atom.IdOf("news"), changed)
        {
            Items = rows.Select(row =>
                new SyndicationItem(row.Text.Title, row.Text.Summary, At(request, row.Address()), Atom.IdOf(row.Address()), row.Changed)
                {
                    PublishDate = row.Published,
                }),
        };
        return Results.File(Atom.Write(feed, At(request, "/news.atom"), demo), "application/atom+xml; charset=utf-8");
    }

    private static async Task<IResult> Sitemap(HttpRequest request, ArticleQueries articles, GroupQueries groups, LibraryQueries library)
    {
        List<string> addresses =
        [
            .. StandingPage.With(await groups.All()).Select(page => page.Address), .. Lists,
            .. (await library.All()).Select(document => $"/library/{document.Id}"),
        ];
        foreach (var kind in new[] { ArticleKind.Priority, ArticleKind.News, ArticleKind.Magazine, ArticleKind.Win })
            addresses.AddRange((await articles.Published(kind)).Select(row => row.Address()));
        XNamespace map = "http://www.sitemaps.org/schemas/sitemap/0.9";
        var places = addresses.Select(address => new XElement(map + "url", new XElement(map + "loc", At(request, address))));
        return Results.Text(new XElement(map + "urlset", places).ToString(), "application/xml");
    }

    private static Uri At(HttpRequest request, string address) => new($"{request.Scheme}://{request.Host}{address}");
}
