using System.Globalization;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.WebUtilities;

namespace CalCities.Collab.Search;

/// <summary>The results of a search, for what this person may read at this moment. All of its state is its address.</summary>
public sealed partial class SearchPage
{
    private const int MaxPageMatches = 6;

    private static readonly (string Key, string Name, int Days)[] Periods =
        [("", "Any time", 0), ("week", "Past week", 7), ("month", "Past month", 31), ("year", "Past year", 366)];

    private SearchResults? results;
    private List<PageMatch> pages = [];

    [Inject] private SearchQueries Queries { get; set; } = null!;
    [Inject] private Groups.GroupQueries Groups { get; set; } = null!;

    /// <summary>Links repeat it, so it is cut where search would cut it; one more character lets search say so.</summary>
    private string Text => string.Concat(Asked("q").Trim().Take(SearchQuery.MaxLength + 1));

    private SearchKind? Kind => SearchWords.KindOf(Asked("kind"));
    private string Period => Array.Find(Periods, period => period.Key == Asked("since")).Key ?? "";
    private bool IsExact => Asked("exact").Length > 0;
    private IEnumerable<(string, string, bool)> KindChoices =>
    [
        ("All", Address(kind: null, Period, IsExact), Kind is null),
        .. results!.Groups.OrderBy(group => group.Kind).Select(group =>
            ($"{SearchWords.Many(group.Kind)} {SearchWords.Count(group)}", Address(group.Kind, Period, IsExact), group.Kind == Kind)),
    ];

    private IEnumerable<(string, string, bool)> PeriodChoices =>
        Periods.Select(period => (period.Name, Address(Kind, period.Key, IsExact), period.Key == Period));

    private string Summary
    {
        get
        {
            var shown = results!.Groups.Where(group => Kind is null || group.Kind == Kind).ToList();
            var (count, more) = (shown.Sum(group => group.Count) + pages.Count, shown.Exists(group => group.IsCut) ? "+" : "");
            if (results.Reading.Query.Terms.IsEmpty)
                return "Type a word or a bill’s number, such as housing or AB 306.";
            if (count > 0)
                return string.Create(CultureInfo.InvariantCulture, $"{count:N0}{more} {Plural.Word(count, "result")}");
            return Kind is not null || Period.Length > 0
                ? "Nothing found with these filters. Choose All and Any time, or try other words."
                : "Nothing found. Try other words, or the words that the Legislature would use.";
        }
    }

    protected override async Task Load()
    {
        if (Viewer is null || Text.Length == 0)
            return;
        var days = Array.Find(Periods, period => period.Key == Period).Days;
        var request = new SearchRequest(Text, Kind, PageNumber)
        {
            Since = days > 0 ? California.Day(Now).AddDays(-days) : null,
            IsExact = IsExact,
        };
        results = await Queries.Find(Viewer.Profile, request, Http.RequestAborted);
        if (Kind is null && days == 0)
            pages = [.. PageMatches.For(Viewer.Profile, await Groups.All(), Text).Take(MaxPageMatches)];
    }

    private static int Pages(SearchGroup group) => (group.Count + SearchQueries.PageSize - 1) / SearchQueries.PageSize;

    private string Address(SearchKind? kind, string period, bool isExact, int page = 1) => QueryHelpers.AddQueryString("/search",
        new Dictionary<string, string?>(StringComparer.Ordinal)
        {
            ["q"] = Text,
            ["kind"] = kind is { } chosen ? SearchWords.KeyOf(chosen) : null,
            ["since"] = period.Length > 0 ? period : null,
            ["exact"] = isExact ? "1" : null,
            ["page"] = page > 1 ? page.ToString(CultureInfo.InvariantCulture) : null,
        });
}
