using CalCities.Collab.Live.Html;

namespace CalCities.Collab.Live.Watching;

/// <summary>The HTML of all parts for one audience at one moment, by their ids.</summary>
internal sealed class Frame(Dictionary<string, string> parts)
{
    /// <summary>By the number of the frame before, so that no frame keeps another alive.</summary>
    private static readonly Memo<long, HtmlPatch> Changes = new(capacity: 16);

    private static long lastNumber;

    private readonly long number = Interlocked.Increment(ref lastNumber);

    private Dictionary<string, string> Parts => parts;

    public bool LooksLike(Frame other) =>
        parts.Count == other.Parts.Count && parts.All(part => other.Parts.GetValueOrDefault(part.Key) == part.Value);

    /// <summary>The patch that brings a page from that frame to this one, however many lie between.</summary>
    public HtmlPatch Since(Frame? shown) => Changes.Get(this, shown?.number ?? 0, _ =>
    {
        var before = shown?.Parts ?? [];
        var changes = parts.Where(part => before.GetValueOrDefault(part.Key) != part.Value)
            .ToDictionary(part => part.Key, string? (part) => part.Value, StringComparer.Ordinal);
        foreach (var gone in before.Keys.Where(id => !parts.ContainsKey(id)))
            changes[gone] = null;
        return new(IsWhole: shown is null, changes);
    });
}
