using CalCities.Collab.Groups;

namespace CalCities.Collab.Meetings.Preparing.PlannedAbsences;

/// <summary>A group's voting members before a meeting, and how many of them make a quorum.</summary>
/// <param name="Quorum">Null for the Assembly, whose quorum counts cities and comes with its roll.</param>
internal sealed record Expected(ImmutableArray<RosterRow> Voters, int? Quorum, int CountedVacancies)
{
    public static Expected Nobody { get; } = new([], null, 0);

    /// <summary>Nobody where seats are hidden from the viewer, since the counts would be wrong.</summary>
    public static async Task<Expected> Read(GroupView? group, GroupQueries groups)
    {
        if (group is not { HiddenSeats: 0, Rules.Quorum: var rule })
            return Nobody;
        ImmutableArray<RosterRow> voters = [.. VisibleSeats.Among(group, await groups.Roster(group.Group)).Where(RosterPart.Counts)];
        if (group.Group == GroupId.Assembly)
            return new(voters, null, 0);
        var needed = rule.Needed(voters.Length + group.Vacancies, voters.Length);
        return new(voters, needed, needed > rule.Needed(voters.Length, voters.Length) ? group.Vacancies : 0);
    }
}
