using System.Collections.Immutable;
using System.Text.RegularExpressions;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Mail;

/// <summary>
/// What someone wrote in an email, without quoted history, signature, banners and disclaimers. In doubt a line stays: a signature in a
/// post is a blemish, and a missing sentence is a false record.
/// </summary>
/// <param name="Pictures">The content ids of the pictures that stood among those words.</param>
/// <param name="MayHaveAnswersInHistory">It points to comments below, in history whose lines can't be told from the original.</param>
public sealed partial record ReplyText(string Words, ImmutableArray<string> Pictures, bool MayHaveAnswersInHistory)
{
    /// <summary>A long signature with a photo, two addresses and links.</summary>
    private const int MaxSignatureLines = 16;

    /// <summary>Of a quoted passage, this much is kept above the answer to it.</summary>
    private const int MaxContextLines = 4;

    /// <summary>Two dashes without the space may be a writer's own rule, and count only if no sentence follows (RFC 3676).</summary>
    private const string SignatureMark = "-- ";

    private const RegexOptions Linear = RegexOptions.IgnoreCase | RegexOptions.NonBacktracking | RegexOptions.ExplicitCapture;

    [GeneratedRegex(@"^\W*(-{2,} ?(original|forwarded) (message|appointment) ?-{2,}|begin forwarded message:)\W*$", Linear)]
    private static partial Regex HistoryMark { get; }

    [GeneratedRegex(@"^\*{0,2}(from|de|von):.*\S", Linear)]
    private static partial Regex FromHeader { get; }

    [GeneratedRegex(@"^\*{0,2}(sent|date|enviado|enviado el|fecha|gesendet):.*[0-9]", Linear)]
    private static partial Regex DateHeader { get; }

    [GeneratedRegex(@"^\*{0,2}(subject|asunto|betreff):", Linear)]
    private static partial Regex SubjectHeader { get; }

    [GeneratedRegex(@"^(on|el|am|le) .*[0-9]{1,2}:[0-9]{2}.* (wrote|escribió|schrieb.*|a écrit ?):$", Linear)]
    private static partial Regex Attribution { get; }

    [GeneratedRegex(@"^[0-9].*[0-9]{1,2}:[0-9]{2}.*@.*:$", Linear)]
    private static partial Regex OtherAttribution { get; }

    [GeneratedRegex(
        @"^\W*((caution|warning|notice|attention|alert|external( e-?mail| sender)?)\W+)*(this (e-?mail|message) "
        + @"(originated|came|comes|is|was sent|has originated) from (an? )?(outside|external)"
        + @"|you don.t often get email from|some people who received this message don.t often get"
        + @"|(external e-?mail|external sender)\W+(do not|don.t|use caution|please)"
        + @"|(external|external e-?mail|external sender)\W*$)", Linear)]
    private static partial Regex Banner { get; }

    [GeneratedRegex(
        @"^\W*((confidentiality|privacy|public records?) (notice|statement)\W*(:|$)"
        + @"|(disclaimer\W+|notice\W+)?(this|the information (contained )?in this) (e-?mail|message|communication|transmission)"
        + @".{0,200}(intended (only |solely )?for the|may contain (confidential|privileged)"
        + @"|subject to the (california )?public records act)"
        + @"|please (be aware|note) that (all )?(e-?mail )?correspondence with the (city|town)"
        + @"|please consider the environment before printing)", Linear)]
    private static partial Regex Disclaimer { get; }

    [GeneratedRegex(
        @"^(sent (from|via|with) (my |the )?(iphone|ipad|android|samsung|galaxy|verizon|t-mobile|at&t|yahoo|mail for|outlook|aol)"
        + @"[^.!?]{0,60}|get outlook for (ios|android|mac)\S*( \S+)?|enviado desde mi \w+)$", Linear)]
    private static partial Regex DeviceLine { get; }

    [GeneratedRegex(@"^((best|kind|warm|warmest) )?(regards|wishes|sincerely|respectfully|cheers|thanks|thank you|best),$", Linear)]
    private static partial Regex SignOff { get; }

    [GeneratedRegex(@"[0-9]{3}\)?[ .-]?[0-9]{3}[ .-][0-9]{4}|\S@\S|www\.|\b(city|town) of \w", Linear)]
    private static partial Regex Contact { get; }

    [GeneratedRegex(@"\[cid:(?<id>[^\]\s]+)\]|\[image: [^\]]*\]", Linear)]
    private static partial Regex Picture { get; }

    [GeneratedRegex(@"<(mailto|tel):[^>\s]*>", Linear)]
    private static partial Regex RepeatedLink { get; }

