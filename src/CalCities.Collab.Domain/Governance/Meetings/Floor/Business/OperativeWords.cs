using System.Globalization;
using System.Text.RegularExpressions;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>A motion with an effect gets its operative words from that effect, so that the two can't disagree.</summary>
public static partial class OperativeWords
{
    public static readonly Refusal ConditionLeftOver = new("ConditionLeftOver",
        "That condition was written for the position that you are replacing. Remove it, or write one for the new position.");

    public static readonly Refusal CalendarWithException = new("CalendarWithException",
        "A motion on the consent calendar adopts every item on it. Pull the item that is to be left out, then move the calendar.");

    private const RegexOptions Linear = RegexOptions.IgnoreCase | RegexOptions.NonBacktracking;

    private const string AsCorrected = ", as corrected";

    /// <summary>The motion adopts every item on the calendar. An item is left out by pulling it.</summary>
    public static MotionWords AdoptCalendar { get; } = new(null, "", "Adopt the consent calendar");

    [GeneratedRegex(@"\b(except\w*|exclud\w+|exclusive|omit\w*|minus|less|save|but|not|only|without|(other|rather) than|(apart|aside) from"
        + @"|pull(ing)?|remov(e|ing)|strik(e|ing)|hold(ing)?|leav(e|ing))\b", Linear)]
    private static partial Regex Exclusion { get; }

    [GeneratedRegex(@"\b(without (objection|debate|discussion|changes?|amendments?))\b", Linear)]
    private static partial Regex NoExclusion { get; }

    [GeneratedRegex(@"\bitems?\b([\s#,&–-]|[0-9]|\b(and|to|through|nos?\.?)\b)*", Linear)]
    private static partial Regex ItemList { get; }

    [GeneratedRegex(@"([0-9]{1,3})(\s*(?:–|-|to|through)\s*([0-9]{1,3}))?", Linear)]
    private static partial Regex NumberOrRange { get; }

    /// <summary>Programs send their own words for a calendar. Those are replaced, unless they leave an item out.</summary>
    internal static bool MeanTheWholeCalendar(string? typed, IEnumerable<int> numbers)
    {
        var text = NoExclusion.Replace(PlainText.Line(typed), "");
        var named = from list in ItemList.Matches(text)
                    from range in NumberOrRange.Matches(list.Value)
                    let first = int.Parse(range.Groups[1].Value, CultureInfo.InvariantCulture)
                    let last = range.Groups[3].Success ? int.Parse(range.Groups[3].Value, CultureInfo.InvariantCulture) : first
                    from number in Enumerable.Range(first, Math.Max(1, last - first + 1))
                    select number;
        return !Exclusion.IsMatch(text) && (!named.Any() || !numbers.Except(named).Any());
    }

    /// <summary>Words that approve minutes begin as the agenda has it. Whatever else the mover typed follows.</summary>
    public static MotionWords Of(ItemText? item, MotionWords typed)
    {
        if (typed.Approves is null || item?.Recommends is not { Approves: not null, Text: var recommended })
            return typed;
        var (plain, text) = (recommended.TrimEnd('.'), PlainText.Line(typed.Text));
        if (item.Recommends.AsCorrected && typed.AsCorrected)
            return After(plain, text) is null ? typed with { Text = MotionText.Joined(plain, text) } : typed;
        var (corrected, afterPlain) = (After(plain + AsCorrected, text), After(plain, text));
        if (typed.AsCorrected ? corrected is not null : corrected is null && afterPlain is not null)
            return typed;
        return typed with { Text = MotionText.Joined(typed.AsCorrected ? plain + AsCorrected : plain, corrected ?? afterPlain ?? text) };
    }

    /// <summary>The rest of a text that begins with these words; null if it doesn't.</summary>
    private static string? After(string words, string text) =>
        text.StartsWith(words, StringComparison.OrdinalIgnoreCase) && !char.IsLetterOrDigit(text.ElementAtOrDefault(words.Length))
            ? text[words.Length..].TrimStart('.', ',', ';', ' ')
            : null;
}
