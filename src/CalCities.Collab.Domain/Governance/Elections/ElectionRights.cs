using System.Collections.Immutable;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;

namespace CalCities.Collab.Elections;

/// <summary>Who may do what in an election.</summary>
public sealed class ElectionRights : IRights
{
    private const ActorKinds Officers = ActorKinds.Staff | ActorKinds.CommitteeClerk | ActorKinds.Chair | ActorKinds.ViceChair;
    private const ActorKinds Voters = ActorKinds.Member | ActorKinds.Chair | ActorKinds.ViceChair | ActorKinds.Delegate;

    public static readonly Right Run = new("any", Officers, ElectionRefusals.OnlyOfficers,
        "elections.plan-election", "elections.acclaim", "elections.open", "elections.declare", "elections.void", "elections.end");

    public static readonly Right Close =
        new("any", Officers | ActorKinds.Rule, ElectionRefusals.OnlyOfficers, "elections.close", "elections.remind");

    public static readonly Right Nominate = new("any", Officers | Voters, ElectionRefusals.OnlyItsMembers, "elections.nominate");

    public static readonly Right Answer = new("one's own nomination", ActorKinds.Oneself | ActorKinds.Staff | ActorKinds.CommitteeClerk,
        ElectionRefusals.OnlyTheNominee, "elections.accept", "elections.withdraw");

    public static readonly Right Vote =
        new("an elector", Voters | ActorKinds.CityClerk, ElectionRefusals.NoVote, "elections.cast", "elections.cast-secret");

    public static readonly Right Inspect = new("an inspector, or none is named", ActorKinds.Oneself | ActorKinds.Staff,
        ElectionRefusals.OnlyInspectors, "elections.enter-papers", "elections.enter-lot");

    /// <summary>An administrator can read the database, so one who held keys would need only one other person.</summary>
    public static readonly Right HoldKey = new("an inspector of a secret election", ActorKinds.Oneself, SecretRefusals.OnlyKeyHolders,
        "elections.make-key", "elections.pass-trial", "elections.enter-share")
    { Never = ActorKinds.Admin };

    public static readonly Right See = new("any", Relations.Everyone | ActorKinds.ApiToken, KernelRefusals.NoStanding, "see election");

    public static ImmutableArray<Right> Rows { get; } = [Run, Close, Nominate, Answer, Vote, Inspect, HoldKey, See];

    public static bool MayRun(Standing standing, GroupId group) => Run.Allows(standing.To(group));

    public static bool MayNominate(Standing standing, GroupId group) => Nominate.Allows(standing.To(group));

    public static bool MayAnswer(MemberId member, Standing standing, ElectionPlan plan, Nominee nominee) =>
        Answer.Allows(standing.To(plan.Group) | (member == nominee.Member ? ActorKinds.Oneself : ActorKinds.Nobody));

    public static bool MayInspect(MemberId member, Standing standing, ElectionPlan plan) => Inspect.Allows(
        plan.Inspectors.IsEmpty ? Relations.Of(standing) : plan.Inspectors.Contains(member) ? ActorKinds.Oneself : ActorKinds.Nobody);

    public static bool MayHoldKey(MemberId member, Standing standing, ElectionPlan plan) =>
        plan.IsSecret && plan.Inspectors.Contains(member) && HoldKey.Allows(ActorKinds.Oneself | Relations.Of(standing));

    /// <summary>
    /// Whose vote someone casts now, or null. A seat's is cast by its holder. A city's is cast by its delegate in the General Assembly, and
    /// in a division by its clerk, as the council has voted.
    /// </summary>
    public static string? ElectorOf(MemberId member, Standing standing, ElectionPlan plan)
    {
        var role = standing.RoleIn(plan.Group);
        if (!plan.ByCity)
            return role is Role.Member or Role.Chair or Role.ViceChair ? member.Value : null;
        return (plan.Group == GroupId.Assembly ? role == Role.Delegate : standing.Duty == Duty.CityClerk) ? standing.Home?.Value : null;
    }
}
