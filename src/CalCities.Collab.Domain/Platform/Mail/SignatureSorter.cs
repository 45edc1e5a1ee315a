using System.Text.RegularExpressions;

namespace CalCities.Collab.Mail;

/// <summary>Divides unquoted lines into the author's words and her signature. What follows a signature is judged by itself.</summary>
internal sealed partial class SignatureSorter(List<string> lines, ReplyAuthor author)
{
    /// <summary>A long signature with a photo, two addresses and links, or a long disclaimer.</summary>
    private const int MaxLines = 24;

    private readonly List<ReplyPart> parts = [];
    private int at;

    /// <summary>Text that follows may come from a template, as it does below contact details and below the quoted email.</summary>
    private bool mayBeFooter;

    private bool isBelowQuotation;

    [GeneratedRegex(@"^\W*(p\.? ?(p\.? ?)?s\b|p\.d\.|btw|also\b|one (more|other|last)|oh\b|but\b|forgot|correction)", MailWords.Linear)]
    private static partial Regex Postscript { get; }

    /// <summary>Words by which people add to or qualify what they have said, and which mottos and titles seldom have.</summary>
    [GeneratedRegex(@"\b(we|no|not|never|cannot|\w+n['’]t|if|unless|except|until|provided|pending|subject to|only|but|too|also|actually"
        + @"|instead|should|must|shall|may|will|would|needs?|that|it)\b|\?", MailWords.Linear)]
    private static partial Regex Statement { get; }

    /// <param name="isAnswer">It follows a question, so its first line is hers even if that is her name.</param>
    public List<ReplyPart> SortWords(bool isAnswer = false)
    {
        TakeWords(isAnswer ? NextText(0) + 1 : 0);
        return SortRest();
    }

    /// <summary>For what stands below the quoted email, when her words stand above it.</summary>
    public List<ReplyPart> SortFooter()
    {
        (mayBeFooter, isBelowQuotation) = (true, true);
        return SortRest();
    }

    private List<ReplyPart> SortRest()
    {
        while ((at = NextText(at)) < lines.Count)
        {
            if (SignatureEnd(at) is { } end)
                TakeSignature(end);
            else if (IsDetail(at) && mayBeFooter && !IsLinkAlone(at))
                Take(at + 1, PartKind.NewSignature);
            else
                TakeAfterSignature();
        }

        return parts;
    }

    private void TakeWords(int from)
    {
        var end = Math.Min(from, lines.Count);
        while (end < lines.Count && !EndsWords(end))
            end++;
        Take(end, PartKind.Own);
    }

    private bool EndsWords(int line)
    {
        if (!IsText(lines[line]))
            return false;
        if (Boilerplate.IsDeviceLine(lines[line]))
            return true;
        var before = PreviousText(line);
        if (before.EndsWith(':'))
            return false;
        if (SignatureEnd(line) is not { } end)
            return before.Length > 0 && StartsParagraph(line) && IsClosingNotice(line);
        // A name alone may complete the line above it.
        var isNameAlone = author.IsNameLine(lines[line]) && !SignatureLines.HasContact(lines[line]) && !IsDetail(NextText(end))
            && !HasContactBelow(line);
        if (before.Length == 0 || before[^1] is '.' or '!' or '?' or ')' or '”' or '"')
            return true;
        return !isNameAlone && (StartsParagraph(line) || !MailLine.Continues(before, lines[line]) || lines[line].EndsWith(','));
    }

