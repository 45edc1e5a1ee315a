using CalCities.Collab.Articles;
using CalCities.Collab.PublicFrame;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Front;

/// <summary>A public page that shows articles.</summary>
public abstract class FrontPage : PublicPage
{
    [Inject] protected ArticleQueries Articles { get; set; } = null!;

    /// <summary>The address of the text's first picture, if it has one.</summary>
    protected static string? PictureOf(ArticleText text) =>
        ArticleText.PicturesIn(text.Body).Select(ArticleText.AddressOfPicture).FirstOrDefault();

    protected string? EditOf(ArticleId id) => ForStaff(ArticleWords.EditOf(id));

    protected async Task<ArticleText> TextOf(StandingPage page) => (await Articles.Find(page.Id))?.Text ?? page.AtFirst;

    /// <summary>By year, the latest first, and in the Board's order.</summary>
    protected async Task<ILookup<int, ArticleRow>> Priorities() => (await Articles.Published(ArticleKind.Priority))
        .OrderBy(row => (-row.Text.Priority!.Year, row.Text.Priority.Rank)).ToLookup(row => row.Text.Priority!.Year);

    protected async Task<MagazineIssue?> IssueOf(DateOnly? month) =>
        month is { } first ? MagazineIssue.Of(first, await Articles.InIssue(first)) : null;
}
