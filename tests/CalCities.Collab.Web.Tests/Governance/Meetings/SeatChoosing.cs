using Bunit;
using Microsoft.AspNetCore.Components;
using Microsoft.AspNetCore.Components.Web;

namespace CalCities.Collab.Meetings;

internal static class SeatChoosing
{
    /// <summary>Types a name or city into the picker with this id, and presses Enter.</summary>
    public static async Task ChooseSeat<T>(this IRenderedComponent<T> part, string id, string name) where T : IComponent
    {
        await part.InvokeAsync(() => part.Find($"#{id}").InputAsync(new ChangeEventArgs { Value = name }));
        await part.InvokeAsync(() => part.Find($"#{id}").KeyDownAsync(new KeyboardEventArgs { Key = "Enter" }));
    }
}
