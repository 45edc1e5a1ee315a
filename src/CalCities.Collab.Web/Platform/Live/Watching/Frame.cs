using System.Text.Json;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Live;

/// <summary>The HTML of all parts for one audience at one moment, by their ids.</summary>
internal sealed class Frame(Dictionary<string, string> parts)
{
    private static readonly JsonSerializerOptions Json = new() { Encoder = Kinds.Json.Encoder };

    /// <summary>By the number of the frame before, so that no frame keeps another alive.</summary>
    private static readonly Memo<long, byte[]> Changes = new(capacity: 16);

    private static long lastNumber;

    private readonly long number = Interlocked.Increment(ref lastNumber);

    private Dictionary<string, string> Parts => parts;

    /// <summary>One part as a server-sent event.</summary>
    public static byte[] EventOf(string id, string html) => EventOf(isWhole: false, new(StringComparer.Ordinal) { [id] = html });

    public bool LooksLike(Frame other) =>
        parts.Count == other.Parts.Count && parts.All(part => other.Parts.GetValueOrDefault(part.Key) == part.Value);

    /// <summary>The event that brings a page from that frame to this one, however many lie between. Empty if they look alike.</summary>
    public byte[] Since(Frame? shown) => Changes.Get(this, shown?.number ?? 0, _ =>
    {
        var before = shown?.Parts ?? [];
        var changes = parts.Where(part => before.GetValueOrDefault(part.Key) != part.Value)
            .ToDictionary(part => part.Key, string? (part) => part.Value, StringComparer.Ordinal);
        foreach (var gone in before.Keys.Where(id => !parts.ContainsKey(id)))
            changes[gone] = null;
        return shown is not null && changes.Count == 0 ? [] : EventOf(isWhole: shown is null, changes);
    });

    private static byte[] EventOf(bool isWhole, Dictionary<string, string?> parts) =>
        [.. "data: "u8, .. JsonSerializer.SerializeToUtf8Bytes(new { isWhole, parts }, Json), .. "\n\n"u8];
}
