using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Rendering;

namespace CalCities.Collab.Contributions;

/// <summary>Draws the parts of a slot, with no element around them.</summary>
public sealed class Slot<TSlot> : ComponentBase where TSlot : ISlot
{
    [Parameter, EditorRequired] public required TSlot For { get; set; }

    protected override void BuildRenderTree(RenderTreeBuilder builder)
    {
        foreach (var part in Contributors<IPart<TSlot>>.Types)
        {
            builder.OpenComponent(0, part);
            builder.AddComponentParameter(1, nameof(IPart<>.At), For);
            builder.CloseComponent();
        }
    }
}
