using CalCities.Collab.Security;

namespace CalCities.Collab.Admin;

/// <summary>Who may see how the hub runs: its admins, and of some things the league's staff. None of it shows what people wrote.</summary>
internal sealed class AdminRights : IRights
{
    private static readonly Right Everything = new("all of it", ActorKinds.Admin, AdminRefusals.OnlyAdmins, "see how the hub runs");
    private static readonly Right Operate = new("any", ActorKinds.Admin, AdminRefusals.OnlyAdmins,
        "retry parked steps", "back up now", "release email after a restore", "place or lift a legal hold");

    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", ActorKinds.Admin | ActorKinds.Staff, AdminRefusals.OnlyAdmins, "page /admin"),
        new("any", ActorKinds.Admin, AdminRefusals.OnlyAdmins, "page /admin/audit", "page /admin/check"),
        new("any", Relations.Anyone | ActorKinds.ApiToken, WebRefusals.NotFound, "any /health/live", "any /health/ready"),
        Everything,
        Operate,
    ];

    /// <summary>Backups, mail, room on the disk and the audit; staff see imports and what rules were refused.</summary>
    public static bool SeesEverything(Profile profile) => Everything.Allows(Relations.Of(profile));

    public static bool MayOperate(Profile profile) => Operate.Allows(Relations.Of(profile));
}
