using CalCities.Collab.Security;

namespace CalCities.Collab.Front;

/// <summary>Anyone may open the public pages.</summary>
internal sealed class FrontRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.Anyone, WebRefusals.NotFound,
            "page /welcome", "page /mission", "page /membership", "page /member-cities", "page /league", "page /league/{Slug}",
            "page /priorities", "page /priorities/{Id}", "page /delivers", "page /advocacy", "page /contact", "page /news",
            "page /magazine", "page /news/{Id}", "page /delivers/{Id}", "GET /news.atom", "GET /pictures/{hash}.webp",
            "page /positions", "page /privacy", "page /accessibility", "GET /sitemap.xml", "GET /robots.txt"),
    ];
}
