using CalCities.Collab.Groups;

namespace CalCities.Collab.Applications;

/// <summary>
/// Staff run a round, officials apply, and an application is read only by its writer, staff and the desks that it has reached.
/// </summary>
public sealed class RoundRights : IRights
{
    public static readonly Right Manage =
        new("any", ActorKinds.Staff, RoundRefusals.OnlyStaff, "applications.open", "applications.move-deadline", "applications.finish");

    public static readonly Right Apply =
        new("open", ActorKinds.CityOfficial, RoundRefusals.OnlyOfficials, "applications.apply", "applications.ask-to-join");

    public static readonly Right Withdraw = new("one's own", ActorKinds.Oneself, RoundRefusals.OnlyOfficials, "applications.withdraw");

    public static readonly Right Decide = new("on one's desk", ActorKinds.AppointingOfficer | ActorKinds.Staff,
        RoundRefusals.OnlyItsOfficer, "applications.pass", "applications.appoint", "applications.undo-approval");

    public static readonly Right Settle = new("chosen", ActorKinds.Rule, RoundRefusals.OnlyTheGroup, "applications.settle");

    public static readonly Right WithdrawDeparted =
        new("its applicant has left office", ActorKinds.Rule, RoundRefusals.OnlyStaff, "applications.withdraw-departed");

    public static readonly Right Read = new("an application, one's own or on one's desk now or before",
        ActorKinds.Oneself | ActorKinds.AppointingOfficer | ActorKinds.Staff, RoundRefusals.OnlyItsOfficer, "see round");

    public static readonly Right See = new("its title, groups and days", Relations.Anyone, KernelRefusals.NoStanding, "see round");

    public static ImmutableArray<Right> Rows { get; } = [Manage, Apply, Withdraw, Decide, Settle, WithdrawDeparted, Read, See];

    public static bool MayManage(Profile profile) => Manage.Allows(Relations.Of(profile));

    public static bool MayApply(Profile profile) => profile.Home is { } city && Apply.Allows(profile.To(city));

    public static bool MayDecide(Profile profile, Appointer by) => Decide.Allows(To(profile, by, plan: null));

    public static bool Presides(Profile profile, Appointer by) => profile.RoleIn(by.Group) == Role.Chair;

    /// <summary>Whether they answer requests to join this caucus.</summary>
    public static bool MayAdmit(Profile profile, GroupId caucus) =>
        JoinRequests.IsOfficer(profile.RoleIn(caucus)) || Decide.Allows(Relations.Of(profile));

    internal static ActorKinds To(Profile profile, Appointer by, RoundPlan? plan)
    {
        var isOfficer = plan?.IsForJoining() == true ? JoinRequests.IsOfficer(profile.RoleIn(by.Group)) : Presides(profile, by);
        return Relations.Of(profile) | (isOfficer ? ActorKinds.AppointingOfficer : ActorKinds.Nobody);
    }
}
