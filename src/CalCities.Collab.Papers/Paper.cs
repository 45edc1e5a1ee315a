namespace CalCities.Collab.Papers;

/// <summary>A document, to be written as PDF (<see cref="PaperPdf"/>) or for Word (<see cref="PaperWord"/>).</summary>
public sealed record Paper(string Title, ImmutableArray<PaperPart> Parts)
{
    /// <summary>The PDF's running text is a point smaller, for a paper with long lists of names.</summary>
    public bool IsCompact { get; init; }

    /// <summary>Small letters, close lines and narrow margins, for a long report that must keep to a few pages.</summary>
    public bool IsDense { get; init; }

    /// <summary>Stands on top of the first page, in place of the title.</summary>
    public PaperPicture? Letterhead { get; init; }

    /// <summary>Replaces the title at the bottom of each page. A Word file with one always has page numbers.</summary>
    public string? Footer { get; init; }
}

/// <summary>A JPEG picture, with its size in pixels.</summary>
public sealed record PaperPicture(ReadOnlyMemory<byte> Jpeg, int Width, int Height)
{
    /// <summary>An inch and a half, in points.</summary>
    private const float MaxHeight = 108;

    /// <summary>Its size in points, as large as fits into a letter's head of this width.</summary>
    public (float Width, float Height) Within(float across)
    {
        var scale = Math.Min(across / Width, MaxHeight / Height);
        return (Width * scale, Height * scale);
    }
}

/// <summary>What a paper is made of, in its order.</summary>
public closed record PaperPart
{
    /// <summary>Level 1 begins a chapter, 2 and 3 its parts; never the last line of a page.</summary>
    public sealed record Heading(int Level, string Text) : PaperPart;

    public sealed record Paragraph(ImmutableArray<PaperRun> Runs) : PaperPart;

    /// <summary>Lines without space between them, as in an address.</summary>
    public sealed record Lines(ImmutableArray<string> Texts) : PaperPart
    {
        public bool IsCentered { get; init; }
    }

    /// <summary>Rows are not broken over pages; the head stands again on each page. Widths: of the columns, in parts of their sum.</summary>
    public sealed record Table(string Caption, ImmutableArray<string> Head, ImmutableArray<int> Widths, ImmutableArray<ImmutableArray<string>> Rows) : PaperPart;

    /// <summary>Short entries (a roll) side by side in columns, in letters as small as the rest of the page needs and people can read.</summary>
    public sealed record Roll(string Caption, ImmutableArray<string> Entries) : PaperPart;

    /// <summary>Points of a list, each with its sign before it.</summary>
    public sealed record Points(bool IsNumbered, ImmutableArray<ImmutableArray<PaperRun>> Items) : PaperPart
    {
        /// <summary>The first one's number: a list may go on after paragraphs.</summary>
        public int Start { get; init; } = 1;

        public string SignOf(int place) => IsNumbered ? string.Create(System.Globalization.CultureInfo.InvariantCulture, $"{place + Start}.") : "•";
    }

    /// <summary>What follows begins a page.</summary>
    public sealed record NewPage : PaperPart;

    public static Paragraph Plain(string text) => new([new PaperRun(text)]);

    public static Paragraph Bold(string text) => new([new PaperRun(text, PaperLook.Bold)]);

    public static Paragraph Labeled(string label, string text, string? address = null) =>
        new([new($"{label}: ", PaperLook.Bold), new(text) { Address = address }]);
}

/// <summary>Some words in one look.</summary>
public sealed record PaperRun(string Text, PaperLook Look = PaperLook.Plain)
{
    /// <summary>Where they link to; null for plain words.</summary>
    public string? Address { get; init; }

    /// <summary>The words around a change, since screen readers pass over a line through or under it. Null for other runs.</summary>
    public (string Before, string After)? Marks() => Look is PaperLook.Struck or PaperLook.Added && !string.IsNullOrWhiteSpace(Text)
        ? (Look == PaperLook.Struck ? "[struck: " : "[added: ", "]")
        : null;
}

public enum PaperLook
{
    Plain = 0,
    Bold = 1,
    /// <summary>Stood here once: struck through.</summary>
    Struck = 2,
    /// <summary>Stands in its place: underlined.</summary>
    Added = 3,
}
