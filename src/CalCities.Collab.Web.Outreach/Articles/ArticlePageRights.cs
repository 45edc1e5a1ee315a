namespace CalCities.Collab.Articles;

/// <summary>Who may edit the public pages.</summary>
internal sealed class ArticlePageRights : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", ActorKinds.Staff, ArticleRefusals.OnlyStaff, "page /admin/front", "page /admin/front/write"),
    ];
}
