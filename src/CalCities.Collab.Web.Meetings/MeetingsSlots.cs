using CalCities.Collab.Contributions;

namespace CalCities.Collab.Meetings;

/// <summary>What later areas add to the list of meetings.</summary>
public static class MeetingsSlots
{
    /// <summary>The calendar has briefings too.</summary>
    public sealed record MyCalendar : ISlot;
}
