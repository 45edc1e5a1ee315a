using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;

namespace CalCities.Collab.Following;

/// <summary>A component that shows what the signed-in member follows.</summary>
public abstract class FollowingComponent : LiveComponent
{
    private Watch<FollowingView>? following;

    /// <summary>What they follow: nothing, while they never chose anything; null before that is known, and without standing.</summary>
    protected FollowingView? Own => following switch
    {
        { View: { } view } => view,
        { State: LiveState.Live, Viewer: not null } => FollowingView.Blank(FollowingId.Of(Me).Stream),
        _ => null,
    };

    protected override async Task Follow() =>
        following = await Watch(FollowingId.Of(Me));
}
