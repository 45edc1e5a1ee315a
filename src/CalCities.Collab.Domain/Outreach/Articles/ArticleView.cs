namespace CalCities.Collab.Articles;

/// <summary>An article as it was last published, for deciding and for editing; no text before that.</summary>
public sealed record ArticleView(ArticleText? Text, long Revision, bool IsPublic) : IView<ArticleView, ArticleEvent>
{
    public static ArticleView Blank(StreamId stream) => ArticleDecider.Initial;

    public static ArticleView Fold(ArticleView view, Recorded<ArticleEvent> recorded) => recorded.Event switch
    {
        ArticleEvent.Published e => new(e.Text, recorded.Version, IsPublic: true),
        ArticleEvent.TakenDown => new(view.Text, recorded.Version, IsPublic: false),
    };
}

/// <inheritdoc cref="ArticleRights"/>
public sealed class ArticleVisibility : IVisibility<ArticleView, ArticleEvent>
{
    public static ArticleView? For(Viewer viewer, ArticleView view) => view.IsPublic || SeesAll(viewer) ? view : null;

    public static Recorded<ArticleEvent>? For(Viewer viewer, ArticleView view, Recorded<ArticleEvent> recorded) =>
        (view.IsPublic && recorded.Version == view.Revision) || SeesAll(viewer) ? recorded : null;

    private static bool SeesAll(Viewer viewer) => ArticleRights.SeeAll.Allows(Relations.Of(viewer.Profile));
}
