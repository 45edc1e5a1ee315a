namespace CalCities.Collab.Articles;

/// <summary>Everything that can be asked of an article.</summary>
public closed record ArticleCommand : ICommand
{
    /// <summary>Revision: the one that the writer began from, 0 for a new article.</summary>
    [Kind("articles.publish")]
    public sealed record Publish(ArticleText Text, long Revision) : ArticleCommand;

    /// <summary>The public no longer sees it; staff can publish it again.</summary>
    [Kind("articles.take-down")]
    public sealed record TakeDown : ArticleCommand;
}
