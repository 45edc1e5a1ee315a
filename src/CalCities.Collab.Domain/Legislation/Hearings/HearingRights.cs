using CalCities.Collab.Groups;

namespace CalCities.Collab.Hearings;

/// <summary>Who may do what with a hearing: staff keep its list and confirm, whoever takes part in the league reports from the room.</summary>
public sealed class HearingRights : IRights
{
    private const ActorKinds Apart = ActorKinds.Admin | ActorKinds.Follower;

    public static readonly Right See = new("any", Relations.Everyone | ActorKinds.ApiToken, KernelRefusals.NoStanding, "see hearing");

    public static readonly Right Observe = new("any", ActorKinds.Program, HearingRefusals.OnlyTheHub, "hearings.observe");

    public static readonly Right ByTheHub = new("any", ActorKinds.Rule, HearingRefusals.OnlyTheHub,
        "hearings.tell", "hearings.take-record", "hearings.check-letters");

    public static readonly Right Manage = new("any", ActorKinds.Staff, HearingRefusals.OnlyStaff,
        "hearings.arrange", "hearings.list", "hearings.confirm", "hearings.report-results", "hearings.set-letter-rule",
        "hearings.volunteer", "hearings.name-reporter", "hearings.remove-reporter", "hearings.set-video")
    { Never = Apart };

    public static readonly Right Report = new("on its day",
        ActorKinds.Staff | ActorKinds.CommitteeClerk | ActorKinds.BoardMember | ActorKinds.OtherMember, HearingRefusals.OnlyMembers,
        "hearings.report", "hearings.mark-vote", "hearings.report-roll")
    { Never = Apart };

    public static readonly Right Strike = new("a report", ActorKinds.Staff | ActorKinds.Oneself, HearingRefusals.NotYours, "hearings.strike") { Never = Apart };

    public static ImmutableArray<Right> Rows { get; } = [See, Observe, ByTheHub, Manage, Report, Strike];

    public static bool MayManage(Profile profile) => Manage.Allows(Relations.Of(profile));

    public static bool MayReport(Profile profile) => Report.Allows(profile.To(GroupId.Board));

    public static bool MayTakeBack(Viewer viewer, HearingReport entry) => Strike.Allows(Relations.Of(viewer.Profile) | (entry.Who == viewer.Member ? ActorKinds.Oneself : ActorKinds.Nobody));
}
