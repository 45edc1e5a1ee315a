using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Bills;

/// <summary>A bill's number in a text. Measure is null for a number without letters; Session is 0 for the regular one.</summary>
public sealed record SpelledBill(string? Measure, int Session, int Number, int Start, int Length)
{
    /// <summary>Whether it can mean this bill, of whichever years. Both the Assembly and Congress have an HR 10.</summary>
    public bool Names(BillNumber bill) => bill.Number == Number && (Measure is null
        || (bill.ExtraordinarySession() == Session
            && (bill.Measure == Measure || (Measure, bill.Measure) is ("HR", "USHR") or ("USHR", "HR"))));

    /// <summary>As the Legislature writes it: "AB 831", "ABX1 2".</summary>
    public override string ToString() => new BillNumber("", Session, Measure ?? "", Number).ToString().TrimStart();
}

/// <summary>Reads bill numbers as people write them: "ab831", "A.B. 831", "Assembly Bill No. 831", "AB–831", "ABX1 2".</summary>
public static partial class BillSpelling
{
    /// <summary>Every number with its letters in a text, in order.</summary>
    public static ImmutableArray<SpelledBill> In(string text) => [.. Spelled().Matches(text).Select(Read)];

    /// <summary>The number that a text consists of, with or without letters and an author in parentheses; otherwise null.</summary>
    public static SpelledBill? Whole(string text)
    {
        var number = Author().Replace(PlainText.Line(text), "").Trim();
        if (Digits().Match(number) is { Success: true } digits)
            return new(null, 0, int.Parse(digits.Groups["number"].ValueSpan, CultureInfo.InvariantCulture), 0, text.Length);
        return In(number) is [var only] && only.Length == number.Length ? only with { Length = text.Length } : null;
    }

    private static SpelledBill Read(Match match)
    {
        var letters = string.Concat(match.Groups["measure"].Value.Where(char.IsLetter)).ToUpperInvariant();
        var measure = letters.EndsWith("BILL", StringComparison.Ordinal) ? $"{letters[0]}B" : letters;
        var session = match.Groups["session"] is { Success: true } special ? special.Value[0] - '0' : 0;
        return new(measure, session, int.Parse(match.Groups["number"].ValueSpan, CultureInfo.InvariantCulture), match.Index, match.Length);
    }

    [GeneratedRegex(@"(?<![\p{L}\p{N}'’])(?<measure>(Assembly|Senate)\s{1,3}Bill|[AS](\.\s?)?(B|C(\.\s?)?[AR]|J(\.\s?)?R)|[HS](\.\s?)?R"
        + @"|G\.?R\.?P)(\.|s(?= ))?\s{0,9}(X\s?(?<session>[1-9])[\s\p{Pd}]{1,3}|X(?<session>[1-9]))?(No\.?|#)?\s{0,3}\p{Pd}?\s{0,3}"
        + @"0{0,9}(?<number>[0-9]{1,6})(?![0-9]|[.OIl][0-9])",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Spelled();

    [GeneratedRegex(@"\A0*(?<number>[0-9]{1,6})\z", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Digits();

    [GeneratedRegex(@"\([^()0-9]*\)\z", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Author();
}
