using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;

namespace CalCities.Collab.Elections;

/// <summary>Who may do what in an election.</summary>
public sealed class ElectionRights : IRights
{
    private const ActorKinds Officers = ActorKinds.Staff | ActorKinds.CommitteeClerk | ActorKinds.Chair | ActorKinds.ViceChair;
    private const ActorKinds Voters = ActorKinds.Member | ActorKinds.Chair | ActorKinds.ViceChair | ActorKinds.Delegate;

    private const string NoCandidate = "never a candidate in it";

    public static readonly Right Run = new(NoCandidate, Officers, ElectionRefusals.OnlyOfficers, "elections.plan-election",
        "elections.acclaim", "elections.open", "elections.move-close", "elections.declare", "elections.void", "elections.end");

    public static readonly Right Close =
        new(NoCandidate, Officers | ActorKinds.Rule, ElectionRefusals.OnlyOfficers, "elections.close", "elections.remind");

    public static readonly Right RunAsElected = new($"elected to an office with one seat, and {NoCandidate}",
        ActorKinds.Member | ActorKinds.Delegate, ElectionRefusals.OnlyOfficers,
        [.. Run.Acts, .. Close.Acts]);

    public static readonly Right SecondVoid =
        new("an inspector who agrees to another's request", ActorKinds.Oneself, ElectionRefusals.OnlyOfficers, "elections.void");

    public static readonly Right Nominate = new("any", Officers | Voters, ElectionRefusals.OnlyItsMembers, "elections.nominate");

    public static readonly Right Answer = new("one's own nomination", ActorKinds.Oneself | ActorKinds.Staff | ActorKinds.CommitteeClerk,
        ElectionRefusals.OnlyTheNominee, "elections.accept", "elections.withdraw");

    public static readonly Right WithdrawDeparted =
        new("its nominee has left office", ActorKinds.Rule, ElectionRefusals.OnlyTheNominee, "elections.withdraw-departed");

    public static readonly Right Vote =
        new("an elector", Voters | ActorKinds.CityClerk, ElectionRefusals.NoVote, "elections.cast", "elections.cast-secret");

    public static readonly Right VoteAsAlternate = new("holding a seat's vote in the election's meeting",
        ActorKinds.AlternateUnseated | ActorKinds.AlternateSeated, ElectionRefusals.NoVote, Vote.Acts);

    public static readonly Right Inspect = new("an inspector, or none is named", ActorKinds.Oneself | ActorKinds.Staff,
        ElectionRefusals.OnlyInspectors, "elections.enter-papers", "elections.enter-lot");

    /// <summary>An administrator can read the database, so one who held keys would need only one other person.</summary>
    public static readonly Right HoldKey = new("an inspector of a secret election", ActorKinds.Oneself, SecretRefusals.OnlyKeyHolders,
        "elections.make-key", "elections.pass-trial", "elections.enter-share")
    { Never = ActorKinds.Admin };

    public static readonly Right See = new("any", Relations.Everyone | ActorKinds.ApiToken, KernelRefusals.NoStanding, "see election");

    public static ImmutableArray<Right> Rows { get; } =
    [
        Run, Close, RunAsElected, SecondVoid, Nominate, Answer, WithdrawDeparted, Vote, VoteAsAlternate, Inspect, HoldKey, See,
    ];

    /// <param name="officers">Those who hold an elected office in the group now.</param>
    public static bool MayPlan(MemberId member, Profile profile, GroupId group, ImmutableArray<ElectedOfficer> officers) =>
        Run.Allows(profile.To(group))
        || (RunAsElected.Allows(profile.To(group)) && officers.Any(one => one.Member == member && one.IsSole));

    public static bool MayRun(MemberId member, Profile profile, Election election, ImmutableArray<ElectedOfficer> officers) =>
        !election.HaveStood.Contains(member) && MayPlan(member, profile, election.Plan!.Group, officers);

    public static bool MaySecondVoid(MemberId member, Election election) => !election.HaveStood.Contains(member)
        && SecondVoid.Allows(election.Plan!.Inspectors.Contains(member) ? ActorKinds.Oneself : ActorKinds.Nobody);

    public static bool MayNominate(Profile profile, GroupId group) => Nominate.Allows(profile.To(group));

    /// <summary>A candidate answers for nobody else.</summary>
    public static bool MayAnswer(MemberId member, Profile profile, Election election, Nominee nominee) => member == nominee.Member
        ? Answer.Allows(ActorKinds.Oneself)
        : !election.HaveStood.Contains(member) && Answer.Allows(profile.To(election.Plan!.Group));

    public static bool MayInspect(MemberId member, Profile profile, Election election) => election.Plan!.Inspectors.IsEmpty
        ? !election.HaveStood.Contains(member) && Inspect.Allows(Relations.Of(profile))
        : Inspect.Allows(election.Plan.Inspectors.Contains(member) ? ActorKinds.Oneself : ActorKinds.Nobody);

    public static bool MayHoldKey(MemberId member, Profile profile, ElectionPlan plan) =>
        plan.IsSecret && plan.Inspectors.Contains(member) && HoldKey.Allows(ActorKinds.Oneself | Relations.Of(profile));

    /// <summary>
    /// Whose vote someone casts now, or null. A seat's is cast by its holder. A city's is cast by its delegate in the General Assembly, and
    /// in a division by its clerk, as the council has voted. In a meeting, an alternate who has a seat's vote takes its holder's place.
    /// </summary>
    /// <param name="handed">Of the election's meeting; empty without one.</param>
    public static string? ElectorOf(MemberId member, Profile profile, ElectionPlan plan, ImmutableList<HandedVote> handed)
    {
        if (plan.ByCity && plan.Group != GroupId.Assembly)
            return profile.Duty == Duty.CityClerk ? profile.Home?.Value : null;
        if (handed.Exists(vote => vote.Holder == member && vote.Alternate != member))
            return null;
        if (handed.Find(vote => vote.Alternate == member) is { } taken && VoteAsAlternate.Allows(profile.To(plan.Group)))
            return plan.ByCity ? profile.Home?.Value : taken.Holder.Value;
        var role = profile.RoleIn(plan.Group);
        if (plan.ByCity)
            return role == Role.Delegate ? profile.Home?.Value : null;
        return role is Role.Member or Role.Chair or Role.ViceChair ? member.Value : null;
    }

    /// <summary>The same in a round. In a second vote, whoever could cast a ballot in the first comes before what the roll says.</summary>
    public static string? ElectorOf(
        MemberId member, Profile profile, ElectionPlan plan, ImmutableList<HandedVote> handed, VotingRound? round)
    {
        if (round?.Second is not { } second)
            return ElectorOf(member, profile, plan, handed);
        if (AsAlternate(member, profile, plan, round) is not null
            && second.Alternates.FirstOrDefault(one => one.Alternate == member) is { } kept)
            return kept.Elector;
        return ElectorOf(member, profile, plan, []) is { } own && second.HasHolder(own) ? own : ElectorOf(member, profile, plan, handed);
    }

    /// <summary>The member, if they are an alternate. A ballot notes that, so that they see it again.</summary>
    public static MemberId? AsAlternate(MemberId member, Profile profile, ElectionPlan plan, VotingRound round)
    {
        var hasAlternates = (round.Roll is not null || round.Second is not null) && (!plan.ByCity || plan.Group == GroupId.Assembly);
        return hasAlternates && VoteAsAlternate.Allows(profile.To(plan.Group)) ? member : null;
    }
}
