using CalCities.Collab.Kernel;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace CalCities.Collab.Threads;

/// <summary>Between the words that a reader sees and selects, and the part of a post's Markdown that a quote names.</summary>
internal static class QuotedWords
{
    /// <summary>A quote is one object for all pages of a host, so each is worked out once.</summary>
    private static readonly Memo<Quote, string> Known = new();

    /// <summary>Where selected words stand in the Markdown, as much of them as a quote holds; null where they don't.</summary>
    public static (int Start, int Length)? Find(string body, string selected)
    {
        var letters = Shown(body).Where(shown => !char.IsWhiteSpace(shown.Letter)).ToList();
        var sought = string.Concat(selected.Where(letter => !char.IsWhiteSpace(letter)));
        var first = string.Concat(letters.Select(shown => shown.Letter)).IndexOf(sought, StringComparison.Ordinal);
        if (sought.Length == 0 || first < 0)
            return null;
        var start = letters[first].At;
        return (start, Math.Clamp(letters[first + sought.Length - 1].At + 1 - start, 1, ThreadDecider.MaxQuoteLength));
    }

    /// <summary>A quote's words on one line; null where this view doesn't show the post that they are from.</summary>
    public static string? Of(ThreadView view, Quote quote) => view.Excerpt(quote) is null
        ? null
        : Known.Get(quote, _ => Within(view.Find(quote.Of)!.Revisions[quote.Revision].Body, quote));

    internal static string Within(string body, Quote quote)
    {
        var letters = Shown(body).Where(shown => shown.At >= quote.Start && shown.At < quote.Start + quote.Length);
        var whole = string.Concat(letters.Select(shown => shown.Letter).SkipWhile(char.IsLowSurrogate));
        if (whole is [.. var before, var last] && char.IsHighSurrogate(last))
            whole = before;
        return string.Join(' ', whole.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
    }

    /// <summary>Each letter that the page shows, with its place in the Markdown.</summary>
    private static List<(char Letter, int At)> Shown(string body)
    {
        if (PostText.Read(body) is not { } document)
            return [.. body.Select((letter, at) => (letter, at))];
        List<(char Letter, int At)> shown = [];
        var next = 0;
        foreach (var part in document.Descendants())
        {
            if (part is Block or LineBreakInline)
                shown.Add((' ', next));
            if (TextOf(part) is not { } text)
                continue;
            next = Math.Clamp(part.Span.Start, next, body.Length);
            foreach (var letter in text)
            {
                // Backticks, backslashes and indents lie between; an entity and white space are written otherwise than shown.
                var at = part is HtmlEntityInline || char.IsWhiteSpace(letter) ? -1 : body.IndexOf(letter, next);
                shown.Add((letter, Math.Max(at, next)));
                next = Math.Max(at + 1, next);
            }
        }
        return shown;
    }

    private static string? TextOf(MarkdownObject part) => part switch
    {
        LiteralInline literal => literal.Content.ToString(),
        CodeInline code => code.Content,
        AutolinkInline link => link.Url,
        HtmlEntityInline entity => entity.Transcoded.ToString(),
        CodeBlock code => code.Lines.ToString(),
        _ => null,
    };
}
