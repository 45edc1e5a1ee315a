using CalCities.Collab.Articles;

namespace CalCities.Collab.Front;

/// <summary>A month of the magazine: its cover story, then the other articles in the order in which they were published.</summary>
public sealed record MagazineIssue(DateOnly Month, ImmutableArray<ArticleRow> Contents)
{
    public ArticleRow Cover => Contents[0];

    public string Name => ArticleWords.NameOfIssue(Month);

    public string Address => ArticleWords.AddressOfIssue(Month);

    /// <summary>The cover story is the one that staff marked last, or else the first with a picture. Null without articles.</summary>
    public static MagazineIssue? Of(DateOnly month, IEnumerable<ArticleRow> articles)
    {
        var all = articles.OrderBy(row => row.Published).ToList();
        var cover = all.Where(row => row.Text.IsCoverStory).MaxBy(row => row.Changed)
            ?? all.Find(row => row.Picture is not null) ?? all.FirstOrDefault();
        return cover is null ? null : new(month, [cover, .. all.Where(row => row.Id != cover.Id)]);
    }

    /// <summary>The latest whose month has begun, so that staff can fill the next one; or else the first to come.</summary>
    public static DateOnly? Current(IEnumerable<DateOnly> months, DateOnly today) =>
        months.OrderBy(month => (month > today, Math.Abs(today.DayNumber - month.DayNumber))).Cast<DateOnly?>().FirstOrDefault();
}
