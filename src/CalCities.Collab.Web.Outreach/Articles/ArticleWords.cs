using System.Globalization;

namespace CalCities.Collab.Articles;

/// <summary>What articles are called, and where they are.</summary>
internal static class ArticleWords
{
    public const string Magazine = "Western City";

    public static string Of(ArticleKind kind) => kind switch
    {
        ArticleKind.News => "news story",
        ArticleKind.Magazine => "magazine article",
        ArticleKind.Priority => "priority",
        ArticleKind.Contact => "contact",
        ArticleKind.Win => "win",
        _ => "page",
    };

    /// <summary>A standing page knows its own.</summary>
    public static string AddressOf(ArticleId id, ArticleKind kind) => kind switch
    {
        ArticleKind.Priority => $"/priorities/{id}",
        ArticleKind.Contact => "/contact",
        ArticleKind.Win => $"/delivers/{id}",
        _ => $"/news/{id}",
    };

    public static string Address(this ArticleRow row) => AddressOf(row.Id, row.Text.Kind);

    /// <summary>"Dec 3, 2026", or "Western City, December 2026".</summary>
    public static string Dateline(this ArticleRow row) =>
        row.Text.Kind == ArticleKind.Magazine ? $"{Magazine}, {NameOfIssue(row.Issue)}" : California.Date(row.Published);

    /// <summary>"December 2026".</summary>
    public static string NameOfIssue(DateOnly month) => month.ToString("MMMM yyyy", CultureInfo.InvariantCulture);

    public static string AddressOfIssue(DateOnly month) => FormattableString.Invariant($"/magazine?issue={month:yyyy-MM}");

    public static string EditOf(ArticleId id) => $"/admin/front/write?id={id}";

    public static string New(ArticleKind kind) => $"/admin/front/write?kind={kind}";

    /// <summary>From its first title, so that links go on working when that is changed.</summary>
    public static IEnumerable<string> IdsOfNew(ArticleText text, DateOnly today, string draft) =>
        Slug.Choices(text.Title, draft).Select(slug => text switch
        {
            { Kind: ArticleKind.Priority, Priority.Year: > 0 and var year } => FormattableString.Invariant($"{year}-{slug}"),
            { Kind: ArticleKind.Win } => $"won-{slug}",
            { Kind: ArticleKind.Contact } => $"contact.{slug}",
            _ => FormattableString.Invariant($"{today:yyyy-MM-dd}-{slug}"),
        });
}
