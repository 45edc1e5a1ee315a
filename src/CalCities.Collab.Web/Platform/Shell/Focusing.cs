using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;

namespace CalCities.Collab.Shell;

public static class Focusing
{
    /// <summary>Use this instead of FocusAsync, which throws if someone else's change has just taken the element away.</summary>
    public static async ValueTask FocusIfShown(this ElementReference element, bool preventScroll = false)
    {
        try
        {
            await element.FocusAsync(preventScroll);
        }
        catch (Exception gone) when (gone is JSException or JSDisconnectedException)
        {
            // The focus stays where it is.
        }
    }
}
