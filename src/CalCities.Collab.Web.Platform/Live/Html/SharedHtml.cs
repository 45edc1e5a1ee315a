using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;
using Microsoft.AspNetCore.Components.Web;
using Microsoft.Extensions.Logging.Abstractions;

namespace CalCities.Collab.Live.Html;

/// <summary>
/// HTML that a circuit holds and sends as one string, which is much smaller than its elements' frames. Many pages can share it.
/// The framework renders it, so people's text is encoded as anywhere else.
/// </summary>
public sealed class SharedHtml
{
    private static readonly IServiceProvider NoServices = new ServiceCollection().BuildServiceProvider();

    private SharedHtml(string html) => Markup = new(html);

    /// <summary>Blazor replaces it whole when it changes. What can have the focus goes through an <see cref="IHtmlChannel"/>.</summary>
    public MarkupString Markup { get; }

    /// <param name="content">Has no handlers, needs no services and waits for nothing.</param>
    public static SharedHtml Of(RenderFragment content) => new(Render(content, NoServices).GetAwaiter().GetResult());

    /// <summary>Renders a value once for all pages that ask for it with the same owner (<see cref="Memo{TKey, TResult}"/>).</summary>
    /// <param name="draw">A static method, since it must show nothing but the value.</param>
    public static MarkupString For<T>(object owner, T value, Func<T, RenderFragment> draw) =>
        Rendered<T>.Known.Get(owner, (value, draw), static key => Of(key.Draw(key.Value))).Markup;

    internal static async Task<string> Render(RenderFragment content, IServiceProvider services)
    {
        await using var renderer = new HtmlRenderer(services, NullLoggerFactory.Instance);
        var parameters = new Dictionary<string, object?>(StringComparer.Ordinal) { [nameof(Root.Content)] = content };
        return await renderer.Dispatcher.InvokeAsync(
            () => renderer.BeginRenderingComponent<Root>(ParameterView.FromDictionary(parameters)).ToHtmlString());
    }

    private static class Rendered<T>
    {
        public static readonly Memo<(T Value, Func<T, RenderFragment> Draw), SharedHtml> Known = new();
    }

    private sealed class Root : ComponentBase
    {
        [Parameter] public RenderFragment? Content { get; set; }

        protected override void BuildRenderTree(RenderTreeBuilder builder) => builder.AddContent(0, Content);
    }
}
