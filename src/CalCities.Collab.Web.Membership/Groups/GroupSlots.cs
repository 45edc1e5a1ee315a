using CalCities.Collab.Contributions;

namespace CalCities.Collab.Groups;

/// <summary>What later areas add to a group's page.</summary>
public static class GroupSlots
{
    /// <summary>Buttons in the heading of a group that has not ended.</summary>
    public sealed record Actions(GroupView View, Profile Profile, string Tab) : ISlot;

    /// <summary>The forms that those buttons open.</summary>
    public sealed record Forms(GroupId Group, Profile Profile, ImmutableArray<RosterRow> Roster) : ISlot;

    public sealed record DiscussionsTab(GroupView View, Profile? Profile) : ISlot;

    /// <summary>At the top of the column beside the discussions.</summary>
    public sealed record Upcoming(GroupView View) : ISlot;

    /// <summary>Below the officers.</summary>
    public sealed record Contacts(GroupView View) : ISlot;

    public sealed record MeetingsTab(GroupView View, Profile? Profile, ImmutableArray<RosterRow> Roster) : ISlot;

    public sealed record BillsTab(GroupView View) : ISlot;

    /// <summary>Below the roster and the cities.</summary>
    public sealed record PeopleTab(GroupId Group, ImmutableArray<RosterRow> Roster) : ISlot;
}
