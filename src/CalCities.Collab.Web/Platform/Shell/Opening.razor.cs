using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Shell;

/// <summary>Knows whether parts of a page that is being opened are still reading, and how long they are waited for.</summary>
public sealed partial class Opening : ComponentBase
{
    private long began;
    private int reading;

    [Inject] private TimeProvider Clock { get; set; } = null!;

    [Inject] private IOptions<OpeningOptions> Options { get; set; } = null!;

    /// <summary>Waits until a part is drawn with what it has read. The first look gives it up when the page's patience ends.</summary>
    internal async Task WaitFor(Task drawn)
    {
        if (Options.Value.Patience - Clock.GetElapsedTime(began) is { Ticks: > 0 } left)
        {
            Count(+1);
            await drawn.WaitAsync(left, Clock)
                .ConfigureAwait(ConfigureAwaitOptions.ContinueOnCapturedContext | ConfigureAwaitOptions.SuppressThrowing);
            Count(-1);
        }

        if (drawn.IsCompleted || RendererInfo.IsInteractive)
            await drawn;
    }

    protected override void OnInitialized() => began = Clock.GetTimestamp();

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
