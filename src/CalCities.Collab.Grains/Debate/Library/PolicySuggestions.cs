using CalCities.Collab.Search;

namespace CalCities.Collab.Library;

/// <summary>Ranks policies by the words that they share with a bill's subject. A rare word counts for more.</summary>
public static class PolicySuggestions
{
    private static readonly HashSet<string> Common = StemsOf(
        "a act an and as at by california city for from government in law league local of on or program public state the to with "
        + "agency department requirement system");

    private static readonly Memo<Edition, List<(Passage Passage, HashSet<string> Stems)>> Known = new();

    public static IEnumerable<Passage> For(string subject, IEnumerable<Edition> books)
    {
        var policies = books.SelectMany(book => Known.Get(book, Stemmed)).ToList();
        var wanted = StemsOf(subject).Except(Common, StringComparer.Ordinal)
            .Select(stem => (Stem: stem, Uses: policies.Count(policy => policy.Stems.Contains(stem)))).ToList();
        return from policy in policies
               let score = wanted.Where(word => policy.Stems.Contains(word.Stem)).Sum(word => 1 + int.Log2(policies.Count / word.Uses))
               where score > 0
               orderby score descending
               select policy.Passage;
    }

    private static List<(Passage Passage, HashSet<string> Stems)> Stemmed(Edition book) =>
        [.. book.Passages.Where(passage => passage.IsPolicy).Select(one => (one, StemsOf($"{one.Label.Section} {one.Words}")))];

    private static HashSet<string> StemsOf(string text) => Analyzer.Words(text).Select(word => word.Stem).ToHashSet(StringComparer.Ordinal);
}
