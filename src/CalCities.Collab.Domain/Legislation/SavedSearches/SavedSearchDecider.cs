using CalCities.Collab.BillNumbers;

namespace CalCities.Collab.SavedSearches;

/// <summary>The rules of saved searches. A bill is news when it changed and matches now, but did not before.</summary>
public sealed class SavedSearchDecider : IDecider<SavedSearchesView, SavedSearchCommand, SavedSearchEvent>
{
    /// <summary>Each is run again after every import.</summary>
    public const int MaxSearches = 25;

    public const int MaxTextLength = 200;

    /// <summary>The bills that a check names, and that a search's page lists. A session's first import can bring hundreds.</summary>
    public const int MaxListed = 100;

    public static SavedSearchesView Initial { get; } = new("", [], 0);

    public static Decision<SavedSearchEvent> Decide(SavedSearchesView state, SavedSearchCommand command, DecisionContext context)
    {
        if (Validate(command, context) is { } refusal)
            return refusal;
        return command switch
        {
            SavedSearchCommand.Save c => Save(state, PlainText.Line(c.Text)),
            SavedSearchCommand.Remove c when state.Find(c.Number) is null => Decision<SavedSearchEvent>.Accept(),
            SavedSearchCommand.Remove c => new SavedSearchEvent.Removed(c.Number),
            SavedSearchCommand.Check c => Check(state.Find(c.Number), c),
            SavedSearchCommand.Pause c => Pause(state.Find(c.Number), c.AsOf),
        };
    }

    public static SavedSearchesView Fold(SavedSearchesView state, Recorded<SavedSearchEvent> recorded) =>
        SavedSearchesView.Fold(state, recorded);

    /// <summary>Whether it has a word, and is short enough.</summary>
    public static bool CanBeSaved(string? text) =>
        PlainText.Line(text) is { Length: <= MaxTextLength } line && line.Any(char.IsLetterOrDigit);

    private static Refusal? Validate(SavedSearchCommand command, DecisionContext context)
    {
        if (command is SavedSearchCommand.Check or SavedSearchCommand.Pause)
            return SavedSearchRights.Check.Validate(Relations.Of(context.Actor));
        return SavedSearchRights.Own.Validate(SavedSearchRights.To((context.Actor as Actor.Person)?.Member, context.To.Key));
    }

    private static Decision<SavedSearchEvent> Save(SavedSearchesView state, string text)
    {
        if (!CanBeSaved(text))
            return SavedSearchRefusals.BadText;
        if (state.Find(text) is not null)
            return Decision<SavedSearchEvent>.Accept();
        if (state.Searches.Length >= MaxSearches)
            return SavedSearchRefusals.TooMany;
        return new SavedSearchEvent.Saved(state.LastNumber + 1, text);
    }

    private static Decision<SavedSearchEvent> Check(SavedSearch? search, SavedSearchCommand.Check check)
    {
        // Another host may have been faster, with a later look at the bills.
        if (search is null || check.AsOf <= search.AsOf)
            return Decision<SavedSearchEvent>.Accept();
        var matches = check.Matches.ToImmutableHashSet();
        var (entered, left) = (matches.Except(search.Matches), search.Matches.Except(matches));
        if (entered.IsEmpty && left.IsEmpty && search is { IsPaused: false, AsOf: > 0 })
            return Decision<SavedSearchEvent>.Accept();

        var noted = new SavedSearchEvent.Checked(search.Number, check.AsOf, InOrder(entered), InOrder(left));
        var news = check.Changed.Where(found => entered.Contains(found.Bill)).OrderBy(found => found.Reason)
            .ThenBy(found => found.Bill.Number?.Measure, StringComparer.Ordinal).ThenBy(found => found.Bill.Number?.Number).ToList();
        if (news.Count == 0)
            return noted;
        return Decision<SavedSearchEvent>.Accept(
            noted, new SavedSearchEvent.Found(search.Number, search.Text, news.Count, [.. news.Take(MaxListed)]));
    }

    private static Decision<SavedSearchEvent> Pause(SavedSearch? search, long asOf)
    {
        if (search is null || search.IsPaused || asOf <= search.AsOf)
            return Decision<SavedSearchEvent>.Accept();
        return new SavedSearchEvent.Paused(search.Number, search.Text, asOf);
    }

    private static ImmutableArray<BillId> InOrder(IEnumerable<BillId> bills) =>
        [.. bills.OrderBy(bill => bill.Value, StringComparer.Ordinal)];
}
