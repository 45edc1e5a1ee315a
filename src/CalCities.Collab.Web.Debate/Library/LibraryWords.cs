using CalCities.Collab.Voting;

namespace CalCities.Collab.Library;

/// <summary>How the library's parts are named on pages and on paper.</summary>
public static class LibraryWords
{
    public static string Of(Shelf shelf) => shelf switch
    {
        Shelf.Bylaws => "Bylaws",
        Shelf.StandingPolicies => "Standing policies",
        _ => "Event and meeting policies",
    };

    /// <summary>"Edition 2, adopted May 6, 2026".</summary>
    public static string Of(EditionHead edition) =>
        FormattableString.Invariant($"Edition {edition.Number}, {(edition.IsRevision ? "as of" : "adopted")} ")
        + California.Date(edition.Adopted);

    /// <summary>"Bylaws 7.3, as adopted May 6, 2026".</summary>
    public static string Of(Passage passage) =>
        $"{passage.Edition.Title} {passage.Address.Number}, as {(passage.Edition.IsRevision ? "of" : "adopted")} "
        + California.Date(passage.Edition.Adopted);

    /// <summary>"On May 6, 2026, the Board of Directors voted 27–8 to amend it."</summary>
    public static string Of(BookChange change)
    {
        var (vote, day) = (change.Vote, California.Date(change.Vote.At));
        if (change.IsReversal)
            return $"The vote of {day} no longer stands, but staff had published an edition since. This change takes the vote back.";
        var action = vote.Moved.Action switch { PolicyAction.Add => "add", PolicyAction.Amend => "amend", _ => "repeal" };
        var paper = vote.IsFromPaper ? $" The vote was {Voting.DecisionWords.FromPaper}." : "";
        return $"On {day}, the {vote.Body} voted {$"{vote.Count} to".TrimStart()} {action} it.{paper}";
    }

    /// <summary>Empty for a vote that the book simply followed.</summary>
    public static string StateOf(BookChange change) => change switch
    {
        { State: BookChangeState.Undone, IsReversal: true } => "Since then, the vote stands again.",
        { State: BookChangeState.Undone } => "That vote no longer stands in these words.",
        { State: BookChangeState.Held, IsReversal: true } => "It is waiting for league staff.",
        { State: BookChangeState.Held } => "The book has changed in the meantime, so this is waiting for league staff.",
        { State: BookChangeState.SetAside, Ruling: { } by } => $"League staff set this change aside on {California.Date(by.At)}.",
        { Ruling: { } by } => $"League staff applied this change on {California.Date(by.At)}.",
        _ => "",
    };
}
