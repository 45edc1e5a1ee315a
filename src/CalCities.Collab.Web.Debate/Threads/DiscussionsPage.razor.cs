using System.Globalization;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;
using Microsoft.AspNetCore.Components;

namespace CalCities.Collab.Threads;

/// <summary>Every discussion that a member may read. It is read when it opens, so that no row moves away under a finger.</summary>
public sealed partial class DiscussionsPage : LiveComponent
{
    internal const int PageSize = ThreadQueries.PageSize;

    private const int LastPage = 10_000;

    private static readonly Tab
        UnreadTab = new("unread", "Unread", ThreadScope.MineOrMyGroups, "You have read everything in your discussions."),
        GroupsTab = new("groups", "My groups", ThreadScope.MyGroups, "Your groups have no discussions yet."),
        MineTab = new("mine", "Mine", ThreadScope.Mine, "Discussions that you start, write in or are mentioned in will appear here."),
        AllTab = new("all", "All", ThreadScope.All, "There are no discussions that you can read yet.");

    private static readonly Tab[] AllTabs = [UnreadTab, GroupsTab, MineTab, AllTab];

    private Watch<MemberView>? me;
    private ThreadList? list;
    private bool hasOlder;
    private ImmutableDictionary<ThreadId, int> unread = [];

    [SupplyParameterFromQuery(Name = "show")] private string? Show { get; set; }
    [SupplyParameterFromQuery(Name = "page")] private string? Page { get; set; }
    [SupplyParameterFromQuery(Name = "group")] private string? Group { get; set; }

    [Inject] private ThreadListQueries Lists { get; set; } = null!;
    [Inject] private ThreadQueries Threads { get; set; } = null!;
    [Inject] private IGrainFactory Grains { get; set; } = null!;

    protected override bool FollowsEveryChange => true;

    private Viewer? Viewer => me?.Viewer;

    /// <summary>A group's page leads here for its older discussions.</summary>
    private GroupId? OneGroup => Shown == AllTab && new GroupId(Group ?? "") is var group && group.Stream.IsWellFormed() ? group : null;

    private Tab Shown => Array.Find(AllTabs, tab => tab.Key == Show) ?? DefaultTab;

    private Tab DefaultTab => Viewer is { Profile.Seats.IsEmpty: true } ? AllTab : GroupsTab;

    private int Number =>
        Shown != UnreadTab && int.TryParse(Page, CultureInfo.InvariantCulture, out var number) ? Math.Clamp(number, 1, LastPage) : 1;

    /// <summary>A seat that has ended takes its rows away before the list is read again.</summary>
    private ImmutableArray<ThreadRow>? Rows => (Viewer, list) switch
    {
        ({ } viewer, { } read) => ThreadList.For(viewer, read).Rows,
        (null, _) when me is { State: LiveState.Live } => [],
        _ => null,
    };

    protected override async Task Follow()
    {
        me = await Watch(Me);
        if (Viewer is not { } viewer)
            return;
        var (tab, size) = (Shown, Shown == UnreadTab ? UnreadThreads.MostCounted : PageSize);
        var found = await Lists.Page(viewer, tab.Scope, (Number - 1) * size, size + 1, Gone, OneGroup);
        var rows = found.Take(size).ToImmutableArray();
        var own = tab == AllTab ? rows.RemoveAll(row => viewer.Profile.RoleIn(row.Group) is null) : rows;
        var counts = await Threads.CountUnread(Grains, Me, own, Gone);
        (hasOlder, unread) = (found.Length > size, counts);
        list = new(tab == UnreadTab ? rows.RemoveAll(row => !counts.ContainsKey(row.Thread)) : rows);
    }

    internal static string AddressOf(GroupId group, int page) => AddressOf(AllTab, page, group);

    private static string AddressOf(Tab tab, int page, GroupId? group = null) => FormattableString.Invariant(
        $"/threads?show={tab.Key}{(group is null ? "" : $"&group={group}")}{(page > 1 ? $"&page={page}" : "")}");

    /// <param name="Key">Its value in the address.</param>
    private sealed record Tab(string Key, string Text, ThreadScope Scope, string Empty);
}
