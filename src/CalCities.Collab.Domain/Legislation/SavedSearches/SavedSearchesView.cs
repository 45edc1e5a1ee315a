using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.SavedSearches;

/// <summary>A search that a member saved, with the bills that it is known to match.</summary>
/// <param name="AsOf">The log position of the latest check that changed anything; 0 before the first.</param>
/// <param name="Finds">The latest bills that it found, the newest first.</param>
/// <param name="FindCount">How many it has found in all.</param>
public sealed record SavedSearch(
    int Number, string Text, long AsOf, ImmutableHashSet<BillId> Matches, bool IsPaused, ImmutableArray<DatedFind> Finds, int FindCount);

public sealed record DatedFind(FoundBill Found, DateTimeOffset At);

/// <summary>A member's saved searches, the newest first. Deciding and pages need the same.</summary>
public sealed record SavedSearchesView(string Owner, ImmutableArray<SavedSearch> Searches, int LastNumber)
    : IView<SavedSearchesView, SavedSearchEvent>
{
    public static SavedSearchesView Blank(StreamId stream) => new(stream.Key, [], 0);

    public static SavedSearchesView Fold(SavedSearchesView view, Recorded<SavedSearchEvent> recorded) => recorded.Event switch
    {
        SavedSearchEvent.Saved e => new(recorded.Stream.Key, [new(e.Number, e.Text, 0, [], false, [], 0), .. view.Searches], e.Number),
        SavedSearchEvent.Removed e => view with { Searches = view.Searches.RemoveAll(search => search.Number == e.Number) },
        SavedSearchEvent.Checked e => view.Change(e.Number, search =>
            search with { AsOf = e.AsOf, Matches = search.Matches.Except(e.Left).Union(e.Entered), IsPaused = false }),
        SavedSearchEvent.Found e => view.Change(e.Number, search => WithFinds(search, e, recorded.Time)),
        SavedSearchEvent.Paused e => view.Change(e.Number, search => search with { AsOf = e.AsOf, IsPaused = true }),
    };

    public SavedSearch? Find(int number) => Searches.FirstOrDefault(search => search.Number == number);

    /// <summary>Case and spacing make no other search.</summary>
    public SavedSearch? Find(string text)
    {
        var line = PlainText.Line(text);
        return Searches.FirstOrDefault(search => search.Text.Equals(line, StringComparison.OrdinalIgnoreCase));
    }

    private static SavedSearch WithFinds(SavedSearch search, SavedSearchEvent.Found found, DateTimeOffset at) => search with
    {
        Finds = [.. found.Bills.Select(bill => new DatedFind(bill, at)).Concat(search.Finds).Take(SavedSearchDecider.MaxListed)],
        FindCount = search.FindCount + found.Count,
    };

    private SavedSearchesView Change(int number, Func<SavedSearch, SavedSearch> change) =>
        this with { Searches = [.. Searches.Select(search => search.Number == number ? change(search) : search)] };
}

/// <inheritdoc cref="SavedSearchRights"/>
public sealed class SavedSearchVisibility : IVisibility<SavedSearchesView, SavedSearchEvent>
{
    public static SavedSearchesView? For(Viewer viewer, SavedSearchesView view) =>
        SavedSearchRights.Own.Allows(SavedSearchRights.To(viewer.Member, view.Owner)) ? view : null;

    public static Recorded<SavedSearchEvent>? For(Viewer viewer, SavedSearchesView view, Recorded<SavedSearchEvent> recorded) =>
        For(viewer, view) is null ? null : recorded;
}
