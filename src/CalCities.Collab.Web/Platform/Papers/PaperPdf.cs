using System.Collections.Immutable;
using System.Globalization;
using SkiaSharp;

namespace CalCities.Collab.Papers;

/// <summary>A paper as PDF, US letter, with text that can be selected and searched: laid out first (what stands on which page), then drawn, so that each page knows how many there are.</summary>
internal sealed class PaperPdf
{
    private const float Width = 612, Height = 792, Margin = 64, Bottom = Height - 72, Gutter = 14, Indent = 20;

    /// <summary>The smallest letters that a printed roll is still read in.</summary>
    private const float Smallest = 5.5f;

    private readonly Typesetter type;
    private readonly List<List<Word>> pages = [[]];
    private readonly Dictionary<(int Part, int Row), PaperPlace> places = [];
    private (int Part, int Row) laying = (-1, 0);
    private float y = Margin;

    private PaperPdf(Typesetter type, bool isCompact) => (this.type, Body) = (type, isCompact ? 9.5f : 10.5f);

    /// <summary>The size of the running text.</summary>
    private float Body { get; }

    /// <summary>Words at a place of a page: what is drawn at once, so that a reader finds whole lines.</summary>
    private sealed record Word(float X, float Y, string Text, float Size, bool IsBold, PaperLook Look);

    /// <summary>A line of words and how far it reaches; words stand from its left.</summary>
    private sealed record Line(ImmutableArray<Word> Words);

    public static byte[] Of(Paper paper, PaperFonts fonts)
    {
        using var type = new Typesetter(fonts);
        var (layout, title) = (Laid(paper, type), Kernel.PlainText.ForXml(paper.Title));
        layout.Feet(title);
        return layout.Draw(title);
    }

    /// <summary>Where each part will stand, without the cost of drawing it.</summary>
    public static IReadOnlyDictionary<(int Part, int Row), PaperPlace> PlacesIn(Paper paper, PaperFonts fonts)
    {
        using var type = new Typesetter(fonts);
        return Laid(paper, type).places;
    }

    /// <summary>For a <see cref="PdfBinder"/>, which numbers the pages itself.</summary>
    public static byte[] WithoutFeet(Paper paper, PaperFonts fonts)
    {
        using var type = new Typesetter(fonts);
        return Laid(paper, type).Draw(Kernel.PlainText.ForXml(paper.Title));
    }

    private static PaperPdf Laid(Paper paper, Typesetter type)
    {
        var layout = new PaperPdf(type, paper.IsCompact);
        layout.Title(paper.Title);
        foreach (var (place, part) in paper.Parts.Index())
        {
            layout.laying = (place, 0);
            layout.Lay(part, paper.Parts.Skip(place + 1).FirstOrDefault());
        }

        return layout;
    }

    private static float LineOf(float size) => size * 1.4f;

    private void Title(string text)
    {
        foreach (var line in Broken([new PaperRun(text)], 18, Width - 2 * Margin, bold: true))
            Put(line, 18);
        y += 6;
    }

    private void Lay(PaperPart part, PaperPart? next)
    {
        switch (part)
        {
            case PaperPart.Heading heading:
                var size = heading.Level == 1 ? 13f : 11f;
                var lines = Broken([new PaperRun(heading.Text)], size, Width - 2 * Margin, bold: true);
                y += y > Margin ? size : 0;
                Room(lines.Count * LineOf(size) + Least(next));
                foreach (var line in lines)
                    Put(line, size);
                y += 3;
                break;
            case PaperPart.Paragraph paragraph:
                Flow(Broken(paragraph.Runs, Body, Width - 2 * Margin, bold: false), Body);
                y += 4;
                break;
            case PaperPart.Table table:
                Lay(table);
                y += 6;
                break;
            case PaperPart.Roll roll:
                Lay(roll);
                y += 6;
                break;
            case PaperPart.Points points:
                foreach (var (place, item) in points.Items.Index())
                {
                    var broken = Broken(item, Body, Width - 2 * Margin - Indent, bold: false);
                    Room(Math.Min(broken.Count, 2) * LineOf(Body));
                    Put(new Line([new Word(0, 0, points.SignOf(place), Body, false, PaperLook.Plain)]), Body, Margin, y);
                    foreach (var line in broken)
                    {
                        Room(LineOf(Body));
                        Put(line, Body, Margin + Indent, y);
                        y += LineOf(Body);
                    }
                }

                y += 4;
                break;
            case PaperPart.NewPage:
                TurnPage();
                break;
            default:
                throw new System.Diagnostics.UnreachableException($"{part.GetType().Name} is laid nowhere.");
        }
    }

