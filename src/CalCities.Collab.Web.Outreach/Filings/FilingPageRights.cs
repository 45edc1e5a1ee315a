using CalCities.Collab.Articles;
using CalCities.Collab.Security;

namespace CalCities.Collab.Filings;

/// <summary>Who may read filings and post them.</summary>
internal sealed class FilingPageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.Anyone, WebRefusals.NotFound, "page /fppc", "GET /fppc/{number}.pdf"),
        new("any", ActorKinds.Staff, ArticleRefusals.OnlyStaff, "page /admin/filings"),
    ];
}
