namespace CalCities.Collab.Members;

/// <summary>Who may do what with an account.</summary>
public sealed class MemberRights : IRights
{
    public static readonly Right Manage = new("another's", ActorKinds.Program | ActorKinds.Admin | ActorKinds.Staff, MemberRefusals.OnlyTheHub,
        "members.join", "members.describe", "members.sit", "members.rise", "members.suspend", "members.reinstate", "members.merge-into",
        "members.leave-office", "members.undo-leaving");

    /// <summary>Beside the right to keep accounts: where an admin is made, unmade or touched.</summary>
    public static readonly Right KeepAdmin = new("an admin's, or to make one", ActorKinds.Program | ActorKinds.Admin, MemberRefusals.OnlyAnAdmin,
        "members.join", "members.describe", "members.suspend", "members.reinstate", "members.merge-into",
        "members.leave-office", "members.undo-leaving");

    /// <summary>Beside the right to keep accounts: nobody does these to themselves.</summary>
    public static readonly Right KeepOwn = new("one's own", ActorKinds.Nobody, MemberRefusals.NotOneself,
        "members.describe", "members.suspend", "members.reinstate", "members.leave-office", "members.undo-leaving");

    /// <summary>Follows the groups' rosters.</summary>
    public static readonly Right Follow = new("any", ActorKinds.Program | ActorKinds.Rule, MemberRefusals.OnlyTheHub,
        "members.take-seat", "members.leave-seat", "members.set-secretary");

    public static readonly Right See = new("any", Relations.Everyone | ActorKinds.ApiToken, KernelRefusals.NoStanding, "see member");

    public static ImmutableArray<Right> Rows { get; } = [Manage, KeepAdmin, KeepOwn, Follow, See];

    /// <summary>Whether someone with this profile manages people's accounts, and so reads why one is suspended.</summary>
    public static bool MayManage(Profile profile) => Manage.Allows(Relations.Of(profile));
}
