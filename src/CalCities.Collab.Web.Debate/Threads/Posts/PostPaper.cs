using CalCities.Collab.Papers;
using Markdig.Extensions.Tables;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace CalCities.Collab.Threads.Posts;

/// <summary>Reads people's Markdown into the parts of a printed document.</summary>
public static class PostPaper
{
    /// <summary>What a table can have and still be read on a page, with no row taller than the page.</summary>
    private const int MaxColumns = 8, MaxRowLength = 2_000;

    public static IEnumerable<PaperPart> Parts(string text) =>
        PostMarkdown.Read(text, TextUse.Paper) is { } document
            ? document.SelectMany(Parts)
            : text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(PaperPart.Plain);

    private static IEnumerable<PaperPart> Parts(Block block) => block switch
    {
        // A paper's heading is plain, so one with struck words is printed as a paragraph.
        HeadingBlock heading when !Lines(heading.Inline).SelectMany(line => line).Any(run => run.Look == PaperLook.Struck) =>
            [new PaperPart.Heading(2, string.Concat(Lines(heading.Inline).SelectMany(line => line).Select(run => run.Text)))],
        LeafBlock { Inline: { } words } => Lines(words).Select(line => new PaperPart.Paragraph(line)),
        LeafBlock { Lines.Count: > 0 } typed => typed.Lines.ToString().Split('\n').Select(PaperPart.Plain),
        ListBlock list => Points(list),
        Table table => Parts(table),
        ContainerBlock others => others.SelectMany(Parts),
        _ => [],
    };

    /// <summary>Where the numbers skip, the list goes on as another.</summary>
    private static List<PaperPart.Points> Points(ListBlock list)
    {
        List<PaperPart.Points> lists = [];
        foreach (var (item, number) in TypedNumbers.Of(list))
        {
            if (lists is [.., var last] && last.Start + last.Items.Length == number)
                lists[^1] = last with { Items = last.Items.Add(OnOneLine(item)) };
            else
                lists.Add(new(list.IsOrdered, [OnOneLine(item)]) { Start = number });
        }
        return lists;
    }

    /// <summary>A paper's table has plain cells and rows that fit on a page; any other is printed row by row.</summary>
    private static IEnumerable<PaperPart> Parts(Table table)
    {
        var rows = table.OfType<TableRow>().Select(row => row.Select(OnOneLine).ToList()).ToList();
        var texts = rows.ConvertAll(row => row.Select(cell => string.Concat(cell.Select(run => run.Text))).ToImmutableArray());
        var columns = texts[0].Length;
        var fits = rows.Count > 1 && columns <= MaxColumns
            && texts.TrueForAll(row => row.Length == columns && row.All(cell => cell.Length * columns <= MaxRowLength));
        if (fits && !rows.SelectMany(row => row).Any(cell => cell.Any(run => run.Look == PaperLook.Struck)))
            return [new PaperPart.Table("Table", texts[0], [.. Enumerable.Repeat(1, columns)], [.. texts.Skip(1)])];
        return rows.Select(row => new PaperPart.Paragraph(Joined(row, " | ")));
    }

    private static ImmutableArray<PaperRun> OnOneLine(Block block) => block switch
    {
        LeafBlock { Inline: { } words } => Joined(Lines(words), " "),
        LeafBlock typed => [new(typed.Lines.ToString().Replace('\n', ' '))],
        ListBlock list => Joined(
            TypedNumbers.Of(list).Select(one => OnOneLine(one.Item).Insert(0, new(list.IsOrdered ? $"{one.Number}. " : "• "))), " "),
        _ => Joined(((ContainerBlock)block).Select(OnOneLine), block is TableRow ? " | " : " "),
    };

    private static ImmutableArray<PaperRun> Joined(IEnumerable<ImmutableArray<PaperRun>> pieces, string between) =>
        [.. pieces.SelectMany(piece => piece.Insert(0, new(between))).Skip(1)];

    /// <summary>Styled text, line by line as it was typed. A link is followed by its address.</summary>
    private static List<ImmutableArray<PaperRun>> Lines(ContainerInline? words)
    {
        var (lines, line) = (new List<ImmutableArray<PaperRun>>(), ImmutableArray.CreateBuilder<PaperRun>());
        Say(words, PaperLook.Plain);
        if (line.Count > 0)
            lines.Add(line.DrainToImmutable());
        return lines;

        void Say(Inline? inline, PaperLook look)
        {
            switch (inline)
            {
                case LineBreakInline when line.Count > 0:
                    lines.Add(line.DrainToImmutable());
                    break;
                case LiteralInline literal:
                    line.Add(new(literal.Content.ToString(), look));
                    break;
                case CodeInline code:
                    line.Add(new(code.Content, look));
                    break;
                case HtmlEntityInline entity:
                    line.Add(new(entity.Transcoded.ToString(), look));
                    break;
                case AutolinkInline address:
                    line.Add(new(address.Url, look));
                    break;
                case ContainerInline container:
                    var from = line.Count;
                    foreach (var inner in container)
                        Say(inner, LookInside(container, look));
                    if (container is LinkInline { Url: { Length: > 0 } url }
                        && string.Concat(line.Skip(from).Select(run => run.Text)) != url)
                        line.Add(new($" ({url})", look));
                    break;
            }
        }
    }

    private static PaperLook LookInside(ContainerInline container, PaperLook outer) => container switch
    {
        EmphasisInline { DelimiterChar: '~' } => PaperLook.Struck,
        EmphasisInline { DelimiterCount: > 1 } when outer != PaperLook.Struck => PaperLook.Bold,
        _ => outer,
    };
}
