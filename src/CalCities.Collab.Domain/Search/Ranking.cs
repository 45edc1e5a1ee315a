using System.Collections.Immutable;
using System.Globalization;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Search;

/// <summary>A passage that matched, with its document. Names is a heading's text, and empty for other passages.</summary>
public sealed record Candidate(long Id, SearchKind Kind, SearchField Field, string Address, string Title, string Names, DateOnly? Day)
{
    public BillId? Bill { get; init; }

    /// <summary>The league has a position on this bill.</summary>
    public bool HasPosition { get; init; }
}

/// <summary>Puts the candidates of one kind in order.</summary>
public static class Ranking
{
    /// <summary>
    /// One candidate for each address, the best first: by field, then the later session, the closer title, the league's position and the
    /// later day. Where a search needs only some of its terms, headings with the rarer ones come first.
    /// </summary>
    public static ImmutableArray<Candidate> Of(IEnumerable<Candidate> candidates, SearchQuery query)
    {
        var judged = candidates.DistinctBy(one => (one.Address, one.Field)).Select(one => Judge(one, query)).ToList();
        var holders = query.Terms.Select((_, place) => judged.Count(one => one.Terms.Contains(place))).ToArray();
        var isRelaxed = query.Needed < query.Terms.Length;
        var ranked = from one in judged
                     let candidate = one.Candidate
                     let rarity = isRelaxed ? one.Terms.Sum(place => 1_000_000 / holders[place]) : 0
                     orderby candidate.Field != SearchField.Number, rarity descending, candidate.Field, SessionOf(candidate) descending,
                         one.Closeness descending, candidate.HasPosition descending, candidate.Day descending
                     select candidate;
        return [.. ranked.DistinctBy(one => one.Address, StringComparer.Ordinal)];
    }

    private static int SessionOf(Candidate one) => one is { Kind: SearchKind.Bill, Bill: { } bill } ? FirstYearOf(bill) : 0;

    /// <summary>The first year of a bill's session; 0 for an id that is no bill's.</summary>
    public static int FirstYearOf(BillId bill) =>
        bill.Value.Length > 4 && int.TryParse(bill.Value.AsSpan(0, 4), CultureInfo.InvariantCulture, out var year) ? year : 0;

    private static Judged Judge(Candidate one, SearchQuery query)
    {
        if (one.Field != SearchField.Title)
            return new(one, [], 0);
        var (title, names) = (Analyzer.Words(one.Title), Analyzer.Words(one.Names));
        var inTitle = query.Terms.Select(term => term.MatchesIn(title, isHeading: true).ToList()).ToList();
        var inNames = query.Terms.Select(term => term.MatchesIn(names, isHeading: true).ToList()).ToList();
        int[] terms = [.. Enumerable.Range(0, query.Terms.Length).Where(place => inTitle[place].Count + inNames[place].Count > 0)];
        if (inTitle.Count(matches => matches.Count > 0) >= query.Needed)
            return new(one, terms, Closeness(inTitle.FindAll(matches => matches.Count > 0), title));
        var isExact = terms.All(place => inTitle[place].Concat(inNames[place]).Any(match => match.IsExact));
        return new(one with { Field = SearchField.Names }, terms, isExact ? 1 : 0);
    }

    /// <summary>The words as they were typed count most, then their order, then that the title says nothing else.</summary>
    private static int Closeness(List<List<TermMatch>> matches, IReadOnlyList<Word> title)
    {
        var isExact = matches.TrueForAll(term => term.Exists(match => match.IsExact));
        var isInRow = matches.Zip(matches.Skip(1)).All(pair =>
            pair.First.Exists(one => pair.Second.Exists(next => next.First - one.First - one.Count is >= 0 and <= 1)));
        var covered = matches.SelectMany(term => term).SelectMany(match => Enumerable.Range(match.First, match.Count)).ToHashSet();
        var isWhole = title.Index().All(word => word.Item.Bill is not null || covered.Contains(word.Index));
        return (isExact ? 4 : 0) + (isInRow ? 2 : 0) + (isWhole ? 1 : 0);
    }

    /// <summary>Terms: the places in the query of those that its heading has.</summary>
    private sealed record Judged(Candidate Candidate, int[] Terms, int Closeness);
}