    /// <summary>Where the opening of a signature that begins here ends: its dashes, sign-off or name. Null if none begins here.</summary>
    private int? SignatureEnd(int line)
    {
        var (text, next) = (lines[line].Trim(), NextText(line + 1));
        if (Boilerplate.IsDeviceLine(text) || (text == "--" && (next == lines.Count || BeginsSignature(next))))
            return line + 1;
        if (Boilerplate.IsSignOff(text) && (PreviousText(line).Length > 0 || text.EndsWith(',')))
        {
            if (next == lines.Count || Boilerplate.IsDeviceLine(lines[next]))
                return text.EndsWith(',') ? line + 1 : null;
            if (author.IsNameLine(lines[next]) || IsDetail(next))
                return line + 1;
            var mayBeName = lines[next].Split(',').All(SignatureLines.MayBeName);
            return mayBeName && IsDetail(NextText(next + 1)) ? next + 1 : null;
        }

        var isLogo = SignatureLines.IsPicture(text) && StartsParagraph(line) && next == line + 1 && next < lines.Count;
        if (isLogo)
            return IsName(next) && IsDetail(next + 1) ? next + 1 : null;
        return IsName(line) ? line + 1 : null;
    }

    /// <summary>Her name in a list of names is no signature. A nickname is known by the lines below it.</summary>
    private bool IsName(int line)
    {
        var (text, next) = (lines[line], line + 1);
        if (author.IsNameLine(text))
        {
            if (NextText(next) < lines.Count && author.IsAnotherPerson(lines[NextText(next)]))
                return false;
            var isLast = next == ParagraphEnd(line) || Boilerplate.IsDeviceLine(lines[next]) || Postscript.IsMatch(lines[next]);
            return (isLast || IsDetail(next) || HasContactBelow(line) || Boilerplate.IsAnnouncement(lines[next]))
                && text.TrimStart() is not ['|' or '>' or (>= '0' and <= '9'), ..];
        }

        if (!StartsParagraph(line) || PreviousText(line).Length == 0)
            return false;
        var details = string.Join('\n', lines[line..ParagraphEnd(line)].Where((_, i) => IsDetail(line + i)));
        var isNickname = SignatureLines.MayBeName(text.Split(',', '|')[0]) && MailWords.Split(text).Any(author.IsName);
        return (IsDetail(line) || isNickname) && IsDetail(next) && (isNickname || author.IsDescribedBy(details));
    }

    /// <summary>With nothing between that could be a second name or a sentence.</summary>
    private bool HasContactBelow(int line) => lines[line..ParagraphEnd(line)] is [_, var second, .. var rest]
        && rest.Exists(SignatureLines.HasContact) && MailWords.Split(second).Length != 2 && !second.EndsWith('.');

    private void TakeSignature(int end)
    {
        var isMarked = lines[at].Trim() == "--";
        var isBare = end == at + 1 && !SignatureLines.HasContact(lines[at])
            && (!IsDetail(at) || MailWords.Split(lines[at]).Length <= 3);
        var isDevice = Boilerplate.IsDeviceLine(lines[at]);
        mayBeFooter |= !isDevice && HasContactBelow(at);
        Take(end, isBare || isDevice ? PartKind.Signature : PartKind.NewSignature);
        var next = NextText(at);
        var isOwnFile = next < lines.Count && StartsParagraph(next) && MailWords.Key(lines[next]).Length == 0;
        mayBeFooter |= isMarked || (!isDevice && (!isBare || (IsDetail(next) && !isOwnFile && !author.IsNameLine(lines[next]))));
    }

    private void TakeAfterSignature()
    {
        var (end, limit) = (at + 1, ParagraphEnd(at));
        while (end < limit && (MailLine.Continues(lines[end - 1], lines[end]) || !(IsDetail(end) || Postscript.IsMatch(lines[end]))))
            end++;
        if (KindAfterSignature(string.Join('\n', lines[at..end]).Trim()) is var kind and not PartKind.Own)
            Take(end, kind);
        else
            TakeWords(at + 1);
    }

