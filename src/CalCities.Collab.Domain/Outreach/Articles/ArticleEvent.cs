namespace CalCities.Collab.Articles;

/// <summary>Everything that can have happened to an article. Kinds are added, never changed: the log keeps them for ever.</summary>
[GenerateSerializer, Alias("articles.event")]
public abstract record ArticleEvent
{
    private ArticleEvent() { }

    [GenerateSerializer, Immutable, Alias("articles.published.v1")]
    public sealed record Published(ArticleText Text) : ArticleEvent;

    [GenerateSerializer, Immutable, Alias("articles.taken-down.v1")]
    public sealed record TakenDown : ArticleEvent;
}
