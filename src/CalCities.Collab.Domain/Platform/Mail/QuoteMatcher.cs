using System.Buffers;
using System.Text.RegularExpressions;

namespace CalCities.Collab.Mail;

/// <summary>Text inside a quoted email that is none of the sentences that the hub sent.</summary>
/// <param name="Before">The hub's sentence before it, if any.</param>
/// <param name="After">The hub's sentence after it, if any.</param>
/// <param name="Missing">The sentences that the hub sent between those two, and that the quotation lacks.</param>
/// <param name="Context">The end of the paragraph before it.</param>
/// <param name="Paragraphs">The whole paragraphs that it stands in.</param>
internal sealed record Insertion(
    List<MailLine> Lines, SentSentence? Before, SentSentence? After, SentSentence[] Missing, string Context, string Paragraphs);

/// <summary>
/// Finds the sentences of a sent email in a quotation, in their order. Only whole sentences match: a comparison of words would take the
/// words that an answer shares with its question for the question's.
/// </summary>
internal sealed partial class QuoteMatcher
{
    /// <summary>Choosing among them takes the square of their number. An email of 25 long posts has some 3,000 sentences.</summary>
    private const int MaxCandidates = 6_000;

    /// <summary>A shorter sentence, such as "Yes.", may as well be the writer's own.</summary>
    private const int MinDistinctive = 4;

    private const int MaxContext = 300, MinFullLine = 55;

    private static readonly SearchValues<char> Stops = SearchValues.Create("\n.?!:)");

    private readonly QuotedMessage message;
    private readonly string text;
    private readonly List<MailWord> words;
    private readonly List<int> lineStarts = [0];
    private readonly SentSentence[] sentences;
    private readonly List<Found> matches;

    /// <summary>Compares it with the sent email that it has most of.</summary>
    public QuoteMatcher(QuotedMessage message, IReadOnlyList<SentText> sent)
    {
        (this.message, text) = (message, MailLine.Join(message.Lines));
        words = MailWords.Of(text);
        foreach (var line in message.Lines)
            lineStarts.Add(lineStarts[^1] + line.Text.Length + 1);
        ushort[] hashes = [.. words.Select(word => word.Hash)];
        sentences = [.. sent.MaxBy(email => email.Sentences.Sum(one => Likeness(one, hashes)))?.Sentences ?? []];
        var chain = BestChain([.. Candidates(hashes).Take(MaxCandidates)]);
        matches = [.. chain.Where((one, i) => IsCertain(chain.ElementAtOrDefault(i - 1), one, chain.ElementAtOrDefault(i + 1)))];
    }

    /// <summary>It has the first line of an email that the hub sent.</summary>
    public bool HasHeading => matches is [{ Sentence: 0 }, ..];

    [GeneratedRegex(@"(^[\s*•·#|+-]*|[(\[“‘""'*_$@]*)$", MailWords.Linear)]
    private static partial Regex Opening { get; }

    [GeneratedRegex(@"(^|\s)[0-9]{1,3}[.)]\s*$", MailWords.Linear)]
    private static partial Regex ListNumber { get; }

    /// <summary>Whatever stands before, between and after the matched sentences.</summary>
    public IEnumerable<Insertion> Insertions()
    {
        var (from, contextStart) = (0, 0);
        Found? before = null;
        foreach (var after in matches.Append(null))
        {
            var to = after is null ? text.Length : StartOf(after, from);
            var isInsertion = MailWords.HasAny(text[from..to]);
            if (isInsertion)
            {
                yield return new(LinesOf(from, to), SentenceOf(before), SentenceOf(after),
                    sentences[((before?.Sentence ?? -1) + 1)..(after?.Sentence ?? sentences.Length)],
                    text[contextStart..from], ParagraphsAround(from, to));
            }

            if (after is null)
                yield break;
            (before, from) = (after, EndOf(after));
            if (isInsertion || sentences[after.Sentence].StartsLine || from - contextStart > MaxContext)
                contextStart = to;
        }
    }

