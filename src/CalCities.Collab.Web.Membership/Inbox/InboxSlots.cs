using CalCities.Collab.Contributions;

namespace CalCities.Collab.Inbox;

/// <summary>What later areas add to the inbox.</summary>
public static class InboxSlots
{
    public sealed record Actions : ISlot;
}
