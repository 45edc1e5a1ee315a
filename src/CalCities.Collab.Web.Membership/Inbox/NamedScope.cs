using CalCities.Collab.Groups;

namespace CalCities.Collab.Inbox;

/// <summary>A choice of bills as pages and emails name it.</summary>
public sealed record NamedScope(HearingScope Scope, string Name)
{
    /// <summary>What a member can choose. The area of a committee that has ended is among them only if it is the chosen one.</summary>
    public static async Task<ImmutableArray<NamedScope>> All(GroupQueries groups, HearingScope? chosen) =>
    [
        new(HearingScope.Mine, "My bills"),
        new(HearingScope.League, "League positions"),
        .. from row in await groups.All(withEnded: true)
           where row.Kind == GroupKind.PolicyCommittee && (!row.HasEnded || row.Group == chosen?.Area)
           select new NamedScope(HearingScope.Of(row.Group), row.Name),
    ];
}
