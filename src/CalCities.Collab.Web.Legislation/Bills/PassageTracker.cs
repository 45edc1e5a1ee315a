namespace CalCities.Collab.Bills;

/// <summary>What became of a passage in another text.</summary>
public enum PassageFate
{
    Stayed = 0,

    /// <summary>Its words are there, but its paragraph reads otherwise: a "not" may stand before them now.</summary>
    ChangedAround = 1,

    Changed = 2,
    Removed = 3,
}

/// <summary>A passage in another text: where it stands there (null if removed), and the redline of its paragraphs.</summary>
public sealed record PassageChange(PassageFate Fate, Stretch? Now, ImmutableArray<ComparedParagraph> Redline)
{
    /// <summary>What must be equal, beside the fate, for two texts to have done the same to the passage.</summary>
    public string Reads { get; init; } = "";
}

/// <summary>Follows passages from one text of a bill into another, along their <see cref="PrintComparison"/>: pure.</summary>
public sealed class PassageTracker
{
    /// <summary>So many characters in a row are the same passage wherever they are found; fewer may be a common phrase.</summary>
    private const int Distinctive = 40;

    private readonly BillParagraphs before, now;

    /// <summary>For each earlier paragraph, the later one that the comparison pairs it with.</summary>
    private readonly List<int?> partners = [];

    /// <summary>What the comparison says of each later paragraph.</summary>
    private readonly List<PrintChange> changes = [];

    /// <summary>The earlier paragraphs, without their letters, that have no partner or one that reads otherwise.</summary>
    private readonly HashSet<string> displaced = new(StringComparer.Ordinal);

    /// <summary>The later paragraphs that read like their partners, but for their letters.</summary>
    private readonly HashSet<int> kept = [];

    public PassageTracker(BillParagraphs before, BillParagraphs now)
    {
        (this.before, this.now) = (before, now);
        var comparison = PrintComparison.Of(WithLeadsAsParagraphs(before.Text), WithLeadsAsParagraphs(now.Text));
        foreach (var paragraph in comparison.Sections.SelectMany(section => section.Paragraphs))
        {
            if (paragraph.Change != PrintChange.Added)
                partners.Add(paragraph.Change == PrintChange.Removed ? null : changes.Count);
            if (paragraph.Change != PrintChange.Removed)
                changes.Add(paragraph.Change);
        }

        foreach (var (paragraph, partner) in before.All.Zip(partners))
        {
            var text = Unlettered(paragraph.Text);
            if (partner is { } at && Unlettered(now.All[at].Text) == text)
                kept.Add(at);
            else
                displaced.Add(text);
        }
    }

    public PassageChange Follow(Stretch passage)
    {
        var redline = ImmutableArray.CreateBuilder<ComparedParagraph>();
        var (found, last, isScattered) = ((Stretch?)null, (int?)null, false);
        var reads = new List<string>();
        foreach (var (index, old) in before.All.Index().Where(one => one.Item.Stretch.Overlaps(passage)))
        {
            var quoted = new Stretch(Math.Max(passage.Start - old.Start, 0), Math.Min(passage.End - old.Start, old.Text.Length));
            var words = old.Text[quoted.Start..quoted.End];
            if (PartnerOf(index, words) is not { } partner)
            {
                redline.Add(new(PrintChange.Removed, [new(PrintChange.Removed, old.Text)]));
                continue;
            }

            var between = last is { } previous ? Enumerable.Range(previous + 1, Math.Max(0, partner - previous - 1)).ToArray() : [];
            var isNext = last is null || (partner >= last && between.All(other => changes[other] == PrintChange.Added));
            isScattered |= !isNext;
            foreach (var added in isNext ? between.Select(other => now.All[other].Text) : [])
            {
                redline.Add(new(PrintChange.Added, [new(PrintChange.Added, added)]));
                reads.Add(added);
            }

            var (current, compared) = (now.All[partner], PrintComparison.Compared(old.Text, now.All[partner].Text));
            redline.Add(compared);
            last = partner;
            if (Locate(quoted, words, current.Text, compared) is not { } there)
                continue;
            reads.Add(current.Text[there.Start..there.End]);
            if (found is null || !isScattered)
                found = new(found?.Start ?? current.Start + there.Start, current.Start + there.End);
        }

        var text = string.Join(' ', reads);
        if (found is null)
            return new(PassageFate.Removed, null, redline.ToImmutable());
        if (!string.Equals(text, before.WordsOf(passage).Replace('\n', ' '), StringComparison.Ordinal))
            return new(PassageFate.Changed, found, redline.ToImmutable()) { Reads = text };
        if (!isScattered && redline.All(paragraph => paragraph.Change == PrintChange.Same))
            return new(PassageFate.Stayed, found, []);
        var around = redline.SelectMany(paragraph => paragraph.Words).Where(piece => piece.Change != PrintChange.Removed);
        return new(PassageFate.ChangedAround, found, redline.ToImmutable()) { Reads = string.Concat(around.Select(piece => piece.Text)) };
    }