    [GeneratedRegex(@"\b(below|inline|in-line|in (red|blue|green|bold|caps))\b", Linear)]
    private static partial Regex PointsBelow { get; }

    /// <param name="sender">The writer's name as their mail program gives it, which helps to find a signature.</param>
    public static ReplyText Of(string text, string sender)
    {
        var lines = PlainText.Lines(RepeatedLink.Replace(text, "")).Replace('\u00a0', ' ').Split('\n')
            .Select(line => line == SignatureMark ? line : line.TrimEnd()).ToList();
        var history = StartOfHistory(lines);
        var parts = Split(WithoutAttributions(lines[..history]));
        var answers = parts.Select(part => (part.Quoted, Own: WithoutBoilerplate(part.Own, sender)))
            .Where(part => part.Own.Count > 0).ToList();
        // One answer below everything quoted is to all of it.
        var kept = answers is [var only] ? only.Own : answers.SelectMany(part => ContextOf(part.Quoted).Concat(part.Own).Append(""));
        var words = string.Join('\n', kept);
        ImmutableArray<string> pictures = [.. Picture.Matches(words).Select(found => found.Groups["id"].Value).Where(id => id.Length > 0)];
        words = string.Join("\n\n", Paragraphs(Picture.Replace(words, "").Split('\n')).Select(Unwrapped));
        return new(PlainText.Lines(words), pictures, history < lines.Count && PointsBelow.IsMatch(words));
    }

    /// <summary>Where Outlook and its like begin the earlier message, whose lines they don't mark.</summary>
    private static int StartOfHistory(List<string> lines)
    {
        for (var i = 0; i < lines.Count; i++)
        {
            if (IsQuoted(lines[i]))
                continue;
            if (HistoryMark.IsMatch(lines[i]) || BeginsHeaders(lines, i))
                return i;
            if (AttributionAt(lines, i) is > 0 and var length && !lines.Skip(i + length).Take(3).Any(IsQuoted))
                return i;
        }

        return lines.Count;
    }

    private static bool BeginsHeaders(List<string> lines, int at) => FromHeader.IsMatch(lines[at])
        && lines.Skip(at + 1).Take(8).Any(DateHeader.IsMatch) && lines.Skip(at + 1).Take(12).Any(SubjectHeader.IsMatch);

    /// <summary>How many lines "On Monday, someone wrote:" takes here; 0 if it doesn't begin here.</summary>
    private static int AttributionAt(List<string> lines, int at)
    {
        for (var length = 1; length <= 3 && at + length <= lines.Count && lines[at + length - 1].Length > 0; length++)
        {
            // The line before a whole attribution is the writer's own, even if it begins with "On".
            if (length > 1 && AttributionAt(lines, at + length - 1) == 1)
                return 0;
            var joined = string.Join(' ', lines.GetRange(at, length));
            var isBeforeQuote = lines.Skip(at + length).Take(3).Any(IsQuoted);
            if (Attribution.IsMatch(joined) ? isBeforeQuote || HasAddress(joined) : isBeforeQuote && OtherAttribution.IsMatch(joined))
                return length;
            if (!lines[at].Any(char.IsAsciiDigit) || !lines[at].Contains(':', StringComparison.Ordinal))
                return 0;
        }

        return 0;
    }

    private static bool HasAddress(string line) => line.Contains('@', StringComparison.Ordinal);

    private static IEnumerable<string> WithoutAttributions(List<string> lines)
    {
        for (var i = 0; i < lines.Count; i++)
        {
            if (AttributionAt(lines, i) is > 0 and var length)
                i += length - 1;
            else
                yield return lines[i];
        }
    }

    /// <summary>Each run of the writer's own lines, with the quoted lines before it.</summary>
    private static List<(List<string> Quoted, List<string> Own)> Split(IEnumerable<string> lines)
    {
        List<(List<string> Quoted, List<string> Own)> parts = [([], [])];
        foreach (var line in lines)
        {
            if (IsQuoted(line) && parts[^1].Own.Exists(own => own.Length > 0))
                parts.Add(([], []));
            (IsQuoted(line) ? parts[^1].Quoted : parts[^1].Own).Add(line);
        }

        return parts;
    }

    /// <summary>Before an amount, the sign means "more than".</summary>
    private static bool IsQuoted(string line) => line is ['>'] or ['>', not ('$' or '=' or (>= '0' and <= '9')), ..];

    private static IEnumerable<string> ContextOf(List<string> quoted) =>
        Paragraphs(quoted.Select(line => line.TrimStart('>', ' '))).LastOrDefault() is { } last
            ? last.TakeLast(MaxContextLines).Select(line => $"> {line}").Append("")
            : [];

