using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.SavedSearches;

/// <summary>Everything that can be asked of a member's saved searches.</summary>
public closed record SavedSearchCommand : ICommand
{
    [Kind("searches.save")]
    public sealed record Save(string Text) : SavedSearchCommand;

    [Kind("searches.remove")]
    public sealed record Remove(int Number) : SavedSearchCommand;

    /// <summary>The hub reports what a search matches at a log position, and which of those changed since it last looked.</summary>
    [Kind("searches.check")]
    public sealed record Check(int Number, long AsOf, ImmutableArray<BillId> Matches, ImmutableArray<FoundBill> Changed)
        : SavedSearchCommand;

    /// <summary>The hub reports that a search matches more bills than it can list.</summary>
    [Kind("searches.pause")]
    public sealed record Pause(int Number, long AsOf) : SavedSearchCommand;
}
