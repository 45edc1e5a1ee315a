using System.Collections.Frozen;
using System.Text;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using CalCities.Collab.Contributions;

namespace CalCities.Collab;

/// <summary>Finds what a reader would notice at once on any page: markup or the program's own names in its text, and empty links.</summary>
internal static partial class PageMistakes
{
    /// <summary>Not shown, or shown exactly as typed or stored.</summary>
    private static readonly HashSet<string> NotProse = ["script", "style", "template", "textarea", "code", "pre", "kbd", "samp"];

    private static readonly HashSet<string> Inline = ["a", "abbr", "b", "del", "em", "i", "ins", "mark", "small", "strong", "time"];

    private static readonly string[] SpokenAttributes = ["aria-label", "title", "alt", "placeholder"];

    /// <summary>Names of several words, such as SupportIfAmended. A name of one word is ordinary English.</summary>
    private static readonly FrozenSet<string> EnumNames = (
        from type in typeof(Kinds).Assembly.GetTypes().Concat(typeof(ICommandDispatcher).Assembly.GetTypes()).Concat(PageLibraries.Types)
        where type.IsEnum
        from name in type.GetEnumNames()
        where JoinedWords().IsMatch(name) && name != "PowerPoint"
        select name).ToFrozenSet(StringComparer.Ordinal);

    /// <summary>The mistakes in what a browser shows now.</summary>
    public static async Task<string[]> SeenBy(Visitor visitor)
    {
        using var page = await new HtmlParser().ParseDocumentAsync(await visitor.Page.ContentAsync());
        return [.. In(page)];
    }

    /// <summary>A line for each mistake, with the words around it.</summary>
    public static IEnumerable<string> In(IDocument page)
    {
        var prose = new StringBuilder();
        AppendProse(page.DocumentElement, prose);
        var text = prose.ToString();
        return Found("markup as text", Markup().Matches(text))
            .Concat(Found("two periods", TwoPeriods().Matches(text)))
            .Concat(Found("a raw id", RawId().Matches(text)))
            .Concat(Found("one with a plural", OneWithPlural().Matches(text)))
            .Concat(Found("two names for one office", TwoNames().Matches(text)))
            .Concat(Found("an enum's name", JoinedWords().Matches(text).Where(word => EnumNames.Contains(word.Value))))
            .Concat(page.QuerySelectorAll("a").Where(IsEmpty).Select(link => $"an empty link: {link.OuterHtml}"))
            .Distinct(StringComparer.Ordinal);

        IEnumerable<string> Found(string mistake, IEnumerable<Match> matches) =>
            from match in matches
            let around = text[Math.Max(0, match.Index - 40)..Math.Min(text.Length, match.Index + match.Length + 40)]
            select $"{mistake}: {string.Join(' ', around.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries))}";
    }

    private static void AppendProse(IElement element, StringBuilder prose)
    {
        var gap = Inline.Contains(element.LocalName) ? "" : "\n";
        foreach (var spoken in SpokenAttributes.Select(element.GetAttribute).OfType<string>())
            prose.Append('\n').Append(spoken).Append('\n');
        prose.Append(gap);
        if (NotProse.Contains(element.LocalName))
            return;
        foreach (var node in element.ChildNodes)
        {
            if (node is IElement child)
                AppendProse(child, prose);
            else if (node is IText words)
                prose.Append(words.Data);
        }

        prose.Append(gap);
    }

    private static bool IsEmpty(IElement link)
    {
        var hasName = !string.IsNullOrWhiteSpace(link.TextContent)
            || link.Matches("[aria-label], [aria-labelledby]") || link.QuerySelector("img[alt]:not([alt=''])") is not null;
        if (hasName && link.GetAttribute("href") is { } address && !MissingAddress().IsMatch(address))
            return false;
        // A script fills in a link that is still hidden, and the one that reloads the page needs no address.
        return link.Closest("[hidden], a.reload") is null;
    }

    /// <summary>A tag, the end of one that was cut in two, an entity, or Markdown's bold or link.</summary>
    [GeneratedRegex("""</?[a-z][a-z0-9]*(\s[^<>]*)?/?>|\b[a-z]+="|"/?>|&(#\d+|#x[0-9A-Fa-f]+|[a-z]+);|\*\*\w|\]\((https?:|/)""")]
    private static partial Regex Markup();

    [GeneratedRegex(@"\w\.\.(?!\.)")]
    private static partial Regex TwoPeriods();

    /// <summary>The id of a bill, a persona, a city or a new stream, or an object printed whole. One in an address is fine.</summary>
    [GeneratedRegex(@"(?<![\w/=.@-])(\d{9}[A-Z]{2,6}\d+|[a-z]+-(member-\d+|vice-chair|chair)(?<!\b(vice|co)-chair)|[a-z]?[0-9a-f]{32}|"
        + @"[0-9a-f]{16}|city\.(?!(?:gov|org|com|example)\b)[a-z][a-z-]+)(?![\w@-])|\w \{ \w+ = |\b(System|CalCities)\.[A-Z]")]
    private static partial Regex RawId();

    /// <summary>"1 Board members" or "1 of 476 cities have". A 1 after a name, as in "District 1 votes", counts nothing.</summary>
    [GeneratedRegex(@"(?<![\w.,:/#–-]|[A-Z][A-Za-z]+ )1 ((Board |member |new |more |other |open |voting |unread |policy |regional )?"
        + "(members|people|cities|groups|committees|divisions|departments|caucuses|seats|votes|ballots|bills|letters|posts|replies|"
        + @"items|meetings|hearings|discussions|questions|results|places|files|changes|days|hours|minutes)|"
        + @"of [\d,]+( [a-z]+){0,2} (have|are|were))\b")]
    private static partial Regex OneWithPlural();

    [GeneratedRegex(@"(?<![Vv]ice )\b(President and Chair|Chair and President)\b")]
    private static partial Regex TwoNames();

    [GeneratedRegex(@"\b([A-Z][a-z]+){2,}\b")]
    private static partial Regex JoinedWords();

    /// <summary>Nothing, or a path in which an id is missing.</summary>
    [GeneratedRegex(@"^#?$|^/[^?#]*(//|/$|/[?#])")]
    private static partial Regex MissingAddress();
}
