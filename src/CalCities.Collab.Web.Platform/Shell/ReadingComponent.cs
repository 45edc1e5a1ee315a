using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Shell;

/// <summary>A part of a live page that reads before it can show itself: the page's <see cref="Shell.Opening"/> waits for it.</summary>
public abstract class ReadingComponent : HubComponent
{
    [CascadingParameter]
    private Opening? Opening { get; set; }

    /// <summary>True in the server's HTML of a live page, which may change nothing: its reader may never see it.</summary>
    protected bool IsPrerendering => Opening is not null && !RendererInfo.IsInteractive;

    public override Task SetParametersAsync(ParameterView parameters)
    {
        var drawn = base.SetParametersAsync(parameters);
        return Opening is null || drawn.IsCompleted ? drawn : Opening.WaitFor(drawn);
    }
}
