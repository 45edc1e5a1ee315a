using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Live;

/// <summary>A part of a live page that is passed over, with all components in it, while what it is drawn from stays equal.</summary>
public sealed class Unchanged : IComponent
{
    private RenderHandle handle;
    private bool isDrawn;

    /// <summary>All that the content is drawn from: a record or a tuple.</summary>
    [Parameter, EditorRequired] public object? While { get; set; }

    [Parameter, EditorRequired] public required RenderFragment ChildContent { get; set; }

    public void Attach(RenderHandle renderHandle) => handle = renderHandle;

    public Task SetParametersAsync(ParameterView parameters)
    {
        if (isDrawn && Equals(While, parameters.GetValueOrDefault<object>(nameof(While))))
            return Task.CompletedTask;
        parameters.SetParameterProperties(this);
        isDrawn = true;
        handle.Render(ChildContent);
        return Task.CompletedTask;
    }
}
