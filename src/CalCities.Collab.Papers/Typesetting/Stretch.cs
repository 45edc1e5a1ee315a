using System.Globalization;
using System.Text;
using HarfBuzzSharp;

namespace CalCities.Collab.Papers;

/// <summary>Some letters of a line that are of one script and run one way. Spaces, digits and signs are of the script "Common".</summary>
internal readonly record struct Stretch(int Start, int Length, Script Script, bool IsRightToLeft)
{
    public int End => Start + Length;

    /// <summary>
    /// A line of an English text in stretches, in the order in which they stand on paper. Words that run from right to left turn around,
    /// with all that is between them but for numbers; what follows the last of them stays where it is ("Yes: أحمد, 3 votes").
    /// </summary>
    public static List<Stretch> Of(string line)
    {
        if (line.Length > 0 && !line.AsSpan().ContainsAnyExceptInRange(' ', '~'))
            return [new(0, line.Length, line.Any(char.IsAsciiLetter) ? Script.Latin : Script.Common, IsRightToLeft: false)];
        var stretches = InOrderOfReading(line);
        for (var first = 0; first < stretches.Count; first++)
        {
            if (!stretches[first].IsRightToLeft)
                continue;
            var beforeOtherWords = stretches.Skip(first).TakeWhile(one => one.IsRightToLeft || one.Script == Script.Common).Count();
            var last = stretches.FindLastIndex(first + beforeOtherWords - 1, one => one.IsRightToLeft);
            for (var between = first; between < last; between++)
                stretches[between] = stretches[between] with { IsRightToLeft = !char.IsDigit(line, stretches[between].Start) };
            stretches.Reverse(first, last - first + 1);
            first = last;
        }

        return stretches;
    }

    /// <summary>Each letter with its accents.</summary>
    public static IEnumerable<string> LettersOf(string text)
    {
        for (var letters = StringInfo.GetTextElementEnumerator(text); letters.MoveNext();)
            yield return letters.GetTextElement();
    }

    private static List<Stretch> InOrderOfReading(string line)
    {
        var (stretches, at, wasNumber) = (new List<Stretch>(), 0, false);
        foreach (var letter in LettersOf(line))
        {
            var isNumber = char.IsDigit(letter, 0) || (wasNumber && IsInsideNumber(line, at));
            var script = isNumber ? Script.Common : ScriptOf(letter);
            if (stretches is [.., var before] && before.Script == script && isNumber == wasNumber)
                stretches[^1] = before with { Length = before.Length + letter.Length };
            else
                stretches.Add(new(at, letter.Length, script, script.HorizontalDirection == Direction.RightToLeft));
            (at, wasNumber) = (at + letter.Length, isNumber);
        }

        return stretches;
    }

    private static bool IsInsideNumber(string line, int at) =>
        line[at] is '.' or ',' or ':' or '/' && at + 1 < line.Length && char.IsDigit(line, at + 1);

    private static Script ScriptOf(string letter) =>
        Rune.TryGetRuneAt(letter, 0, out var first) ? UnicodeFunctions.Default.GetScript(first.Value) : Script.Common;
}
