using System.Text;
using System.Text.Json;
using System.Text.Json.Serialization;
using CalCities.Collab.Live.Watching;

namespace CalCities.Collab.Live.Html;

/// <summary>
/// Sends changed HTML to one browser, where patch.js applies it in place. It goes over the page's circuit (<see cref="CircuitChannel"/>) or
/// over an event stream (<see cref="SpectatorConnection"/>). The browser doesn't answer, so after a lost connection everything is sent
/// again.
/// </summary>
public interface IHtmlChannel
{
    void Send(HtmlPatch patch);
}

/// <param name="IsWhole">Whether parts that it lacks are to be removed.</param>
/// <param name="Parts">The HTML of elements, by their ids; null removes one. A list drops the rows that its Order lacks.</param>
public sealed record HtmlPatch(bool IsWhole, IReadOnlyDictionary<string, string?> Parts)
{
    public static readonly JsonSerializerOptions Json =
        new(JsonSerializerDefaults.Web) { Encoder = Kinds.Json.Encoder, DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull };

    /// <summary>For a list: the numbers of all its rows, as ranges with a first and a last number.</summary>
    public IReadOnlyList<int[]>? Order { get; init; }

    /// <summary>For a list: what a screen reader says as the rows change.</summary>
    public string? Announcement { get; init; }

    /// <summary>It is serialized once, however many pages get it.</summary>
    internal string Arguments => field ??= $"[{Text}]";

    /// <inheritdoc cref="Arguments" />
    internal byte[] ServerSentEvent => field ??= Encoding.UTF8.GetBytes($"data: {Text}\n\n");

    private string Text => JsonSerializer.Serialize(this, Json);
}
