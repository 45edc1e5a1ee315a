using CalCities.Collab.Live.Presses;
using CalCities.Collab.Shell;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Threads.Proposals;

/// <summary>A part of "Proposed motions" that sends commands, and shows what came of them in a <see cref="DraftingOutcome"/>.</summary>
public abstract class DraftingPart : HubComponent
{
    private Func<ElementReference>? focus;

    [Parameter, EditorRequired] public required Drafting In { get; set; }

    protected Sending Sending { get; } = new();

    protected Task<bool> Send(ThreadCommand command, string done = "") => Sending.Send(command, In.Debater.Execute, done);

    /// <summary>Moves the focus once the part is drawn again, since the control that has it is about to go.</summary>
    protected void FocusNext(Func<ElementReference> element) => focus = element;

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        var element = focus?.Invoke();
        focus = null;
        if (element is { Context: not null } drawn)
            await drawn.FocusAsync();
    }
}
