namespace CalCities.Collab.Articles;

/// <summary>Everything that can have happened to an article. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record ArticleEvent
{
    [Kind("articles.published.v1")]
    public sealed record Published(ArticleText Text) : ArticleEvent;

    [Kind("articles.taken-down.v1")]
    public sealed record TakenDown : ArticleEvent;
}
