using CalCities.Collab.Articles;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Front;

/// <summary>A page of the front door, which anyone may read.</summary>
public abstract class FrontPage : StaticPage
{
    [Inject] protected ArticleQueries Articles { get; set; } = null!;

    /// <summary>Null unless staff are looking.</summary>
    protected string? ForStaff(string address) => ArticleRights.MayWrite(Viewer) ? address : null;

    protected string? EditOf(ArticleId id) => ForStaff(ArticleWords.EditOf(id));

    protected async Task<ArticleText> TextOf(StandingPage page) => (await Articles.Find(page.Id))?.Text ?? page.AtFirst;

    /// <summary>By year, the latest first, and in the Board's order.</summary>
    protected async Task<ILookup<int, ArticleRow>> Priorities() => (await Articles.Published(ArticleKind.Priority))
        .OrderBy(row => (-row.Text.Priority!.Year, row.Text.Priority.Rank)).ToLookup(row => row.Text.Priority!.Year);

    protected async Task<MagazineIssue?> IssueOf(DateOnly? month) =>
        month is { } first ? MagazineIssue.Of(first, await Articles.InIssue(first)) : null;
}
