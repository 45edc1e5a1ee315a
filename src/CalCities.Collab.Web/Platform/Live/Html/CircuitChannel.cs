using Microsoft.JSInterop;

namespace CalCities.Collab.Live;

/// <summary>Sends the rows of one list to rows.js over a page's circuit, beside Blazor's own renderings.</summary>
internal sealed class CircuitChannel(IJSRuntime script) : IHtmlChannel
{
    /// <summary>Goes into the attribute "feed" of the element "row-feed" that follows the list.</summary>
    public string Id { get; } = Guid.NewGuid().ToString("N")[..12];

    public void Send(HtmlPatch patch) => _ = BlazorInternals.CallWithoutAnswer(script, "patchRows", $"[\"{Id}\",{patch.Text}]");
}
