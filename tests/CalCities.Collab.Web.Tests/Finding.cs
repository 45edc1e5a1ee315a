using AngleSharp.Dom;
using Bunit;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab;

/// <summary>
/// Takes the place of bUnit's methods of these names, and looks in the renderer's turn. bUnit parses a page when it is first asked and
/// keeps the result: if the page is rendered meanwhile, the old one is kept, and a press goes to a handler that is gone.
/// Fire an event in the same turn (InvokeAsync): outside it, bUnit's element can keep a node of an older rendering.
/// </summary>
internal static class Finding
{
    public static IElement Find<T>(this IRenderedComponent<T> page, string selector) where T : IComponent =>
        InTurn(page, () => RenderedComponentExtensions.Find(page, selector));

    public static IReadOnlyList<IElement> FindAll<T>(this IRenderedComponent<T> page, string selector) where T : IComponent =>
        InTurn(page, () => RenderedComponentExtensions.FindAll(page, selector));

#pragma warning disable VSTHRD002 // The renderer's turns never wait for a test's thread.
    private static TFound InTurn<T, TFound>(IRenderedComponent<T> page, Func<TFound> find) where T : IComponent =>
        page.InvokeAsync(find).GetAwaiter().GetResult();
#pragma warning restore VSTHRD002
}
