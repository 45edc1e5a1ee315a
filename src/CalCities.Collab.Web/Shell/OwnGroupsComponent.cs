using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Shell;

/// <summary>Follows the groups in which the member has a seat. The list behind them is one for the whole host.</summary>
public abstract class OwnGroupsComponent : LiveComponent
{
    private IndexWatch<GroupRow[]>? groups;

    /// <summary>Null until it is known, and for a suspended account.</summary>
    protected Profile? Profile => groups?.Viewer?.Profile;

    protected ImmutableArray<GroupRow> OwnGroups => [.. groups?.Result ?? []];

    [Inject] private GroupQueries Groups { get; set; } = null!;

    protected override async Task Follow()
    {
        var queries = Groups;
        groups = await WatchIndex<GroupRow[]>(GroupQueries.TopicOfAll, "current", async _ => [.. await queries.All()],
            static (viewer, all) => Array.FindAll(all, group => viewer.Profile.RoleIn(group.Group) is not null));
    }
}
