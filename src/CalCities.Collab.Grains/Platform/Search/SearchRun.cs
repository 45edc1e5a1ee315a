namespace CalCities.Collab.Search;

/// <summary>What a search found, and the query that found it. IsCorrected: it has other words than were typed.</summary>
internal sealed record SearchOutcome(SearchQuery Query, List<KindMatches> Matches, bool IsCorrected = false)
{
    /// <summary>Something has all the terms. A bill that was found by its number alone need not have the others.</summary>
    public bool HasAll => Matches.Exists(kind => kind.HasWords) || (Matches.Count > 0 && Query.IsOnlyNumbers);

    public SearchReading Reading(SearchScope scope)
    {
        var numbered = Matches.SelectMany(kind => kind.Ranked).Where(one => one.Field == SearchField.Number).ToList();
        var missing = Query.Numbers.RemoveAll(asked =>
            asked.Measure is null || numbered.Exists(one => asked.Names(one.Bill!.Value.Number!)));
        return new(Query, IsCorrected, scope.IsBehind) { Missing = missing };
    }
}

/// <summary>Answers one search. Where the words as typed find nothing, it tries them as beginnings, then corrected, then fewer.</summary>
internal sealed class SearchRun(CandidateReader reader, NameTable names, int maxPassages)
{
    /// <summary>Equally near spellings that are compared by how much they find.</summary>
    private const int MaxSpellings = 6;

    /// <summary>Enough matches to tell a common word from a rare one.</summary>
    private const int MaxCounted = 50;

    /// <summary>Only what has the words as they are, or their common names' meanings.</summary>
    public async Task<SearchOutcome> Strict(string? text) => await Ask(await Parse(text));

    public async Task<SearchOutcome> Forgiving(string? text)
    {
        var typed = await Strict(text);
        if (typed.HasAll || typed.Query.Terms.IsEmpty)
            return typed;
        if (typed.Query.AsPrefixes() is { } prefixes && await Ask(prefixes, SearchShelf.Headings) is { HasAll: true } begun)
            return begun;

        var corrections = await Corrections(typed.Query);
        if (corrections.Count > 0 && await Ask(await Parse(typed.Query, corrections)) is { HasAll: true } corrected)
            return corrected with { IsCorrected = true };
        if (typed.Query.Terms.Length == 1)
            return typed;

        // A correction that doesn't lead to all the words may have hit a real word that the hub lacks, such as "wire".
        corrections.RemoveAll(one => !Spelling.IsSmallSlip(one.Typed.Plain, one.Meant));
        var some = await Ask((await Parse(typed.Query, corrections)).Relaxed());
        return some.Matches.Count > 0 ? some with { IsCorrected = corrections.Count > 0 } : typed;
    }

    /// <summary>Headings that fit what was typed so far.</summary>
    public async Task<SearchOutcome> Unfinished(string? text) => await Ask((await Parse(text)).AsUnfinished(), SearchShelf.Headings);

    private async Task<SearchQuery> Parse(string? text)
    {
        var query = QueryParser.Parse(text, names);
        return query.WithCompounds(await reader.Known(query.CompoundParts()));
    }

    private async Task<SearchQuery> Parse(SearchQuery typed, List<(Word Typed, string Meant)> corrections) =>
        await Parse(typed.TextWith(corrections)) with { IsCut = typed.IsCut };

    private async Task<SearchOutcome> Ask(SearchQuery query, int lastLevel = SearchShelf.Texts) =>
        new(query, await reader.Find(query, maxPassages, lastLevel));

    /// <summary>The nearest known word for each that finds nothing.</summary>
    private async Task<List<(Word Typed, string Meant)>> Corrections(SearchQuery query)
    {
        List<(Word Typed, string Meant)> corrections = [];
        var known = await reader.Known(query.Terms.Select(term => term.Word?.Plain).OfType<string>());
        foreach (var term in query.Terms)
        {
            if (term.Word is not { IsSpelled: true } word || Spelling.MistakesIn(word.Plain) == 0 || known.Contains(word.Plain))
                continue;
            if (query.Terms.Length > 1 && await Count(query with { Terms = [term], Numbers = [] }) > 0)
                continue;
            if (await Commonest(Spelling.Nearest(word.Plain, names.Words.Concat(await reader.KnownLike(word.Plain)))) is { } meant)
                corrections.Add((word, meant));
        }

        return corrections;
    }

    private async Task<string?> Commonest(IReadOnlyList<string> spellings)
    {
        if (spellings is [var only])
            return only;
        var (best, most) = ((string?)null, 0);
        foreach (var spelling in spellings.Take(MaxSpellings))
        {
            var count = await Count(QueryParser.Parse(spelling, names));
            if (count > most)
                (best, most) = (spelling, count);
        }

        return best;
    }

    private async Task<int> Count(SearchQuery query) => (await reader.Find(query, MaxCounted)).Sum(kind => kind.Ranked.Length);
}
