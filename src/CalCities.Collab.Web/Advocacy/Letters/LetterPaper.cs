using System.Collections.Immutable;
using System.Text;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;
using CalCities.Collab.Papers;
using CalCities.Collab.Threads;
using Markdig.Extensions.Tables;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace CalCities.Collab.Letters;

/// <summary>A city's letter as it is signed and sent; what is still to fill in stands in it in brackets. Nothing that people wrote becomes markup: Markdown is read into a paper's parts.</summary>
internal static class LetterPaper
{
    /// <summary>What a table can have and still be read on a page, with no row taller than the page.</summary>
    private const int MaxColumns = 8, MaxRowLength = 2_000;

    /// <summary>Cites: the measure as the letter names it. Day: the letter's date. Against: why a finished letter is not to be sent; null where it may be, or was.</summary>
    public static Paper Of(Letter letter, Citation cites, DateOnly day, Refusal? against = null) => new(Or(letter.Answer(LetterText.City), "Your city’s name"),
    [
        .. letter.Stage is LetterStage.Draft ? Bold("Draft, not to be sent") : against is not null ? Bold($"Not to be sent: {against.Sentence}") : [],
        PaperPart.Plain(California.LongDate(day)),
        PaperPart.Plain(letter.To.Kind switch
        {
            AddresseeKind.Governor => "To the Governor of California",
            AddresseeKind.Floor => $"To all members of the {letter.To.Name}",
            _ => $"To the chair and members of the {letter.To.Name}",
        }),
        .. Bold($"{cites.Number}{(cites.Authors.Length > 0 ? $" ({cites.Authors})" : "")}: {cites.Subject.TrimEnd('.')}, {Version(cites)}"),
        .. Bold(Position(letter)),
        .. Parts(Text(letter, cites)),
        PaperPart.Plain(letter.Authority switch
        {
            { Kind: AuthorityKind.Council, On: var on } => $"Our council took this position on {California.LongDate(on)}.",
            { On: var on } => $"This position follows the legislative platform that our council adopted on {California.LongDate(on)}.",
            _ => "[Your city’s authority, with its date]",
        }),
        PaperPart.Plain("Respectfully,"),
        PaperPart.Plain(" "),
        PaperPart.Plain(" "),
        PaperPart.Plain(Or(letter.Answer(LetterText.Signer), "Who signs")),
        PaperPart.Plain(Or(letter.Answer(LetterText.City), "Your city’s name")),
        .. cites.Copies is { } copies ? [PaperPart.Plain($"cc: {copies}")] : Array.Empty<PaperPart>(),
    ]);

    /// <summary>A sample as cities will meet it.</summary>
    public static Paper OfSample(string text, Citation cites, MotionWords words)
    {
        var paper = Of(new Letter(1, new(AddresseeKind.Committee, "", "committee that hears the bill"), words, false, text, ImmutableSortedDictionary<string, string>.Empty, null, new LetterStage.Draft(), default), cites, default);
        return paper with { Parts = paper.Parts.RemoveRange(0, 2) };   // it is no draft of a day
    }

    /// <summary>"City of Davis", "Town of Danville".</summary>
    public static string Letterhead(string city) => $"{(CityList.Towns.Contains(city) ? "Town" : "City")} of {city}";

    /// <summary>"as amended in the Senate on July 16, 2025".</summary>
    public static string Version(Citation cites) =>
        cites.Printed is not { } day ? "text not yet published"
        : cites.Action.StartsWith("Amended ", StringComparison.Ordinal) ? $"as amended in the {cites.Action["Amended ".Length..]} on {California.LongDate(day)}"
        : $"as {(cites.Action.Length == 0 ? "printed" : cites.Action.ToLowerInvariant())} on {California.LongDate(day)}";

    /// <summary>What the letter asks, as its subject line says it.</summary>
    private static string Position(Letter letter) =>
        letter.To.Kind == AddresseeKind.Governor ? LetterDecider.AsksToSign(letter.Words.Position!.Value) == true ? "Request for signature" : "Request for veto"
        : letter.Words.Condition.Length == 0 ? $"Position: {MotionText.Of(letter.Words.Position!.Value)}"
        : $"Position: {MotionText.Of(letter.Words.Position!.Value)}: {letter.Words.Condition}";

    private static string Text(Letter letter, Citation cites)
    {
        var text = new StringBuilder();
        foreach (var (piece, isField) in LetterText.Pieces(letter.Text))
            text.Append(!isField ? piece : piece switch
            {
                LetterText.Bill => cites.Number,
                LetterText.To => letter.To.Name,
                LetterText.City => Or(letter.Answer(piece), "your city’s name"),
                _ => Or(letter.Answer(piece), piece),
            });
        return text.ToString();
    }

    private static string Or(string answer, string asked) => string.IsNullOrWhiteSpace(answer) ? $"[{asked}]" : answer;

    private static ImmutableArray<PaperPart> Bold(string text) => [new PaperPart.Paragraph([new PaperRun(text, PaperLook.Bold)])];

    public static IEnumerable<PaperPart> Parts(string text) =>
        PostText.Read(text, TextUse.Paper) is { } document
            ? document.SelectMany(Parts)
            : text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(PaperPart.Plain);

    private static IEnumerable<PaperPart> Parts(Block block) => block switch
    {
        HeadingBlock heading => [new PaperPart.Heading(2, string.Concat(Lines(heading.Inline).SelectMany(line => line).Select(run => run.Text)))],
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

    /// <summary>Words in their looks, line by line as they were typed. A link says where it leads: on paper nobody can press it.</summary>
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
                        Say(inner, container is EmphasisInline { DelimiterChar: '~' } ? PaperLook.Struck : container is EmphasisInline { DelimiterCount: > 1 } ? PaperLook.Bold : look);
                    if (container is LinkInline { Url: { Length: > 0 } url } && string.Concat(line.Skip(from).Select(run => run.Text)) != url)
                        line.Add(new($" ({url})", look));
                    break;
            }
        }
    }
}
