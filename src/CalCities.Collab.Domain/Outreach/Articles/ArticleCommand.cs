using CalCities.Collab.Kernel;

namespace CalCities.Collab.Articles;

/// <summary>Everything that can be asked of an article.</summary>
[GenerateSerializer, Alias("articles.command")]
public abstract record ArticleCommand : ICommand
{
    private ArticleCommand() { }

    /// <summary>Revision: the one that the writer began from, 0 for a new article.</summary>
    [GenerateSerializer, Immutable, Alias("articles.publish")]
    public sealed record Publish(ArticleText Text, long Revision) : ArticleCommand;

    /// <summary>The public no longer sees it; staff can publish it again.</summary>
    [GenerateSerializer, Immutable, Alias("articles.take-down")]
    public sealed record TakeDown : ArticleCommand;
}
