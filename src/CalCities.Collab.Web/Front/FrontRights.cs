using System.Collections.Immutable;
using CalCities.Collab.Articles;
using CalCities.Collab.Kernel;
using CalCities.Collab.Security;

namespace CalCities.Collab.Front;

/// <summary>Who may ask for the addresses of the front door, and of the pages from which it is kept.</summary>
internal sealed class FrontRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.Anyone, WebRefusals.NotFound,
            "page /welcome", "page /mission", "page /membership", "page /member-cities", "page /league", "page /league/{Slug}",
            "page /priorities", "page /priorities/{Id}", "page /delivers", "page /advocacy", "page /contact",
            "page /news", "page /magazine", "page /news/{Id}", "GET /news.atom", "GET /pictures/{hash}.webp",
            "page /library", "page /library/{Id}", "page /library/{Id}/{EditionNumber}", "page /library/{Id}/{EditionNumber}/{Paragraph}",
            "page /fppc", "GET /fppc/{number}.pdf",
            "page /apply", "page /roadmap",
            "GET /sitemap.xml", "GET /robots.txt"),
        new("any", ActorKinds.Staff, ArticleRefusals.OnlyStaff,
            "page /admin/front", "page /admin/front/write", "page /admin/rounds", "page /admin/filings", "page /admin/library"),
        new("any", Relations.Everyone, KernelRefusals.NoStanding,
            "page /apply/{Id}", "page /appointments", "page /appointments/{Id}/{Desk}"),
    ];
}