    /// <summary>The paragraphs around each place where words of a post are gone from a quotation that is whole at both ends.</summary>
    public IEnumerable<string> Deletions() =>
        from pair in matches.Zip(matches.Skip(1))
        where HasHeading && matches[^1].Sentence == sentences.Length - 1
        let missing = sentences[(pair.First.Sentence + 1)..pair.Second.Sentence].Where(sentence => sentence.IsPost)
        where missing.Sum(sentence => sentence.Words.Count(word => word != MailWords.Strike)) > pair.Second.Start - pair.First.End
        let start = sentences[pair.First.Sentence].IsPost ? pair.First.End - 1 : pair.First.End
        let end = sentences[pair.Second.Sentence].IsPost ? pair.Second.Start : pair.Second.Start - 1
        where start <= end
        select ParagraphsAround(words[start].Start, words[end].End);

    /// <summary>The paragraphs around marks that the hub didn't send, except those that are part of an insertion's words.</summary>
    public IEnumerable<string> TypedMarks()
    {
        Found? before = null;
        foreach (var after in matches.Append(null))
        {
            var (start, end) = (before is null ? 0 : words[before.Start].Start, after is null ? text.Length : words[after.Start].Start);
            var from = before is null ? 0 : EndOf(before);
            var to = after is null ? text.Length : StartOf(after, from);
            var opening = text[to..end];
            if (SentenceOf(after) is { HasBullet: true } or { IsNumbered: true } && !ListNumber.IsMatch(opening))
                opening = MailMarks.Bullet.Replace(opening, bullet => new string(' ', bullet.Length));

            var lastCut = (after?.Sentence ?? 0) - 1;
            var sent = SentenceOf(before)?.Marks + (lastCut > (before?.Sentence ?? -1) ? sentences[lastCut].Marks : "");
            var typed = MailMarks.In(text[start..from] + WithoutWords(from, to) + opening).GroupBy(mark => mark.Sign)
                .Where(same => same.Count() > sent.AsSpan().Count(same.Key)).SelectMany(same => same.Select(mark => start + mark.Position));
            if (typed.Order().ToList() is [var first, ..] positions)
                yield return ParagraphsAround(MailWords.HasAny(message.Lines[LineAt(first)].Text) ? first : start, positions[^1] + 1);
            before = after;
        }
    }

    /// <summary>The text of this range, with blanks for each run of lines that has words.</summary>
    private string WithoutWords(int from, int to)
    {
        var lines = LinesOf(from, to);
        var blanked = MailLine.Runs(lines).SelectMany(run => MailWords.HasAny(MailLine.Join(run))
            ? run.Select(line => line with { Text = new(' ', line.Text.Length) })
            : run);
        return MailLine.Join([.. lines.TakeWhile(line => line.IsBlank), .. blanked]);
    }

    private string ParagraphsAround(int from, int to)
    {
        var inside = text.AsSpan(from..to);
        (from, to) = (to - inside.TrimStart().Length, from + inside.TrimEnd().Length);
        var (start, end) = (text.AsSpan(0, from).LastIndexOf("\n\n"), text.IndexOf("\n\n", to, StringComparison.Ordinal));
        return MailLine.Tidy(text[(start + 1)..(end < 0 ? text.Length : end)].Split('\n'));
    }

    /// <summary>A missing sentence counts little against an email, since writers cut a quotation short.</summary>
    private static int Likeness(SentSentence sentence, ushort[] hashes) =>
        hashes.AsSpan().IndexOf(sentence.Words.AsSpan()) >= 0 ? 100 * sentence.Words.Length : -1;

    private IEnumerable<Found> Candidates(ushort[] hashes)
    {
        foreach (var (number, sentence) in sentences.Index())
        {
            for (var at = 0; hashes.AsSpan(at).IndexOf(sentence.Words.AsSpan()) is >= 0 and var offset; at += offset + 1)
                yield return new(number, at + offset, at + offset + sentence.Words.Length);
        }
    }

