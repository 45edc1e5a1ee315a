using CalCities.Collab.Kernel;

namespace CalCities.Collab.Library;

/// <summary>How the library's parts are named on pages and on paper.</summary>
internal static class LibraryWords
{
    public static string Of(Shelf shelf) => shelf switch
    {
        Shelf.Bylaws => "Bylaws",
        Shelf.StandingPolicies => "Standing policies",
        _ => "Event and meeting policies",
    };

    /// <summary>"Edition 2, adopted May 6, 2026".</summary>
    public static string Of(EditionHead edition) =>
        FormattableString.Invariant($"Edition {edition.Number}, adopted {California.Date(edition.Adopted)}");

    /// <summary>"Bylaws 7.3, as adopted May 6, 2026".</summary>
    public static string Of(Passage passage) =>
        $"{passage.Edition.Title} {passage.Address.Number}, as adopted {California.Date(passage.Edition.Adopted)}";
}
