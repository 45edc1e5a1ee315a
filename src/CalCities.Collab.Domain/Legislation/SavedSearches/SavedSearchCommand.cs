using System.Collections.Immutable;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.SavedSearches;

/// <summary>Everything that can be asked of a member's saved searches.</summary>
[GenerateSerializer, Alias("searches.command")]
public abstract record SavedSearchCommand : ICommand
{
    private SavedSearchCommand() { }

    [GenerateSerializer, Immutable, Alias("searches.save")]
    public sealed record Save(string Text) : SavedSearchCommand;

    [GenerateSerializer, Immutable, Alias("searches.remove")]
    public sealed record Remove(int Number) : SavedSearchCommand;

    /// <summary>The hub reports what a search matches at a log position, and which of those changed since it last looked.</summary>
    [GenerateSerializer, Immutable, Alias("searches.check")]
    public sealed record Check(int Number, long AsOf, ImmutableArray<BillId> Matches, ImmutableArray<FoundBill> Changed)
        : SavedSearchCommand;

    /// <summary>The hub reports that a search matches more bills than it can list.</summary>
    [GenerateSerializer, Immutable, Alias("searches.pause")]
    public sealed record Pause(int Number, long AsOf) : SavedSearchCommand;
}
