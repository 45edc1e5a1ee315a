using System.Text.RegularExpressions;
using Markdig.Helpers;
using Markdig.Syntax;

namespace CalCities.Collab.Help;

/// <summary>A Markdown file of docs/use, with its links to other pages and to pictures turned into the hub's addresses.</summary>
internal sealed partial record ManualPage(string Name, string Title, ImmutableArray<ManualPart> Parts)
{
    /// <summary>The page that lists the others.</summary>
    public const string First = "README";

    /// <summary>The one page that speaks of the demonstration. A real league's hub doesn't serve it.</summary>
    public const string OfDemonstration = "demonstration";

    /// <summary>In the index, what follows this is for those who try, run or change the hub.</summary>
    private const string EndOfHelp = "<!-- The hub's help ends here. -->";

    public string Address => AddressOf(Name);

    /// <summary>The file begins with its title.</summary>
    public static ManualPage Of(string name, string markdown)
    {
        var help = markdown.Split(EndOfHelp)[0];
        var text = LinkToPage().Replace(help, link => $"]({AddressOf(link.Groups["page"] is { Success: true } to ? to.Value : name)}")
            .Replace("](../pictures/", "](/help/pictures/", StringComparison.Ordinal);
        text = LinkOutOfFolder().Replace(text, "${words}");
        var parts = Markdig.Markdown.Parse(text).Select(block => PartOf(block, text.Substring(block.Span.Start, block.Span.Length)));
        return parts.ToArray() is [ManualPart.Heading title, .. var rest]
            ? new(name, title.Text, [.. rest])
            : throw new InvalidOperationException($"docs/use/{name}.md must begin with a heading.");
    }

    private static string AddressOf(string name) => name is First ? "/help" : $"/help/{name}";

    private static ManualPart PartOf(Block block, string source)
    {
        if (block is HeadingBlock heading)
        {
            var text = source.TrimStart('#').Trim();
            return new ManualPart.Heading(heading.Level, text, LinkHelper.UrilizeAsGfm(text));
        }

        if (OnlyAPicture().Match(source) is { Success: true } picture)
            return new ManualPart.Picture(picture.Groups["address"].Value, picture.Groups["description"].Value);
        if (source.StartsWith('|') && source.Split('\n') is [var columns, _, .. var rows])
            return new ManualPart.Table(CellsOf(columns), [.. rows.Select(CellsOf)]);
        return new ManualPart.Words(source);
    }

    private static ImmutableArray<string> CellsOf(string row) => [.. row.Trim()[1..^1].Split('|', StringSplitOptions.TrimEntries)];

    /// <summary>The start of a link to a page of docs/use, or to a heading of this one.</summary>
    [GeneratedRegex(@"\]\(((use/)?(?<page>[\w-]+)\.md|(?=#))", RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex LinkToPage();

    /// <summary>The hub serves no other folder, so only the link's words are shown.</summary>
    [GeneratedRegex(@"\[(?<words>[^\[\]]*)\]\(\.\./[^)]*\)", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex LinkOutOfFolder();

    [GeneratedRegex(@"\A!\[(?<description>[^\]]*)\]\((?<address>/help/pictures/[\w-]+\.png)\)\z", RegexOptions.None, Timeout.Infinite)]
    private static partial Regex OnlyAPicture();
}