    private PartKind KindAfterSignature(string text)
    {
        if (Postscript.IsMatch(text))
            return PartKind.Own;
        if (author.IsUsual(text) || Boilerplate.IsDisclaimer(text) || author.HasSentBelowName(text))
            return PartKind.NewSignature;
        var isStatement = Statement.IsMatch(MailWords.Link.Replace(text, ""));
        if (!mayBeFooter)
            return isStatement || Boilerplate.SoundsLikeDebate(text) || text.Any(char.IsAsciiDigit) ? PartKind.Own : PartKind.BelowName;
        if (Boilerplate.SoundsLikeDebate(text))
            return StartsParagraph(at) && !isBelowQuotation ? PartKind.Own : PartKind.UncertainSignature;
        return (!isStatement && IsMotto(text)) || Boilerplate.IsAnnouncement(text) ? PartKind.NewSignature : PartKind.UncertainSignature;
    }

    /// <summary>It is one block with the signature, in quotation marks, or capitalized like a title.</summary>
    private bool IsMotto(string text) => !StartsParagraph(at) || text.TrimStart('*', '_') is ['"' or '“', ..]
        || (MailWords.Split(text) is [_, _, _, ..] words && !text.Any(char.IsAsciiDigit)
            && words.Count(word => char.IsUpper(word[0]) && word.Any(char.IsLower)) > words.Length / 2 && !text.EndsWith('.'));

    /// <summary>Among her words, a notice counts only if nothing but notices follows it.</summary>
    private bool IsClosingNotice(int line)
    {
        if (lines.Count - line > 2 * MaxLines)
            return false;
        var rest = string.Join('\n', lines[line..]).Split("\n\n").Where(MailMarks.HasWordOrMark).ToList();
        return rest is [var first, ..] && (mayBeFooter || Boilerplate.IsDisclaimer(first) || IsUsual(first))
            && rest.TrueForAll(paragraph => Boilerplate.IsAnnouncement(paragraph) || IsUsual(paragraph));

        // A short line, such as her city's name, can be an answer too.
        bool IsUsual(string paragraph) => MailWords.Split(paragraph).Length > 4 && author.IsUsual(paragraph);
    }

    private void Take(int end, PartKind kind)
    {
        var text = MailLine.Tidy(lines[at..end]);
        mayBeFooter |= kind == PartKind.NewSignature;
        if (kind == PartKind.NewSignature && (author.IsUsual(text) || SignatureLines.IsPicture(text)))
            kind = PartKind.Signature;
        if (kind == PartKind.NewSignature && parts is [.., { Kind: PartKind.NewSignature } last])
            parts[^1] = last with { Text = $"{last.Text}\n{(StartsParagraph(at) ? "\n" : "")}{text}" };
        else if (text.Length > 0)
            parts.Add(new(kind, text));
        at = end;
    }

    private bool IsDetail(int line) => line < lines.Count && MailWords.HasAny(lines[line]) && author.IsDetail(lines[line]);

    private bool BeginsSignature(int line) => author.IsNameLine(lines[line]) || IsDetail(line) || Boilerplate.IsSignOff(lines[line])
        || (SignatureLines.MayBeName(lines[line]) && IsDetail(NextText(line + 1)));

    /// <summary>A link to a document, rather than to her city's front page.</summary>
    private bool IsLinkAlone(int line) =>
        StartsParagraph(line) && lines[line].StartsWith("http", StringComparison.Ordinal) && lines[line].TrimEnd('/').Split('/').Length > 3;

    private bool StartsParagraph(int line) => line == 0 || !IsText(lines[line - 1]);

    private int ParagraphEnd(int line) => line + lines.Skip(line).Take(MaxLines).TakeWhile(IsText).Count();

    private int NextText(int line) => lines.FindIndex(Math.Min(line, lines.Count), IsText) is >= 0 and var found ? found : lines.Count;

    private string PreviousText(int line) =>
        line > 0 && lines.FindLastIndex(line - 1, IsText) is >= 0 and var found ? lines[found].TrimEnd() : "";

    private static bool IsText(string line) => MailMarks.HasWordOrMark(line) || line.Trim() == "--";
}
