using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.SavedSearches;

/// <summary>What can have happened to a member's saved searches. Kinds are added, never changed: the log keeps them forever.</summary>
public closed record SavedSearchEvent
{
    /// <summary>A member's searches are numbered from 1, and no number is used twice.</summary>
    [Kind("searches.saved.v1")]
    public sealed record Saved(int Number, string Text) : SavedSearchEvent;

    [Kind("searches.removed.v1")]
    public sealed record Removed(int Number) : SavedSearchEvent;

    /// <summary>Bills began or ceased to match. It is no news by itself, and it ends a pause.</summary>
    [Kind("searches.checked.v1")]
    public sealed record Checked(int Number, long AsOf, ImmutableArray<BillId> Entered, ImmutableArray<BillId> Left) : SavedSearchEvent;

    /// <summary>The news of one check: how many bills, and the first of them.</summary>
    [Kind("searches.found.v1")]
    public sealed record Found(int Number, string Text, int Count, ImmutableArray<FoundBill> Bills) : SavedSearchEvent;

    /// <summary>It matches too many bills.</summary>
    [Kind("searches.paused.v1")]
    public sealed record Paused(int Number, string Text, long AsOf) : SavedSearchEvent;
}
