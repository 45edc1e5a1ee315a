using CalCities.Collab.Groups;
using CalCities.Collab.Live.Subscriptions;

namespace CalCities.Collab.Threads;

// A member of a caucus can keep her membership private. Writing in one of its discussions that every account can read would reveal it,
// so she is asked first.
public sealed partial class Discussion
{
    /// <summary>The thread's group. Null unless the reader is a member of it, and could be keeping that private.</summary>
    private Watch<GroupView>? groupWatch;

    private async Task WatchGroupIfMembershipCanBePrivate()
    {
        if (threadWatch is not { View.Head.Group: var group, Viewer: { } reader })
            return;

        // Only a group that keeps its own records, without a league clerk, can have private members.
        var canHavePrivateMembers = group.KeepsOwnRecord();
        var isMember = reader.Profile.RoleIn(group) is not null;
        groupWatch = canHavePrivateMembers && isMember ? await Watch(group) : null;
    }

    private bool MustConfirmRevealingMembership(ThreadView thread)
    {
        var isReadByEveryAccount = thread.Head!.Readers == Readers.AllMembers;
        if (!isReadByEveryAccount || groupWatch?.View is not { } group)
            return false;
        return group.Privacy.MustConfirmRevealing(Me, Thread);
    }
}
