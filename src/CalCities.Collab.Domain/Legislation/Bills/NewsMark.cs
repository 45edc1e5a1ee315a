using System.Collections.Immutable;

namespace CalCities.Collab.Bills;

/// <summary>A change of a bill, as a read mark names it.</summary>
[GenerateSerializer, Immutable, Alias("bills.marked-news")]
public sealed record MarkedNews(BillId Bill, string Key, DateOnly Day)
{
    public static MarkedNews Of(BillId bill, BillNews news) => new(bill, news.Key, news.Day.GetValueOrDefault());
}

/// <summary>
/// How far a member has read the changes of their bills: all before a day, and of the later ones those that are named. An extract can be
/// days late, so the day alone would hide what arrives afterward.
/// </summary>
[GenerateSerializer, Immutable, Alias("bills.news-mark")]
public sealed record NewsMark(DateOnly From, ImmutableArray<MarkedNews> Read)
{
    /// <summary>After a longer absence, the report is the better way to catch up.</summary>
    public const int MaxDays = 90;

    /// <summary>Two busy weeks of 1,000 bills. Beyond it, the oldest days count as read.</summary>
    public const int MaxRead = 10_000;

    /// <summary>Someone's first look goes back as far as a notice would.</summary>
    public static NewsMark First(DateOnly today) => new(BillNews.OldestOn(today), []);

    /// <summary>The first day whose changes can still be unread.</summary>
    public DateOnly Since(DateOnly today) => Later(From, today.AddDays(-MaxDays));

    /// <summary>Tells whether a change is unread.</summary>
    public Func<BillId, BillNews, bool> Unread(DateOnly today)
    {
        var (since, read) = (Since(today), Read.Select(news => (news.Bill, news.Key)).ToHashSet());
        return (bill, news) => news.Day >= since && !read.Contains((bill, news.Key));
    }

    /// <summary>The mark of someone who has read some changes and left others.</summary>
    public static NewsMark Of(IEnumerable<MarkedNews> read, IEnumerable<MarkedNews> left, DateOnly today) =>
        new(left.Select(news => news.Day).Append(BillNews.OldestOn(today)).Min(), [.. read]);

    /// <summary>What either mark has read, so that two tabs never undo each other.</summary>
    public NewsMark Plus(NewsMark other)
    {
        var all = Read.Concat(other.Read).Distinct().OrderByDescending(news => news.Day).ToList();
        var from = Later(Later(From, other.From), all.Count > MaxRead ? all[MaxRead].Day.AddDays(1) : default);
        return new(from, [.. all.Where(news => news.Day >= from)]);
    }

    private static DateOnly Later(DateOnly one, DateOnly other) => one > other ? one : other;
}
