using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>Groups as their logs have them, without waiting for a list.</summary>
internal static class GroupLog
{
    public static async Task<GroupView> GroupNow(this IGrainFactory grains, GroupId group)
    {
        var stream = grains.GetGrain<IStreamGrain<GroupEvent>>(GrainId.Create(group.Stream.Type, group.Stream.Key));
        var view = GroupView.Blank(group.Stream);
        for (var at = 0L; ;)
        {
            var page = await stream.ReadAfter(at);
            foreach (var recorded in page.Events)
                (view, at) = (GroupView.Fold(view, recorded), recorded.Version);
            if (page.Events.IsEmpty || at >= page.Committed)
                return view;
        }
    }
}