    private static List<string> WithoutBoilerplate(List<string> own, string sender)
    {
        var lines = own.TakeWhile(line => line != SignatureMark).Where(line => !DeviceLine.IsMatch(line.Trim()));
        var paragraphs = Paragraphs(lines).Select(paragraph => paragraph.FindAll(line => !IsRule(line))).Where(left => left.Count > 0)
            .Select(WithoutBanner).Where(left => left.Count > 0).ToList();
        // What follows a disclaimer is more of it, but the first paragraph is never one.
        if (paragraphs.Count > 1 && paragraphs.FindIndex(1, one => Disclaimer.IsMatch(string.Join(' ', one))) is > 0 and var disclaimer)
            paragraphs = paragraphs[..disclaimer];
        if (paragraphs is [var alone] && own is [not { Length: > 0 }, ..] && Disclaimer.IsMatch(string.Join(' ', alone)))
            return [];
        lines = paragraphs.SelectMany(paragraph => paragraph.Append("")).SkipLast(1);
        return WithoutSignature([.. lines], sender);
    }

    /// <summary>A banner is its first line, and those that go on telling the reader what not to click.</summary>
    private static List<string> WithoutBanner(List<string> paragraph) => Banner.IsMatch(paragraph[0])
        ? [.. paragraph.Skip(1).SkipWhile(line => ContinuesBanner.IsMatch(line))]
        : paragraph;

    [GeneratedRegex(@"\b(click|attachments|sender|content is safe|phishing|learn why)\b", Linear)]
    private static partial Regex ContinuesBanner { get; }

    /// <summary>A signature begins with a closing or with the writer's name, and no sentence follows.</summary>
    private static List<string> WithoutSignature(List<string> lines, string sender)
    {
        var names = sender.Split([' ', ','], StringSplitOptions.RemoveEmptyEntries).Where(name => name.Length > 2).ToList();
        var tail = lines.FindLastIndex(IsSentence) + 1;
        for (var i = Math.Max(1, Math.Max(tail, lines.Count - MaxSignatureLines)); i < lines.Count; i++)
        {
            var isName = lines[i - 1].Length == 0 && names.Count > 0
                && names.Count(name => lines[i].Contains(name, StringComparison.OrdinalIgnoreCase)) >= Math.Min(2, names.Count);
            var isIntroduced = lines.Take(i).LastOrDefault(line => line.Length > 0)?.EndsWith(':') == true;
            if (!isIntroduced && (lines[i] == "--" || SignOff.IsMatch(lines[i].Trim()) || (isName && lines.Skip(i).Any(Contact.IsMatch))))
                return lines[..i];
        }

        return lines;
    }

    private static bool IsSentence(string line)
    {
        var words = Picture.Replace(line, "").Split(' ', StringSplitOptions.RemoveEmptyEntries);
        var lowercase = words.Count(word => char.IsLower(word[0]) && word.All(letter => char.IsLetter(letter) || letter is '.' or ','));
        return lowercase >= 3 || line.AsSpan().ContainsAny("?$%") && !line.Contains("://", StringComparison.Ordinal)
            || (lowercase >= 1 && line[^1] is '.' or '!') || words is ["-" or "*" or "•" or "P.S." or "PS" or "PS:", _, ..];
    }

    /// <summary>Gmail breaks lines where the next word would pass this column, which leaves them ragged on a phone.</summary>
    private static string Unwrapped(List<string> paragraph)
    {
        const int Least = 74, Most = 78;
        return string.Concat(paragraph.Select((line, i) => i == 0 ? line : (Continues(paragraph[i - 1], line) ? " " : "\n") + line));

        static bool Continues(string before, string line) => before.Length <= Most && !IsQuoted(before) && char.IsLetter(line[0])
            && before.Length + 1 + line.Split(' ')[0].Length > Least && !before.Contains('\t', StringComparison.Ordinal);
    }

    private static bool IsRule(string line) => line.Length >= 10 && line.All(sign => sign is '_' or '-' or '=' or '*');

    private static List<List<string>> Paragraphs(IEnumerable<string> lines)
    {
        List<List<string>> paragraphs = [[]];
        foreach (var line in lines)
        {
            if (!string.IsNullOrWhiteSpace(line))
                paragraphs[^1].Add(line.TrimEnd());
            else if (paragraphs[^1].Count > 0)
                paragraphs.Add([]);
        }

        return paragraphs.FindAll(paragraph => paragraph.Count > 0);
    }
}
