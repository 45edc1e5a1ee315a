using CalCities.Collab.Groups;
using CalCities.Collab.Live;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>Groups as an import sees them. It reads as a program, since it resumes after a restart with nobody signed in.</summary>
internal static class RosterGroups
{
    private static readonly Actor Import = new Actor.Program("rosters");

    public static Task<GroupView> ReadGroup(this LiveTopics topics, GroupId group) =>
        topics.ReadAs(group, Import);
}
