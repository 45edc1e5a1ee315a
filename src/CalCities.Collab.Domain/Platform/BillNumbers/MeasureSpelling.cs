using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;

namespace CalCities.Collab.Bills;

/// <summary>
/// Reads the names of all kinds of measures: "AB 6", "Prop. 50", "H.R. 10", "Budget item 1". Search and links in posts read only
/// <see cref="BillSpelling"/>, since "Prop 13" in a sentence is rarely a measure that staff entered.
/// </summary>
public static partial class MeasureSpelling
{
    /// <summary>Every name in a text, in order.</summary>
    public static ImmutableArray<SpelledBill> In(string text) =>
        [.. Named().Matches(text).Select(Read).UnionBy(BillSpelling.In(text), one => one.Start).OrderBy(one => one.Start)];

    private static SpelledBill Read(Match match) => new(Measures.All.First(kind => match.Groups[kind.Type].Success).Type, 0,
        int.Parse(match.Groups["number"].ValueSpan, CultureInfo.InvariantCulture), match.Index, match.Length);

    [GeneratedRegex(@"(?<![\p{L}\p{N}'’.])((?<RULE>Rulemaking)|(?<ITEM>Budget\sitem)|(?<USHR>H\.\s?R)|(?<USS>(?-i:S))|(?<INIT>Initiative)"
        + @"|(?<SPON>Proposal)|(?<PROP>Prop(osition)?))\.?\s{0,3}(No\.?|#)?\s{0,3}(?<number>[0-9]{1,5})(?![\p{L}0-9]|[.\p{Pd}][0-9])",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Named();
}
