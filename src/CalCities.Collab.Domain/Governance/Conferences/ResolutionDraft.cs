using System.Globalization;
using System.Text.RegularExpressions;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Conferences;

/// <summary>A resolution in its sponsor's words. Once recorded, the text has one clause on each line.</summary>
[GenerateSerializer, Immutable, Alias("conferences.draft")]
public sealed partial record ResolutionDraft(string Title, string Text, bool IsPetition, bool AmendsBylaws)
{
    /// <summary>With its number before it, it is an agenda item's title.</summary>
    public const int MaxTitleLength = 140;

    /// <summary>About eight printed pages.</summary>
    public const int MaxLength = 20_000;

    /// <summary>Less than an amendment may make of a line, so that there is room to add to it.</summary>
    public const int MaxClauseLength = 1_500;

    public const int MaxClauses = 200;

    /// <summary>A line that was wrapped at a page's margin is longer than this.</summary>
    private const int MaxHeadingLength = 50;

    /// <summary>Divides text from Word, an email or a PDF file into clauses. No word is changed.</summary>
    public static string Clauses(string? pasted)
    {
        List<string> clauses = [];
        var before = "";
        foreach (var line in WithoutLineNumbers([.. PlainText.Lines(pasted).Split('\n').Select(PlainText.Line)]))
        {
            if (Continues(before, line))
                clauses[^1] += before.EndsWith('-') && !before.EndsWith(" -", StringComparison.Ordinal) ? line : $" {line}";
            else if (!PlainText.IsBlank(line))
                clauses.Add(Bullet().Replace(line, "• "));
            before = line;
        }

        return string.Join('\n', clauses);
    }

    internal ResolutionDraft Cleaned() => this with { Title = PlainText.Line(Title), Text = Clauses(Text) };

    /// <summary>Of a draft that is cleaned.</summary>
    internal Refusal? Against()
    {
        var clauses = Text.Split('\n');
        if (!PlainText.Fits(Title, MaxTitleLength))
            return ConferenceRefusals.BadTitle;
        if (Text.Length > MaxLength || clauses.Length > MaxClauses)
            return ConferenceRefusals.TooLong;
        if (clauses.Any(clause => clause.Length > MaxClauseLength))
            return ConferenceRefusals.ClauseTooLong;
        return Text.Contains("resolve", StringComparison.OrdinalIgnoreCase) ? null : ConferenceRefusals.NothingResolved;
    }

    private static bool Continues(string before, string line)
    {
        if (PlainText.IsBlank(before) || PlainText.IsBlank(line) || Opening().IsMatch(line) || Bullet().IsMatch(line))
            return false;
        if (char.IsLower(line[0]))
            return true;
        return before.Length > MaxHeadingLength && !Ending().IsMatch(before);
    }

    /// <summary>A page with numbered lines is copied with its numbers: 1, 2, 3 and so on, each without a period.</summary>
    private static IEnumerable<string> WithoutLineNumbers(List<string> lines)
    {
        var written = lines.FindAll(line => line.Length > 0);
        var isNumbered = written.Count > 1
            && written.Index().All(line => line.Item.Split(' ')[0] == (line.Index + 1).ToString(CultureInfo.InvariantCulture));
        return isNumbered ? lines.Select(line => line.Split(' ', 2) is [_, var words] ? words : "") : lines;
    }

    /// <summary>The words that begin a clause, or "(a)", "iv." or "2)".</summary>
    [GeneratedRegex(
        @"\A((WHEREAS|Whereas|RESOLVED|Resolved|NOW|Now|THEREFORE|Therefore|BE IT|Be it|FURTHER|Further)\b"
        + @"|\(?([A-Za-z]|[ivxIVX]{2,5}|[0-9]{1,3})[.)] )",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Opening();

    [GeneratedRegex("""([.:;!?][”’")]*|; (and|or)(,? be it( further)?)?,?)\z""",
        RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Ending();

    /// <summary>Word copies its bullets as characters of the Symbol and Wingdings fonts.</summary>
    [GeneratedRegex(@"\A[-*•·\uF0B7\uF0A7] ", RegexOptions.CultureInvariant, Timeout.Infinite)]
    private static partial Regex Bullet();
}