    /// <summary>What must stand with a heading: two lines of text, a table's head with its first row.</summary>
    private float Least(PaperPart? next) => next switch
    {
        PaperPart.Table => 3 * LineOf(Body) + 10,
        null or PaperPart.NewPage => 0,
        _ => 2 * LineOf(Body),
    };

    /// <summary>Lines over pages: never one alone at the foot of a page or at the head of the next.</summary>
    private void Flow(List<Line> lines, float size)
    {
        var height = LineOf(size);
        for (var at = 0; at < lines.Count;)
        {
            var left = lines.Count - at;
            var fit = Math.Min(left, (int)((Bottom - y) / height));
            if (fit < left && left - fit == 1)
                fit--;
            if (fit < left && fit < 2 && y > Margin)
                fit = 0;
            for (var count = Math.Max(fit, y > Margin ? 0 : 1); count > 0; count--, at++)
                Put(lines[at], size);
            if (at < lines.Count)
                TurnPage();
        }
    }

    private void Lay(PaperPart.Table table)
    {
        var (sum, across) = (table.Widths.Sum(), Width - 2 * Margin);
        var widths = table.Widths.Select(width => across * width / sum).ToArray();
        var head = Cells(table.Head, bold: true);
        for (var row = 0; row < table.Rows.Length; row++)
        {
            var cells = Cells(table.Rows[row], bold: false);
            if (row == 0)
                Room(Tall(head) + Tall(cells));
            else if (y + Tall(cells) > Bottom)
                TurnPage();
            if (row == 0 || y <= Margin)
                Set(head, row: -1);
            Set(cells, row);
        }

        List<Line>[] Cells(ImmutableArray<string> texts, bool bold) => [.. texts.Select((text, column) => Broken([new PaperRun(text)], Body, widths[column] - Gutter, bold))];
        float Tall(List<Line>[] cells) => cells.Max(lines => lines.Count) * LineOf(Body) + 3;
        void Set(List<Line>[] cells, int row)
        {
            laying.Row = row;
            var (top, left) = (y, Margin);
            foreach (var (column, lines) in cells.Index())
            {
                foreach (var (number, line) in lines.Index())
                    Put(line, Body, left, top + number * LineOf(Body));
                left += widths[column];
            }

            y = top + Tall(cells);
        }
    }

    /// <summary>The largest letters, in as many columns as they leave room for, in which all entries stand on what is left of the page; the smallest ones over further pages otherwise.</summary>
    private void Lay(PaperPart.Roll roll)
    {
        var (size, columns) = (Smallest, 1);
        for (var tried = Body; tried >= Smallest; tried -= 0.5f)
        {
            (size, columns) = (tried, Math.Max(1, (int)((Width - 2 * Margin) / (Widest(tried) + Gutter))));
            if ((roll.Entries.Length + columns - 1) / columns * LineOf(tried) <= Bottom - y)
                break;
        }

        var (width, at) = ((Width - 2 * Margin) / columns, 0);
        while (at < roll.Entries.Length)
        {
            var rows = Math.Max(1, Math.Min((roll.Entries.Length - at + columns - 1) / columns, (int)((Bottom - y) / LineOf(size))));
            var top = y;
            for (var column = 0; column < columns && at < roll.Entries.Length; column++)
                for (var row = 0; row < rows && at < roll.Entries.Length; row++, at++)
                    Put(new Line([new Word(0, 0, roll.Entries[at], size, false, PaperLook.Plain)]), size, Margin + column * width, top + row * LineOf(size));
            y = top + rows * LineOf(size);
            if (at < roll.Entries.Length)
                TurnPage();
        }

        float Widest(float tried) =>
            Math.Min(Width - 2 * Margin - Gutter, roll.Entries.Select(Ruler(tried, bold: false)).DefaultIfEmpty(0).Max());
    }

    private void Room(float needed)
    {
        if (y > Margin && y + needed > Bottom)
            TurnPage();
    }

    private void TurnPage()
    {
        pages.Add([]);
        y = Margin;
    }

    private void Put(Line line, float size)
    {
        Put(line, size, Margin, y);
        y += LineOf(size);
    }

    private void Put(Line line, float size, float left, float top)
    {
        pages[^1].AddRange(line.Words.Select(word => word with { X = left + word.X, Y = top + size }));
        var place = places.GetValueOrDefault(laying) ?? new(pages.Count - 1, top, top);
        if (place.Page == pages.Count - 1)
            places[laying] = place with { Bottom = Math.Max(place.Bottom, top + LineOf(size)) };
    }

