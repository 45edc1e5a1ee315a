using System.Globalization;

namespace CalCities.Collab.Search;

/// <summary>How search's kinds and fields are named on pages and in addresses.</summary>
internal static class SearchWords
{
    private static readonly (SearchKind Kind, string Key, string One, string Many)[] Kinds =
    [
        (SearchKind.Bill, "bills", "Bill", "Bills"),
        (SearchKind.Discussion, "discussions", "Discussion", "Discussions"),
        (SearchKind.Meeting, "meetings", "Meeting", "Meetings"),
        (SearchKind.Resolution, "resolutions", "Resolution", "Resolutions"),
        (SearchKind.Election, "elections", "Election", "Elections"),
        (SearchKind.Library, "library", "Library", "Library"),
        (SearchKind.Briefing, "briefings", "Briefing", "Briefings"),
        (SearchKind.City, "cities", "City", "Cities"),
        (SearchKind.Person, "people", "Person", "People"),
    ];

    public static string KeyOf(SearchKind kind) => Row(kind).Key;

    public static string One(SearchKind kind) => Row(kind).One;

    public static string Many(SearchKind kind) => Row(kind).Many;

    public static SearchKind? KindOf(string? key) =>
        Kinds.Where(row => row.Key == key).Select(row => (SearchKind?)row.Kind).FirstOrDefault();

    public static string Count(SearchGroup group) =>
        string.Create(CultureInfo.InvariantCulture, $"{group.Count:N0}{(group.IsCut ? "+" : "")}");

    /// <summary>Names the place that an excerpt is from; empty where that is plain to see.</summary>
    public static string Place(SearchHit hit) => (hit.Kind, hit.Field) switch
    {
        (_, SearchField.Summary) => "Staff’s summary",
        (_, SearchField.Digest) => "Digest",
        (_, SearchField.Coauthors) => "Coauthors",
        (SearchKind.Bill, SearchField.Text) => "Bill text",
        _ => "",
    };

    public static string Plain(IEnumerable<TextRun> runs) => string.Concat(runs.Select(run => run.Text));

    private static (SearchKind Kind, string Key, string One, string Many) Row(SearchKind kind) =>
        Array.Find(Kinds, row => row.Kind == kind);
}
