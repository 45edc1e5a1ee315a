using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Routing;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Shell;

/// <summary>Knows whether parts of a page that is being opened are still reading, and how long they are waited for.</summary>
public sealed partial class Opening : HubComponent, IDisposable
{
    private long began;
    private int reading, echoes;
    private string path = "";
    private bool isOpen;

    [Parameter, EditorRequired] public required RenderFragment ChildContent { get; set; }

    [Inject] private TimeProvider Clock { get; set; } = null!;

    [Inject] private IOptions<OpeningOptions> Options { get; set; } = null!;

    [Inject] private NavigationManager Navigation { get; set; } = null!;

    public void Dispose() => Navigation.LocationChanged -= Moved;

    /// <summary>
    /// Waits until a part is drawn with what it has read. The prerendered page gives it up when the page's patience ends.
    /// </summary>
    internal async Task WaitFor(Task drawn)
    {
        if (!isOpen && Options.Value.Patience - Clock.GetElapsedTime(began) is { Ticks: > 0 } left)
        {
            Count(+1);
            await drawn.WaitAsync(left, Clock)
                .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
            Count(-1);
        }

        if (drawn.IsCompleted || RendererInfo.IsInteractive)
            await drawn;
    }

    protected override void OnInitialized()
    {
        (began, path) = (Clock.GetTimestamp(), new Uri(Navigation.Uri).AbsolutePath);
        Navigation.LocationChanged += Moved;
    }

    // What begins to read later, such as a dialog, must not hide the page.
    protected override void OnAfterRender(bool firstRender) => isOpen |= RendererInfo.IsInteractive && reading == 0;

    /// <summary>Tells first-look.js that the circuit has taken the events before this one.</summary>
    private void Echo() => echoes++;

    /// <summary>Called before the router draws the next page. A tab or a filter stays on its page.</summary>
    private void Moved(object? sender, LocationChangedEventArgs to)
    {
        var next = new Uri(to.Location).AbsolutePath;
        if (next == path)
            return;
        (began, path, isOpen) = (Clock.GetTimestamp(), next, false);
        StateHasChanged();
    }

    // A part that begins to read takes the mark away in the very batch that holds its skeleton, so the browser never sees both.
    private void Count(int parts)
    {
        var wasComplete = reading == 0;
        reading += parts;
        if (wasComplete || reading == 0)
            StateHasChanged();
    }
}

public sealed class OpeningOptions
{
    /// <summary>What takes longer is shown as loading: one slow part must keep nobody from the rest, a ballot least of all.</summary>
    public TimeSpan Patience { get; set; } = TimeSpan.FromSeconds(3);
}