    /// <summary>Lines no wider than they may be, broken between words; a word that is wider than a line, between its letters.</summary>
    private List<Line> Broken(ImmutableArray<PaperRun> runs, float size, float most, bool bold)
    {
        var lines = new List<Line>();
        var words = ImmutableArray.CreateBuilder<Word>();
        var x = 0f;
        foreach (var run in runs)
        {
            var widthOf = Ruler(size, bold || run.Look == PaperLook.Bold);
            foreach (var piece in Pieces(Kernel.PlainText.ForXml(run.Text)))
                foreach (var part in widthOf(piece.TrimEnd()) > most ? Letters(widthOf, piece, most) : [piece])
                {
                    if (x > 0 && x + widthOf(part.TrimEnd()) > most)
                        End();
                    var text = x == 0 ? part.TrimStart() : part;
                    if (text.Length == 0)
                        continue;
                    Say(text, run.Look, bold || run.Look == PaperLook.Bold);
                    x += widthOf(text);
                }
        }

        if (words.Count > 0 || lines.Count == 0)
            End();
        return lines;

        // Words of one look that follow each other are one: a reader then finds the sentence, not its pieces.
        void Say(string text, PaperLook look, bool isBold)
        {
            if (words is [.., { } last] && last.Look == look && last.IsBold == isBold)
                words[^1] = last with { Text = last.Text + text };
            else
                words.Add(new Word(x, 0, text, size, isBold, look));
        }

        void End()
        {
            lines.Add(new Line(words.DrainToImmutable()));
            x = 0;
        }
    }

    /// <summary>Each word with the spaces after it.</summary>
    private static IEnumerable<string> Pieces(string text)
    {
        for (var from = 0; from < text.Length;)
        {
            var to = from;
            while (to < text.Length && text[to] != ' ')
                to++;
            while (to < text.Length && text[to] == ' ')
                to++;
            yield return text[from..to];
            from = to;
        }
    }

    private static IEnumerable<string> Letters(Func<string, float> widthOf, string word, float most)
    {
        var part = "";
        foreach (var letter in Stretch.LettersOf(word))
        {
            if (part.Length > 0 && widthOf(part + letter) > most)
            {
                yield return part;
                part = "";
            }

            part += letter;
        }

        if (part.Length > 0)
            yield return part;
    }

    private Func<string, float> Ruler(float size, bool bold) => text => size * type.WidthOf(text, bold);

    private void Feet(string title)
    {
        const float Size = 8.5f, Foot = Height - 44;
        var widthOf = Ruler(Size, bold: false);
        foreach (var (number, words) in pages.Index())
        {
            var place = string.Create(CultureInfo.InvariantCulture, $"Page {number + 1} of {pages.Count}");
            var fitting = Fitting(widthOf, title, Width - 2 * Margin - widthOf(place) - Gutter);
            words.Add(new(Margin, Foot, fitting, Size, false, PaperLook.Plain));
            words.Add(new(Width - Margin - widthOf(place), Foot, place, Size, false, PaperLook.Plain));
        }
    }

    private byte[] Draw(string title)
    {
        type.Prepare(pages.SelectMany(words => words).Select(word => (word.Text, word.IsBold)));
        using var bytes = new MemoryStream();
        using (var document = SKDocument.CreatePdf(bytes, new SKDocumentPdfMetadata { Title = title, Producer = "CalCities Collab", Creator = "CalCities Collab", RasterDpi = 72, EncodingQuality = 101 }))
        using (var ink = new SKPaint { Color = SKColors.Black, IsAntialias = true, StrokeWidth = 0.7f })
        {
            foreach (var words in pages)
            {
                using var page = document.BeginPage(Width, Height);
                foreach (var word in words)
                    Draw(page, ink, word);
                document.EndPage();
            }

            document.Close();
        }

        return bytes.ToArray();
    }

    private static string Fitting(Func<string, float> widthOf, string text, float most)
    {
        if (widthOf(text) <= most)
            return text;
        return Letters(widthOf, text, most - widthOf("…")).First() + "…";
    }

    private void Draw(SKCanvas page, SKPaint ink, Word word)
    {
        type.Draw(page, ink, word.Text, word.IsBold, word.Size, new(word.X, word.Y));
        if (word.Look is PaperLook.Struck or PaperLook.Added)
        {
            var at = word.Look == PaperLook.Struck ? word.Y - word.Size * 0.3f : word.Y + 1.6f;
            var end = word.X + Ruler(word.Size, word.IsBold)(word.Text.TrimEnd());
            page.DrawLine(word.X, at, end, at, ink);
        }
    }
}
