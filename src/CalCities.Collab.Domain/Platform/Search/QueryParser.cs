using System.Collections.Frozen;
using CalCities.Collab.Bills;

namespace CalCities.Collab.Search;

/// <summary>Reads what someone typed. Only quotation marks have a meaning; all other signs divide words.</summary>
public static class QueryParser
{
    /// <summary>Words that say nothing about what is wanted. They count inside quotes, and where there is no other.</summary>
    private static readonly FrozenSet<string> Fillers = ("a about all an and any anything are as assemblyman assemblymember assemblywoman "
        + "asm at be bill bills by can do does for from has have how i in is it law laws legislation me my near not of on or our re "
        + "regarding related relating sec section sections sen senator show that the their there this to us was we what which who with")
        .Split(' ').ToFrozenSet(StringComparer.Ordinal);

    /// <summary>How the codes that cities cite most are shortened before a section's number.</summary>
    private static readonly FrozenDictionary<string, string> Codes = new Dictionary<string, string>(StringComparer.Ordinal)
    {
        ["gov"] = "Government",
        ["govt"] = "Government",
        ["gc"] = "Government Code",
        ["prc"] = "Public Resources Code",
        ["pub"] = "Public",
        ["res"] = "Resources",
        ["hsc"] = "Health and Safety Code",
        ["saf"] = "Safety",
        ["cvc"] = "Vehicle Code",
        ["vc"] = "Vehicle Code",
        ["veh"] = "Vehicle",
        ["pc"] = "Penal Code",
        ["pen"] = "Penal",
        ["rev"] = "Revenue",
        ["civ"] = "Civil",
        ["rtc"] = "Revenue and Taxation Code",
        ["elec"] = "Elections",
        ["lab"] = "Labor",
        ["pcc"] = "Public Contract Code",
    }.ToFrozenDictionary(StringComparer.Ordinal);

    public static SearchQuery Parse(string? typed, NameTable names)
    {
        var whole = (typed ?? "").Trim();
        var text = whole[..Math.Min(whole.Length, SearchQuery.MaxLength)];
        var words = Analyzer.Words(text);
        var isOfNumbers = words.All(word => (word.Bill ?? BillSpelling.Whole(word.Plain)) is not null || Fillers.Contains(word.Plain));
        var bills = words.Select(word => word.Bill ?? (isOfNumbers ? BillSpelling.Whole(word.Plain) : null)).OfType<SpelledBill>();

        var terms = TermsOf(text, words, names).ToList();
        if (terms.Exists(term => !IsFiller(term)))
            terms.RemoveAll(IsFiller);
        // Several numbers ask for each of those bills, not for what names them all.
        var numbers = terms.FindAll(term => term.Wordings[0].Words is [var word] && (word.Bill is not null || isOfNumbers));
        if (numbers.Count > 1)
            terms = [new([.. numbers.SelectMany(term => term.Wordings)]), .. terms.Except(numbers)];

        return new(text, [.. terms.Take(SearchQuery.MaxTerms)], [.. bills.DistinctBy(bill => bill.ToString(), StringComparer.Ordinal)])
        {
            IsCut = text.Length < whole.Length || terms.Count > SearchQuery.MaxTerms,
        };
    }

    private static IEnumerable<SearchTerm> TermsOf(string text, IReadOnlyList<Word> words, NameTable names)
    {
        var citesCode = words.Any(word => word.Plain.Length > 2 && char.IsAsciiDigit(word.Plain[0]));
        foreach (var part in words.GroupBy(word => text[..word.Start].Count(letter => letter is '"' or '“' or '”' or '„')))
        {
            if (part.Key % 2 == 1)
            {
                yield return new([new([.. part])]);
                continue;
            }

            for (List<Word> rest = [.. part]; rest.Count > 0;)
            {
                var term = Next(text, rest, names, citesCode);
                rest.RemoveRange(0, term.Wordings[0].Words.Count);
                yield return term;
            }
        }
    }

    private static SearchTerm Next(string text, List<Word> rest, NameTable names, bool citesCode)
    {
        var first = rest[0];
        if (citesCode && Codes.TryGetValue(first.Plain, out var code))
            return new([new([first]), Wording.Of(code)]);
        if (names.AtStartOf(rest) is var (name, count) && !(count == 1 && Fillers.Contains(first.Plain)))
            return Named(rest.GetRange(0, count), name);

        var joined = 1;
        while (joined < rest.Count && AreJoined(text, rest[joined - 1], rest[joined]))
            joined++;
        if (joined == 1)
            return new([new([first])]) { Word = first.Bill is null ? first : null };
        var parts = rest.GetRange(0, joined);
        return new([new(parts, IsLoose: true), Wording.Of(string.Concat(parts.Select(word => word.Plain)))]);
    }

    private static SearchTerm Named(List<Word> typed, NameMeanings name)
    {
        // The stemmer leaves "ADUs" as it is.
        var others = name.Meanings.Prepend(name.Name).Append($"{name.Name}s").Select(Wording.Of).Where(wording => wording.Words.Count > 0);
        var wordings = others.Prepend(new(typed, IsLoose: typed.Count > 1))
            .DistinctBy(wording => string.Join(' ', wording.Words.Select(word => word.Stem)), StringComparer.Ordinal);
        return new([.. wordings]) { Name = name };
    }

    /// <summary>By a hyphen, or by nothing as in Chinese.</summary>
    private static bool AreJoined(string text, Word one, Word next) =>
        one.Bill is null && next.Bill is null && text.AsSpan(one.End, Math.Max(0, next.Start - one.End)) is "" or "-" or "‐" or "‑" or "–";

    private static bool IsFiller(SearchTerm term) => term.Word is { } word && Fillers.Contains(word.Plain);
}
