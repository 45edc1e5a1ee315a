using CalCities.Collab.Live.Circuits;
using Microsoft.JSInterop;

namespace CalCities.Collab.Live.Html;

/// <summary>Sends the rows of one list to rows.js over a page's circuit, beside Blazor's own renderings.</summary>
public sealed class CircuitChannel(IJSRuntime script) : IHtmlChannel
{
    /// <summary>The list is named in the function, so that all pages share one string of arguments.</summary>
    private string Function => field ??= $"patchRows.{Id}";

    /// <summary>Goes into the attribute "feed" of the element "row-feed" that follows the list.</summary>
    public string Id { get; } = Guid.NewGuid().ToString("N")[..12];

    public void Send(HtmlPatch patch) => _ = BlazorInternals.CallWithoutAnswer(script, Function, patch.Arguments);
}
