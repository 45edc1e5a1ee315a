using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using CalCities.Collab.Articles;
using CalCities.Collab.SignIn;
using Ganss.Xss;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Threads.Posts;

/// <summary>
/// The words of a post: Markdown without raw HTML, made safe by an allow-list of elements, attributes and schemes. The only place that
/// makes markup from what people wrote.
/// </summary>
public static class PostText
{
    /// <summary>Elements of one post; a post of 10,000 characters in which every third is a sign would be some 3,000.</summary>
    internal const int MaxElements = 2_000;

    /// <summary>A revision is one object for all pages of a host, so each text is worked out once.</summary>
    private static readonly Memo<PostLinks?, string> Known = new();

    /// <summary>The same for the paragraphs of an edition.</summary>
    private static readonly Memo<string, string> KnownArticles = new();

    private static readonly Memo<string, string> KnownRequests = new();

    /// <summary>The words for a page to render.</summary>
    internal static MarkupString Of(Revision text, PostLinks? links = null) =>
        new(Known.Get(text, links, with => $"<div class=\"words\">{Html(text.Body, text.Mentions, links: with)}</div>"));

    /// <summary>What staff publish: as a post, and with its headings, links within the hub and the hub's own pictures.</summary>
    public static MarkupString OfArticle(string body) =>
        new(KnownArticles.Get(body, static body => Html(body, [], isArticle: true)));

    /// <summary>What staff ask of members: as a post, and its phone numbers can be tapped.</summary>
    public static MarkupString OfRequest(string body) => new(KnownRequests.Get(body, static body => Html(body, [], dials: true)));

    /// <summary>Safe HTML of a post's Markdown. What can't be read as Markdown within the limits is shown as it was typed.</summary>
    internal static string Html(
        string body, ImmutableArray<Mention> mentions, bool isArticle = false, PostLinks? links = null, bool dials = false)
    {
        try
        {
            if (PostMarkdown.Read(body, isArticle ? TextUse.Article : TextUse.Post) is not { } document)
                return AsTyped(body);
            foreach (var image in document.Descendants<LinkInline>().Where(link => link.IsImage && !(isArticle && IsOwnPicture(link.Url))))
                image.IsImage = false;   // a picture from elsewhere would tell its host who reads: its words become a link
            TypedNumbers.Mark(document);
            var sanitizer = NewSanitizer();
            if (isArticle)
            {
                sanitizer.AllowedTags.Add("img");
                sanitizer.AllowedAttributes.UnionWith(["src", "alt"]);
            }
            using var safe = sanitizer.SanitizeDom(PostMarkdown.ToHtml(document));
            if (safe.Body is { } root && IsWithinLimits(root))
            {
                if (isArticle)
                    RankHeadings(safe, root);
                else
                    FlattenHeadings(safe, root);
                TidyLinks(root, isArticle);
                WrapTables(safe, root);
                PostLinks.MarkMentions(root, mentions, asLinks: links is not null);
                links?.LinkNumbers(root);
                if (dials)
                    PostLinks.LinkPhones(root);
                return root.InnerHtml;
            }
        }
        catch (ArgumentException)
        {
            // Markdig refuses what is nested too deeply.
        }

        return AsTyped(body);
    }

    private static string AsTyped(string body) => $"<p>{System.Net.WebUtility.HtmlEncode(body).Replace("\n", "<br>", StringComparison.Ordinal)}</p>";

    private static HtmlSanitizer NewSanitizer() => new(new HtmlSanitizerOptions
    {
        AllowedTags = new HashSet<string>(StringComparer.OrdinalIgnoreCase)
        {
            "p", "br", "strong", "em", "del", "code", "pre", "blockquote", "ul", "ol", "li", "hr", "a", "h1", "h2", "h3", "h4", "h5", "h6",
            "table", "thead", "tbody", "tr", "th", "td",
        },
        AllowedAttributes = new HashSet<string>(StringComparer.OrdinalIgnoreCase) { "href", "start", "value" },
        AllowedSchemes = new HashSet<string>(TypedLinks.Schemes, StringComparer.OrdinalIgnoreCase),
        UriAttributes = new HashSet<string>(StringComparer.OrdinalIgnoreCase) { "href" },
        AllowedCssProperties = new HashSet<string>(StringComparer.Ordinal),
        AllowedAtRules = new HashSet<AngleSharp.Css.Dom.CssRuleType>(),
        AllowedClasses = new HashSet<string>(StringComparer.Ordinal) { "-" },   // an empty set would allow every class
    })
    {
        KeepChildNodes = true,
        AllowDataAttributes = false,
    };

    private static bool IsWithinLimits(IElement root)
    {
        var (count, level) = (0, root.Children.ToList());
        for (var depth = 0; level.Count > 0; depth++)
        {
            count += level.Count;
            if (depth > PostMarkdown.MaxDepth || count > MaxElements)
                return false;
            level = [.. level.SelectMany(element => element.Children)];
        }

        return true;
    }

    private static bool IsOwnPicture(string? address) =>
        ArticleText.PicturesIn(address ?? "").Any(hash => ArticleText.AddressOfPicture(hash) == address);

    /// <summary>Whichever levels its writer chose, an article's headings come right below the page's own.</summary>
    private static void RankHeadings(IHtmlDocument document, IElement root)
    {
        var highest = '6';
        foreach (var heading in root.QuerySelectorAll("h1, h2, h3, h4, h5, h6").ToArray())
        {
            var level = heading.LocalName[1];
            highest = level < highest ? level : highest;
            var ranked = document.CreateElement(level == highest ? "h2" : "h3");
            ranked.Append([.. heading.ChildNodes]);
            heading.Replace(ranked);
        }
    }

    /// <summary>Headings of a post are no headings of the page.</summary>
    private static void FlattenHeadings(IHtmlDocument document, IElement root)
    {
        foreach (var heading in root.QuerySelectorAll("h1, h2, h3, h4, h5, h6").ToArray())
        {
            var (paragraph, strong) = (document.CreateElement("p"), document.CreateElement("strong"));
            strong.Append([.. heading.ChildNodes]);
            paragraph.Append(strong);
            heading.Replace(paragraph);
        }
    }

    /// <summary>Links say where they lead and nothing of who follows them.</summary>
    private static void TidyLinks(IElement root, bool keepsLocal)
    {
        foreach (var link in root.QuerySelectorAll("a").ToArray())
        {
            if (keepsLocal && link.GetAttribute("href") is { } href && SignInEndpoints.Local(href) == href)
                continue;
            if (!TypedLinks.IsSound(link.GetAttribute("href")))
            {
                link.Replace([.. link.ChildNodes]);
                continue;
            }

            link.SetAttribute("rel", "noopener noreferrer nofollow ugc");
            link.SetAttribute("target", "_blank");
        }
    }

    /// <summary>A wide table scrolls by itself, also by keyboard, and not the page with it.</summary>
    private static void WrapTables(IHtmlDocument document, IElement root)
    {
        foreach (var table in root.QuerySelectorAll("table").ToArray())
        {
            var frame = document.CreateElement("div");
            frame.ClassName = "scroll";
            frame.SetAttribute("role", "group");
            frame.SetAttribute("aria-label", "Table");
            frame.SetAttribute("tabindex", "0");
            table.Replace(frame);
            frame.Append(table);
        }
    }
}