    private static BillText WithLeadsAsParagraphs(BillText text) => text with
    {
        Sections = [.. text.Sections.Select(one => one.Lead.Length > 0 ? one with { Paragraphs = [one.Lead, .. one.Paragraphs] } : one)],
    };

    /// <summary>The comparison keeps the text's order, so what was moved, split or joined is looked for in the new words.</summary>
    private int? PartnerOf(int index, string words)
    {
        var (old, paired) = (before.All[index].Text, partners[index]);
        var own = Unlettered(old);
        if (paired is { } same && Unlettered(now.All[same].Text) == own)
            return same;
        // Its partner is another paragraph that moved here.
        if (paired is { } other && IsMoved(other))
            paired = null;
        if (own.Length >= Distinctive && FirstNew(at => Unlettered(now.All[at].Text) == own && IsMoved(at)) is { } whole)
            return whole;
        if (paired is { } partner && now.All[partner].Text.Contains(words, StringComparison.Ordinal))
            return partner;
        if (words.Length >= Distinctive && FirstNew(at => HasGained(at, words)) is { } moved)
            return moved;
        if (paired is not null || old.Length < Distinctive)
            return paired;
        return FirstNew(at => changes[at] == PrintChange.Added && PrintComparison.AreAlike(old, now.All[at].Text) && !IsMoved(at));
    }

    /// <summary>A paragraph that had these words all along is a look-alike, and not where they went.</summary>
    private bool HasGained(int at, string words)
    {
        if (!now.All[at].Text.Contains(words, StringComparison.Ordinal) || IsMoved(at))
            return false;
        return partners.IndexOf(at) is not (>= 0 and var earlier) || !before.All[earlier].Text.Contains(words, StringComparison.Ordinal);
    }

    /// <summary>True if this later paragraph reads like an earlier one that the comparison found no equal for.</summary>
    private bool IsMoved(int at) => !kept.Contains(at) && displaced.Contains(Unlettered(now.All[at].Text));

    private static string Unlettered(string paragraph) => new ComparableText(paragraph).Unlettered;

    private int? FirstNew(Func<int, bool> matches) =>
        Enumerable.Range(0, changes.Count).Where(at => changes[at] != PrintChange.Same && matches(at))
            .Select(at => (int?)at).FirstOrDefault();

    /// <summary>Where a paragraph's quoted words, or what replaced them, stand in its partner; null if only struck.</summary>
    private static Stretch? Locate(Stretch quoted, string words, string current, ComparedParagraph compared)
    {
        if (compared.Change == PrintChange.Same)
            return quoted;
        var (atOld, atNow, wasStruck) = (0, 0, false);
        Stretch? found = null;
        foreach (var piece in compared.Words)
        {
            var length = piece.Text.Length;
            var isTouched = piece.Change != PrintChange.Added && quoted.Overlaps(new(atOld, atOld + length));
            if (piece.Change == PrintChange.Same && isTouched)
                Take(atNow + Math.Max(quoted.Start - atOld, 0), atNow + Math.Min(quoted.End - atOld, length));
            else if (piece.Change == PrintChange.Added && (wasStruck || (quoted.Start < atOld && atOld < quoted.End)))
                Take(atNow, atNow + length);
            wasStruck = piece.Change == PrintChange.Removed && isTouched;
            atOld += piece.Change == PrintChange.Added ? 0 : length;
            atNow += piece.Change == PrintChange.Removed ? 0 : length;
        }

        var reads = found is { } there ? current[there.Start..there.End] : "";
        if (string.Equals(reads, words, StringComparison.Ordinal))
            return found;
        if (words.Length >= Distinctive && current.IndexOf(words, StringComparison.Ordinal) is >= 0 and var moved)
            return new(moved, moved + words.Length);
        return reads.Any(char.IsLetterOrDigit) ? found : null;

        void Take(int start, int end) => found = new(found?.Start ?? start, end);
    }
}
