using System.Diagnostics;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Members;

/// <summary>What pages show of an account; no profile before it has joined and while it is suspended (Kept is what it had).</summary>
public sealed record MemberView(MemberId Member, Profile? Profile, Profile? Kept) : IView<MemberView, MemberEvent>
{
    public static MemberView Blank(StreamId stream) => new(new MemberId(stream.Key), null, null);

    /// <summary>The account is suspended because the person has left office.</summary>
    public bool HasLeft { get; init; }

    /// <summary>How they were named before, each with the time when that ended, the oldest first.</summary>
    private ImmutableArray<(Byline Name, DateTimeOffset Until)> FormerNames { get; init; } = [];

    private Byline? Name => (Profile ?? Kept) is { } now ? new(now.Office, now.City, null, now.Duty) { Name = now.Name } : null;

    /// <summary>How they were named at that time, or first if they joined later; null without an account.</summary>
    public Byline? NamedAt(DateTimeOffset time) => FormerNames.FirstOrDefault(former => former.Until > time).Name ?? Name;

    public static MemberView Fold(MemberView view, Recorded<MemberEvent> recorded)
    {
        var hasLeft = recorded.Event switch
        {
            MemberEvent.LeftOffice => true,
            MemberEvent.LeavingUndone or MemberEvent.Reinstated or MemberEvent.Merged => false,
            _ => view.HasLeft,
        };
        var after = WithProfile(view, recorded) with { HasLeft = hasLeft };
        if (view.Name is not { } name || name == after.Name)
            return after;
        return after with { FormerNames = view.FormerNames.Add((name, recorded.Time)) };
    }

    private static MemberView WithProfile(MemberView view, Recorded<MemberEvent> recorded) =>
        MemberDecider.Fold(
            view.Profile is { } profile ? new Member.Joined(view.Member, profile) : view.Kept is { } kept ? new Member.Suspended(view.Member, kept) : new Member.Absent(), recorded) switch
        {
            Member.Joined after => view with { Profile = after.Profile, Kept = null },
            Member.Suspended after => view with { Profile = null, Kept = after.Profile },
            var after => throw new UnreachableException($"{after.GetType().Name} can't follow {recorded.Event.GetType().Name}."),
        };
}

/// <summary>
/// Every member may see every other's office and city. An account doesn't know which of its seats are hidden, so it shows only those
/// that can't be hidden from this viewer; the groups tell the rest. Why someone was suspended, staff and admins read alone.
/// </summary>
public sealed class MemberVisibility : IVisibility<MemberView, MemberEvent>
{
    public static MemberView? For(Viewer viewer, MemberView view)
    {
        if ((view.Profile ?? view.Kept) is not { } whole || whole.Seats.All(seat => Shows(viewer, view, seat.Group)))
            return view;
        var cut = whole with { Seats = whole.Seats.RemoveAll(seat => !Shows(viewer, view, seat.Group)) };
        return view.Profile is null ? view with { Kept = cut } : view with { Profile = cut };
    }

    public static Recorded<MemberEvent>? For(Viewer viewer, MemberView view, Recorded<MemberEvent> recorded)
    {
        var isShown = recorded.Event switch
        {
            MemberEvent.Suspended => MemberRights.MayManage(viewer.Profile),
            // These name hidden seats, and applications, which not even an admin may read. Pages need only the view.
            MemberEvent.LeftOffice or MemberEvent.LeavingUndone => false,
            MemberEvent.Seated e => Shows(viewer, view, e.Group),
            MemberEvent.Unseated e => Shows(viewer, view, e.Group),
            MemberEvent.SecretarySet e => Shows(viewer, view, e.Group),
            _ => true,
        };
        return isShown ? recorded : null;
    }

    private static bool Shows(Viewer viewer, MemberView view, GroupId group) =>
        viewer.Member == view.Member || SeatRights.SurelySeesAll(viewer.Profile, group);
}
