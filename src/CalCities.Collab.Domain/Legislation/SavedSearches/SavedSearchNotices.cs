using System.Globalization;
using CalCities.Collab.Following;
using CalCities.Collab.Inbox;
using CalCities.Collab.Notices;
using static CalCities.Collab.Notices.NoticeAction;

namespace CalCities.Collab.SavedSearches;

/// <summary>Tells a search's owner what each check found, in one notice.</summary>
public sealed class SavedSearchNotices : INoticeRules<SavedSearchEvent>
{
    /// <summary>As many numbers as fit an excerpt, with their labels.</summary>
    private const int MaxNamed = 8;

    public static readonly NoticeType Found = new("search-found", InboxKind.Searches, NoticeType.AnyMember) { StandsAlone = true };

    public static readonly NoticeType Paused = new("search-paused", InboxKind.Searches, NoticeType.AnyMember) { StandsAlone = true };

    public static int Version => 2;

    public static IEnumerable<NoticeAction> When(Recorded<SavedSearchEvent> recorded)
    {
        var (owner, subject) = (Audience.Of(new MemberId(recorded.Stream.Key)), SubjectId.Of(recorded.Stream));
        return recorded.Event switch
        {
            SavedSearchEvent.Found { Count: 1, Bills: [var one] } e =>
                [new Notify(owner, new(Found, subject, e.Text, Sentence(one, Quoted(e.Text)), AddressOf(one))
                {
                    Excerpt = Notice.Shorten(one.Subject),
                })],
            SavedSearchEvent.Found e =>
                [new Notify(owner, new(Found, subject, e.Text, Sentence(e), AddressOf(e.Number)) { Excerpt = Notice.Shorten(Names(e)) })],
            SavedSearchEvent.Paused e =>
                [new Notify(owner, new(Paused, subject, e.Text,
                    $"Your saved search {Quoted(e.Text)} matches too many bills and is paused. Save a narrower one.",
                    AddressOf(e.Number)))],
            _ => [],
        };
    }

    /// <summary>The same word in notices and on the page.</summary>
    public static string LabelOf(MatchReason reason) => reason switch
    {
        MatchReason.Replaced => "Gut and amend",
        MatchReason.Amended => "Amended",
        MatchReason.New => "New",
        _ => "Updated",
    };

    /// <summary>A phrase has its quotes already.</summary>
    public static string Quoted(string text) => text is ['"' or '“', .., '"' or '”'] ? text : $"“{text}”";

    private static string Sentence(FoundBill found, string search) => found.Reason switch
    {
        MatchReason.Replaced => $"{found.Name()} was gutted and amended, and now matches your saved search {search}.",
        MatchReason.Amended => $"{found.Name()} was amended and now matches your saved search {search}. See what changed.",
        MatchReason.New => $"{found.Name()} is new and matches your saved search {search}.",
        _ => $"{found.Name()} was updated and now matches your saved search {search}.",
    };

    private static string Sentence(SavedSearchEvent.Found found) => string.Create(CultureInfo.InvariantCulture,
        $"{found.Count:N0} more bills match your saved search {Quoted(found.Text)}.");

    private static string Names(SavedSearchEvent.Found found)
    {
        var groups = from bill in found.Bills.Take(MaxNamed)
                     group bill.Name() by bill.Reason into names
                     select $"{LabelOf(names.Key)}: {string.Join(", ", names)}.";
        var rest = found.Count - MaxNamed;
        return string.Join(' ', rest > 0 ? groups.Append(string.Create(CultureInfo.InvariantCulture, $"And {rest:N0} more.")) : groups);
    }

    private static string AddressOf(FoundBill found) =>
        found.Reason == MatchReason.Amended ? $"/bills/{found.Bill}/changes" : $"/bills/{found.Bill}";

    private static string AddressOf(int number) => string.Create(CultureInfo.InvariantCulture, $"/search/saved?search={number}");
}
