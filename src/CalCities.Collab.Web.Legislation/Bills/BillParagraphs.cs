using System.Runtime.InteropServices;

namespace CalCities.Collab.Bills;

/// <summary>A stretch of a text, in UTF-16 units; End is the first one after it.</summary>
[StructLayout(LayoutKind.Auto)]
public readonly record struct Stretch(int Start, int End)
{
    public int Length => End - Start;

    public bool Overlaps(Stretch other) => Start < other.End && other.Start < End;
}

/// <summary>A paragraph and where it starts. Section is an index or one of the constants; a lead is a section's heading.</summary>
public sealed record BillParagraph(int Start, string Text, int Section, bool IsLead)
{
    public const int OfTitle = -2, OfDigest = -1;

    public Stretch Stretch => new(Start, Start + Text.Length);
}

/// <summary>
/// A bill's text as one paragraph a line. Posts name their passages by places in it, so this order must never change. The sections' own
/// numbers ("SEC. 2.") are left out, since they move whenever a section is put before them.
/// </summary>
public sealed class BillParagraphs
{
    private readonly string whole;

    public BillParagraphs(BillText text)
    {
        var all = ImmutableArray.CreateBuilder<BillParagraph>();
        if (text.Title.Length > 0)
            Add(text.Title, BillParagraph.OfTitle);
        foreach (var paragraph in text.Digest)
            Add(paragraph, BillParagraph.OfDigest);
        foreach (var (at, section) in text.Sections.Index())
        {
            if (section.Lead.Length > 0)
                Add(section.Lead, at, isLead: true);
            foreach (var paragraph in section.Paragraphs)
                Add(paragraph, at);
        }

        (Text, All, whole) = (text, all.ToImmutable(), string.Join('\n', all.Select(paragraph => paragraph.Text)));

        void Add(string words, int section, bool isLead = false) =>
            all.Add(new(all.Count == 0 ? 0 : all[^1].Stretch.End + 1, words, section, isLead));
    }

    public BillText Text { get; }

    public ImmutableArray<BillParagraph> All { get; }

    public int Length => whole.Length;

    /// <summary>The stretch widened to whole words, so that nobody quotes "lawful" out of "unlawful"; null if it holds none.</summary>
    public Stretch? WholeWords(int start, int length)
    {
        if (start < 0 || length < 1 || start >= whole.Length)
            return null;
        var end = start + Math.Min(length, whole.Length - start);
        while (start < end && char.IsWhiteSpace(whole[start]))
            start++;
        while (start < end && char.IsWhiteSpace(whole[end - 1]))
            end--;
        if (start == end)
            return null;
        while (start > 0 && !char.IsWhiteSpace(whole[start - 1]))
            start--;
        while (end < whole.Length && !char.IsWhiteSpace(whole[end]))
            end++;
        return new(start, end);
    }

    public string WordsOf(Stretch stretch) => whole[stretch.Start..stretch.End];

    /// <summary>The words as they are quoted: an ellipsis shows where a paragraph has more before or after them.</summary>
    public string Quote(Stretch stretch) =>
        (stretch.Start > 0 && whole[stretch.Start - 1] != '\n' ? "… " : "") + WordsOf(stretch)
        + (stretch.End < whole.Length && whole[stretch.End] != '\n' ? " …" : "");

    public BillParagraph FirstOf(Stretch stretch) => All.First(paragraph => paragraph.Stretch.End >= stretch.Start);

    /// <summary>"Title", "Digest" or "SEC. 2"; empty in a section without a number.</summary>
    public string PartOf(BillParagraph paragraph) => paragraph.Section switch
    {
        BillParagraph.OfTitle => "Title",
        BillParagraph.OfDigest => "Digest",
        var at => Text.Sections[at].Label.TrimEnd('.'),
    };
}
