using System.Text.RegularExpressions;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Bills;

/// <summary>
/// The Legislative Counsel's digest as a summary. A digest takes turns: existing law, then what the bill would change. The excerpt starts
/// at the first such turn that makes sense without what stands before it, or else with the existing law that the first one refers to.
/// </summary>
public static partial class ShortDigest
{
    private const RegexOptions AnyCase = RegexOptions.CultureInvariant | RegexOptions.IgnoreCase;

    public static string Of(IReadOnlyList<string> digest)
    {
        string[] paragraphs = [.. digest.Select(paragraph => Number().Replace(paragraph, ""))];
        (int Place, string Text)[] turns =
        [
            .. from paragraph in paragraphs.Index()
               let opening = Opening().Match(paragraph.Item)
               // One that follows another change goes on from that, and is seldom the point of the bill.
               where opening.Success && (opening.Index > 0 || paragraph.Index == 0 || !Opening().IsMatch(paragraphs[paragraph.Index - 1]))
               let text = paragraph.Item[opening.Index..]
               where !Routine().IsMatch(FirstSentence(text))
               select (opening.Index > 0 ? paragraph.Index : Math.Max(paragraph.Index - 1, 0), text),
        ];
        var alone = turns.Select(turn => turn.Text).FirstOrDefault(text => !RefersBack(FirstSentence(text)));
        return Shortened(alone ?? paragraphs.ElementAtOrDefault(turns.FirstOrDefault().Place) ?? "");
    }

    private static string FirstSentence(string text) => SentenceEnd().Match(text) is { Success: true } end ? text[..end.Index] : text;

    /// <summary>"Plant trees and water those trees" refers only to itself.</summary>
    private static bool RefersBack(string sentence) => LooksBack().IsMatch(sentence) || Pointing().Matches(sentence).Any(pointing =>
        !sentence.AsSpan(0, pointing.Index).Contains(pointing.Groups["noun"].ValueSpan.TrimEnd('s'), StringComparison.OrdinalIgnoreCase));

    private static string Shortened(string text)
    {
        if (text.Length <= PositionDecider.MaxSummaryLength)
            return text;
        var end = text.LastIndexOf(' ', PositionDecider.MaxSummaryLength);
        return $"{text[..Math.Max(end, 0)].TrimEnd(',', ';')} …";
    }

    [GeneratedRegex(@"\A\([0-9]{1,3}\)\s*", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Number();

    [GeneratedRegex(@"This (?:bill|measure)\b", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Opening();

    [GeneratedRegex(@"(?<![A-Z]|\bNo)\.”?\s+[A-Z(]", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex SentenceEnd();

    /// <summary>What thousands of digests end with.</summary>
    [GeneratedRegex(
        "no reimbursement|Commission on State Mandates determines|with regard to certain mandates|urgency statute|take effect immediately"
        + "|make legislative findings|include findings|conforming changes\\.?\\z|would incorporate additional changes",
        AnyCase, Timeout.Infinite)]
    private static partial Regex Routine();

    [GeneratedRegex(
        @"\b(?:(?:described|noted|mentioned|specified|listed) above|above-(?:described|mentioned|specified)|the above|aforementioned"
        + @"|instead(?! of)|would,? (?:also|additionally|further|similarly|likewise)|the same)\b",
        AnyCase, Timeout.Infinite)]
    private static partial Regex LooksBack();

    /// <summary>"That" mostly begins a clause, so it counts only before the nouns that digests point back with.</summary>
    [GeneratedRegex(
        @"\b(?:this(?! (?:bill|measure|state|act)\b)|these|those(?! (?:who|that|with)\b)|such(?! as\b)"
        + @"|that(?= (?:act|authorization|date|deadline|definition|exemption|law|period|program|prohibition|provision|requirement)\b))"
        + @" (?<noun>\w+)",
        AnyCase, Timeout.Infinite)]
    private static partial Regex Pointing();
}
