using System.Text.RegularExpressions;

namespace CalCities.Collab.Mail;

/// <param name="Sign">The same for all dashes and bullets, which mail programs exchange.</param>
internal sealed record MailMark(char Sign, int Position);

/// <summary>Signs that say something without a word: "+", "-", "?", "!", an arrow, a smiley.</summary>
internal static partial class MailMarks
{
    private const char Dash = '-';

    /// <summary>Rules, table borders and the line above a signature.</summary>
    [GeneratedRegex(@"[+|:]*[-_=*]{3}[-_=*+|:]*|^ *-- *$", MailWords.Linear | RegexOptions.Multiline)]
    private static partial Regex Rule { get; }

    /// <summary>A dash or a star counts only by itself. Before a letter, a question mark stands for a lost character.</summary>
    [GeneratedRegex(@"[!^$%\p{Sm}-[|>~]]|[:;]-?[()]|\?(?!\w)|(?<![^\s.?!\\])[-–—]+>?(?!\S)|(?<![^\s\\])[•·*/](?!\S)",
        RegexOptions.None, Timeout.Infinite)]
    private static partial Regex Mark { get; }

    [GeneratedRegex(@"^[\s>]*[-+*•·]\s", MailWords.Linear)]
    public static partial Regex Bullet { get; }

    public static IEnumerable<MailMark> In(string text)
    {
        Regex[] ignored = [MailWords.Link, MailWords.Picture, Rule];
        var rest = ignored.Aggregate(text, (left, pattern) => pattern.Replace(left, found => new string(' ', found.Length)));
        return Mark.Matches(rest).Select(mark => new MailMark("–—•·*".Contains(mark.Value[0]) ? Dash : mark.Value[0], mark.Index));
    }

    public static string SignsOf(string text) => string.Concat(In(text).Select(mark => mark.Sign));

    /// <summary>False for blank lines, rules and stray punctuation.</summary>
    public static bool HasWordOrMark(string text) => MailWords.HasAny(text) || In(text).Any();
}
