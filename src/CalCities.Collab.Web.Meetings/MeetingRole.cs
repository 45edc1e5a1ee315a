using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

public enum RoleKind
{
    /// <summary>Takes part or looks on.</summary>
    Member,

    /// <summary>A chair or vice chair who doesn't preside now.</summary>
    Officer,
    Presiding,

    /// <summary>A member who does the clerk's work.</summary>
    Secretary,
    Clerk,
}

/// <summary>Who the viewer is in a meeting at one moment. It only chooses what a page offers: the decider checks each command.</summary>
/// <param name="CanPreside">A secretary can be an officer too.</param>
/// <param name="CanPrepare">Writes the agenda and sets the time, as league staff also do.</param>
public sealed record MeetingRole(RoleKind Kind, bool CanPreside, bool CanPrepare)
{
    public bool IsClerkOrSecretary => Kind is RoleKind.Clerk or RoleKind.Secretary;

    public bool CanKeepRoll => Kind != RoleKind.Member;

    /// <summary>Enters what members say aloud.</summary>
    public bool CanEnterForMembers => Kind == RoleKind.Presiding || IsClerkOrSecretary;

    /// <summary>Whoever presides, and the clerk or secretary once somebody does.</summary>
    public bool CanTakeChairsSteps { get; private init; }

    /// <summary>Has the bar with the next step, also before and after the meeting.</summary>
    public bool HasScript { get; private init; }

    /// <summary>Sees the stage, and not a member's page.</summary>
    public bool HasStage { get; private init; }

    public static MeetingRole Of(MeetingView view, MemberId member, Profile profile)
    {
        var (group, session) = (view.Plan!.Group, view.Session);
        var canPreside = MeetingRights.MayPreside(member, profile, group, session);
        var role = new MeetingRole(KindOf(view, member, profile, canPreside), canPreside, MeetingRights.MayManage(profile, group));
        var canCallToOrder = canPreside && session is null or { Phase: Phase.RollOpen };
        var hasScript = view.State is not Meeting.Cancelled && (role.CanEnterForMembers || canCallToOrder);
        var entersPaper = role.CanKeepRoll && session?.Vote is { Method: VoteMethod.RollCall, TakenOnPaper: not null };
        return role with
        {
            CanTakeChairsSteps = role.CanEnterForMembers && session?.Roll.Presiding is not null,
            HasScript = hasScript,
            HasStage = view.IsSitting && (hasScript || entersPaper),
        };
    }

    /// <summary>A secretary sets that work aside while she is recused or a candidate.</summary>
    private static RoleKind KindOf(MeetingView view, MemberId member, Profile profile, bool canPreside)
    {
        var (group, session) = (view.Plan!.Group, view.Session);
        if (canPreside && session?.Roll.Presiding == member)
            return RoleKind.Presiding;
        if (MeetingRights.MayActForAnySeat(profile, group))
            return RoleKind.Clerk;
        var isInterested = view.IsSitting
            && (session!.IsCandidate(member) || (session.Roll.SeatOf(member) is { } own && session.IsOut(own)));
        if (MeetingRights.MayCorrect(member, profile, group, session) && !isInterested)
            return RoleKind.Secretary;
        return canPreside ? RoleKind.Officer : RoleKind.Member;
    }
}
