namespace CalCities.Collab.Groups;

/// <summary>Asks <see cref="Joining.Validate"/> for a page, with the facts that the decider would get.</summary>
public static class JoinOffer
{
    /// <summary>Null if pressing Join would work.</summary>
    public static async Task<Refusal?> Validate(IGrainFactory grains, GroupId id, Viewer viewer)
    {
        if (await grains.FactOf(id) is not { } group)
            return GroupRefusals.NotFounded;
        var home = viewer.Profile.Home is { } city && city.Stream.IsWellFormed()
            ? await grains.FactOf(city)
            : null;
        return Joining.Validate(id, group, viewer.Member, viewer.Profile, home);
    }

    /// <summary>Those of these groups in which the viewer has no seat, and that she can join or ask to join.</summary>
    public static async Task<IReadOnlyList<GroupRow>> NewTo(IGrainFactory grains, IEnumerable<GroupRow> groups, Viewer viewer)
    {
        var asked = await AskEach(grains, groups.Where(row => viewer.Profile.RoleIn(row.Group) is null), viewer);
        return [.. asked.Where(one => one.Refusal is null || one.Refusal == GroupRefusals.NeedsApproval).Select(one => one.Row)];
    }

    /// <summary>Those of these groups that the viewer can join or has joined.</summary>
    public static async Task<IReadOnlyList<GroupRow>> OpenTo(IGrainFactory grains, IEnumerable<GroupRow> groups, Viewer viewer) =>
        [.. (await AskEach(grains, groups, viewer)).Where(one => one.Refusal is null).Select(one => one.Row)];

    private static Task<(GroupRow Row, Refusal? Refusal)[]> AskEach(IGrainFactory grains, IEnumerable<GroupRow> groups, Viewer viewer) =>
        Task.WhenAll(groups.Where(row => Joining.MayBeOpen(row.Kind))
            .Select(async row => (row, await Validate(grains, row.Group, viewer))));
}
