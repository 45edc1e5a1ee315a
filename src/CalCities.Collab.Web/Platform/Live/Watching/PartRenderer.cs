using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.Extensions.Logging.Abstractions;

namespace CalCities.Collab.Live;

/// <summary>Renders a broadcast's parts, each once for all audiences that have it and for as long as it shows the same.</summary>
internal sealed class PartRenderer(IServiceProvider services)
{
    private Dictionary<(string Id, object Shows), string> before = [], current = [];

    /// <summary>Forgets the parts that no frame has had since the last call.</summary>
    public void NextRound() => (before, current) = (current, []);

    public async ValueTask<Frame> FrameOf(IEnumerable<Part> parts)
    {
        var html = new Dictionary<string, string>(StringComparer.Ordinal);
        foreach (var part in parts)
        {
            var key = (part.Id, part.Shows);
            html[part.Id] = current[key] = current.GetValueOrDefault(key) ?? before.GetValueOrDefault(key) ?? await Render(part);
        }

        return new(html);
    }

    public async Task<string> Render(Part part)
    {
        await using var renderer = new HtmlRenderer(services, NullLoggerFactory.Instance);
        var parameters = new Dictionary<string, object?>(StringComparer.Ordinal) { [nameof(Root.Content)] = part.Content };
        return await renderer.Dispatcher.InvokeAsync(
            () => renderer.BeginRenderingComponent<Root>(ParameterView.FromDictionary(parameters)).ToHtmlString());
    }

    private sealed class Root : ComponentBase
    {
        [Parameter] public RenderFragment? Content { get; set; }

        protected override void BuildRenderTree(RenderTreeBuilder builder) => builder.AddContent(0, Content);
    }
}
