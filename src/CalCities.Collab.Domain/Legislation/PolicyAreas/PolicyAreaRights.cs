using CalCities.Collab.Groups;

namespace CalCities.Collab.PolicyAreas;

/// <summary>Only league staff review bills and see the review. Members see its results: a bill's areas and its lead lobbyist.</summary>
public sealed class PolicyAreaRights : IRights
{
    public static readonly Right Review = new("any", ActorKinds.Staff, PolicyAreaRefusals.StaffReview,
        "areas.set", "reviews.mark", "reviews.assign", "reviews.note", "see area-rules", "see bill-review")
    { Never = ActorKinds.Admin | ActorKinds.Follower };

    public static readonly Right Import = new("any", ActorKinds.Rule, PolicyAreaRefusals.StaffReview, "reviews.import");

    public static readonly Right FollowDeparture = new("any", ActorKinds.Rule, PolicyAreaRefusals.StaffReview,
        "areas.end-leads", "areas.restore-leads", "reviews.end-leads", "reviews.restore-leads");

    public static ImmutableArray<Right> Rows { get; } = [Review, Import, FollowDeparture];

    public static bool MayReview(Profile profile) => Review.Allows(Relations.Of(profile));

    internal static bool MayLead(MemberId member, DecisionContext context) =>
        context.GetFact<MemberFact>(member.Stream) is { } known && MayReview(known.Profile);

    /// <summary>Null for a group that is no policy committee, or has ended.</summary>
    internal static string? NameOf(GroupId area, DecisionContext context) =>
        context.GetFact<GroupFact>(area.Stream) is { Kind: GroupKind.PolicyCommittee, HasEnded: false } committee ? committee.Name : null;
}

public static class PolicyAreaRefusals
{
    public static readonly Refusal StaffReview = new("StaffReview", "League staff sort bills into policy areas. Ask them to add one.");
    public static readonly Refusal NoSuchArea = new("NoSuchArea", "Choose one of the league’s policy committees as the area.");
    public static readonly Refusal LeadIsNotStaff = new("LeadIsNotStaff", "Choose a member of league staff as the lead lobbyist.");
    public static readonly Refusal BadRules = new("BadRules",
        $"Choose up to {AreaRulesDecider.MaxOthers} committees and as many code sections, such as Government Code 65000–66499.");
    public static readonly Refusal BadSearches = new("BadSearches",
        $"Enter up to {AreaRulesDecider.MaxSearches} searches, each of 1 to {Search.SearchQuery.MaxTerms} words or phrases. "
        + "Split a longer one over two lines.");
    public static readonly Refusal RulesChanged = new("RulesChanged",
        "Someone else just changed this area. Open it in another tab to compare, then save again.");
    public static readonly Refusal StaffNoteTooLong = new("StaffNoteTooLong",
        FormattableString.Invariant($"Shorten the note to {BillReviewDecider.MaxNoteLength:N0} characters."));
    public static readonly Refusal NotedMeanwhile = new("NotedMeanwhile",
        "A colleague just changed this note. Read theirs, add what you want to keep of it, and save again.");
    public static readonly Refusal AssignedMeanwhile = new("AssignedMeanwhile",
        "A colleague just changed the lead lobbyist, so nothing was saved. Check who it is. To replace them, assign the bill again.");
    public static readonly Refusal NotOfSession = new("NotOfSession", "Choose bills of this session that the hub has.");
    public static readonly Refusal ReviewedMeanwhile = new("ReviewedMeanwhile",
        "A colleague just reviewed one of these bills, so nothing was changed. Look at the list again.");
}
