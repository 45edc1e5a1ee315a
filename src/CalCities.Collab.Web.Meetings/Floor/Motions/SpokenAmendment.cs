using System.Text.RegularExpressions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor.Motions;

/// <summary>How an amendment is put.</summary>
public enum AmendBy
{
    Adding,
    Striking,

    /// <summary>The whole motion is written anew.</summary>
    Replacing,
}

/// <summary>An amendment as it is said aloud. It gives the words of the motion that would result.</summary>
public sealed class SpokenAmendment
{
    public const string NotFound = "Those words aren’t in the motion. Type them exactly as they stand there.";
    public const string FoundTwice = "Those words are in the motion more than once. Type more of the words around them.";

    private static readonly string[] Connectives =
    [
        "and", "or", "but", "unless", "if", "until", "provided", "except", "with", "without", "including", "to", "that", "by", "for", "in",
        "on", "at", "as", "so", "subject", "before", "after", "within", "from", "of", "only",
    ];

    public AmendBy By { get; set; }

    public string Struck { get; set; } = "";

    /// <summary>Added at the end, or in place of what is struck.</summary>
    public string Added { get; set; } = "";

    /// <summary>Why the words to strike can't be used; null if they can.</summary>
    public string? Fault(MotionWords motion) => (Places(HeadOf(motion)).Count + Places(motion.Text).Count) switch
    {
        _ when By != AmendBy.Striking => null,
        0 => NotFound,
        1 => null,
        _ => FoundTwice,
    };

    /// <summary>The whole motion after it, position included; unchanged while it has a <see cref="Fault"/>.</summary>
    public MotionWords Apply(MotionWords motion)
    {
        if (Fault(motion) is not null)
            return motion;
        if (By == AmendBy.Adding && motion is { Condition.Length: > 0, Text: "" })
            return motion with { Condition = Add(motion.Condition) };
        if (By == AmendBy.Adding)
            return StatedPosition.Regrouped(motion with { Text = Add(motion.Text) });
        if (Places(HeadOf(motion)).Count == 0)
            return motion with { Text = Strike(motion.Text) };

        var (position, rest) = StatedPosition.Leading(Strike(HeadOf(motion)));
        if (StatedPosition.IsConditional(position) || (position is not null && motion.Condition.Length > 0))
            return motion with { Position = position, Condition = rest };
        return StatedPosition.Regrouped(motion with { Position = position, Condition = "", Text = Continued(rest, motion.Text) });
    }

    /// <summary>The position and its condition, as they are spoken.</summary>
    private static string HeadOf(MotionWords motion) =>
        motion.Position is { } position ? $"{MotionText.Of(position)} {motion.Condition}".Trim() : "";

    private string Add(string text) => Continued(text, PlainText.Line(Added));

    /// <summary>More words go on with the sentence, unless that has ended and they begin with a capital of their own.</summary>
    private static string Continued(string text, string more)
    {
        // Phones put a capital on the first word of a box.
        if (Connectives.Contains(more.Split(' ')[0], StringComparer.OrdinalIgnoreCase))
            more = char.ToLowerInvariant(more[0]) + more[1..];
        if (more.Length == 0 || text.Length == 0)
            return text + more;
        if (char.IsUpper(more[0]) && text[^1] is '.' or '!' or '?')
            return $"{text} {more}";
        return more[0] is ',' or ';' ? text.TrimEnd('.') + more : $"{text.TrimEnd('.')} {more}";
    }

    private string Strike(string text)
    {
        if (Places(text) is not [var place])
            return text;
        var (before, after) = (text[..place.Index] + PlainText.Line(Added), text[(place.Index + place.Length)..]);
        return PlainText.Line(after is ['.' or ',' or ';', ..] ? before.TrimEnd() + after : before + after);
    }

    /// <summary>Whole words only, so that striking “10” leaves “10,000” alone.</summary>
    private List<Match> Places(string text)
    {
        var struck = AsTyped(PlainText.Line(Struck.Replace("amended:", "amended", StringComparison.OrdinalIgnoreCase)));
        var words = string.Join(@"\s+", struck.Split(' ').Select(Regex.Escape));
        var pattern = $@"(?!(?<=\w|\d[.,])\w){words}(?!(?<=\w)(?:\w|[.,]\d))";
        const RegexOptions Options = RegexOptions.IgnoreCase | RegexOptions.CultureInvariant;
        return struck.Length == 0 ? [] : Regex.Matches(AsTyped(text), pattern, Options, Regex.InfiniteMatchTimeout).ToList();
    }

    /// <summary>Word and phones curl quotes and lengthen dashes, and other keyboards don't. Every character keeps its place.</summary>
    private static string AsTyped(string text) => TypedName.Straight(text).Replace('–', '-').Replace('—', '-').Replace('‑', '-');
}