    /// <summary>The most words in order. Among equals, those win that stand as whole sentences, in the quotation, side by side.</summary>
    private List<Found> BestChain(List<Found> candidates)
    {
        var (scores, previous) = (new int[candidates.Count], new int[candidates.Count]);
        foreach (var (i, one) in candidates.Index())
        {
            previous[i] = -1;
            for (var j = 0; candidates[j].Sentence < one.Sentence; j++)
            {
                var score = scores[j] + (Touch(candidates[j], one) ? 1 : 0);
                if (candidates[j].End <= one.Start && score > scores[i])
                    (scores[i], previous[i]) = (score, j);
            }

            bool[] signs = [IsBoundary(one.Start), IsBoundary(one.End), IsQuoted(one)];
            scores[i] += 10 * (one.End - one.Start) + 2 * signs.Count(sign => sign);
        }

        List<Found> chain = [];
        for (var i = Array.IndexOf(scores, scores.DefaultIfEmpty().Max()); i >= 0; i = previous[i])
            chain.Add(candidates[i]);
        chain.Reverse();
        return chain;
    }

    private bool IsCertain(Found? before, Found one, Found? after)
    {
        // A line that was wrapped again has lost its quotation mark.
        if (!IsQuoted(one))
            return Touch(before, one) && IsBoundary(one.End) && FollowsFullLine(one);
        if (before?.Sentence == one.Sentence - 1 && after?.Sentence == one.Sentence + 1)
            return true;
        var isDistinctive = one.End - one.Start >= MinDistinctive;
        var isWhole = (Touch(before, one) || IsBoundary(one.Start)) && (Touch(one, after) || IsBoundary(one.End));
        if (Touch(before, one) || Touch(one, after))
            return isDistinctive || isWhole;
        return isWhole && (isDistinctive || message.Depth > 0);
    }

    private static bool Touch(Found? first, Found? second) =>
        first is not null && second?.Sentence == first.Sentence + 1 && second.Start == first.End;

    private bool IsQuoted(Found one) => message.Lines[LineAt(words[one.Start].Start)].Depth >= message.Depth;

    private bool FollowsFullLine(Found one) =>
        message.Lines.ElementAtOrDefault(LineAt(words[one.Start].Start) - 1) is { Text.Length: >= MinFullLine };

    /// <summary>Whether a line or a sentence ends before this word.</summary>
    private bool IsBoundary(int word) =>
        word == 0 || word == words.Count || text.AsSpan(words[word - 1].End..words[word].Start).ContainsAny(Stops);

    /// <summary>With its bullet or number, and its opening punctuation.</summary>
    private int StartOf(Found one, int limit)
    {
        var start = words[one.Start].Start;
        limit = Math.Max(limit, lineStarts[LineAt(start)]);
        start -= Opening.Match(text[limit..start]).Length;
        return sentences[one.Sentence].IsNumbered ? start - ListNumber.Match(text[limit..start]).Length : start;
    }

    /// <summary>With its closing punctuation and its links, whatever a gateway has made of those.</summary>
    private int EndOf(Found one)
    {
        var (start, sentence) = (words[one.End - 1].End, sentences[one.Sentence]);
        var between = text[start..(one.End < words.Count ? words[one.End].Start : text.Length)];
        var (end, left) = (0, sentence.Links);
        foreach (Match link in MailWords.Link.Matches(between))
        {
            var isAdded = link.Value[0] is '<' or '[';
            if (!isAdded && left-- <= 0)
                break;
            end = link.Index + link.Length;
        }

        return start + between.Length - between.AsSpan(end).TrimStart(".?!:;,…)]”’\"'*_%").Length;
    }

    private List<MailLine> LinesOf(int from, int to) =>
        [.. text[from..to].Split('\n').Select((line, i) => message.Lines[LineAt(from) + i] with { Text = line })];

    private int LineAt(int position) => lineStarts.BinarySearch(position) is var found && found >= 0 ? found : ~found - 1;

    private SentSentence? SentenceOf(Found? one) => one is null ? null : sentences[one.Sentence];

    /// <summary>A sent sentence's number, and the range of the quotation's words that spell it.</summary>
    private sealed record Found(int Sentence, int Start, int End);
}
