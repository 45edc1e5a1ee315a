using CalCities.Collab.Contributions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.PublicFrame;

/// <summary>What later areas add to the public's frame.</summary>
public static class FrontSlots
{
    /// <summary>The members' own frame, around a public page.</summary>
    public sealed record MembersFrame(RenderFragment Page) : ISlot;

    /// <param name="Here">The page's own address.</param>
    public sealed record Banner(string Here) : ISlot;
}
