using CalCities.Collab.Groups;

namespace CalCities.Collab.StoredFiles;

/// <summary>An erasure takes two people, so no program has a part in it.</summary>
public sealed class StoredFileRights : IRights
{
    private const ActorKinds Apart = ActorKinds.Admin | ActorKinds.Follower;
    private const ActorKinds ByDuty = ActorKinds.CommitteeClerk | ActorKinds.Staff;
    private const ActorKinds Preparers = ByDuty | ActorKinds.Chair | ActorKinds.ViceChair | ActorKinds.Secretary;

    public static readonly Right Request = new("a file of their group’s meeting; by duty, any file", Preparers,
        StoredFileRefusals.MayNotRequest, "files.request-erasure", "files.cancel-erasure")
    { Never = Apart };

    /// <summary>Asked by duty alone: the clerk is the league's, not a group's.</summary>
    public static readonly Right Confirm = new("another’s request, by duty", ByDuty, StoredFileRefusals.MayNotConfirm,
        "files.confirm-erasure")
    { Never = Apart };

    public static readonly Right Clear = new("a file of their group’s meeting", Preparers, StoredFileRefusals.MayNotClear,
        "files.clear-for-public")
    { Never = Apart };

    public static readonly Right CheckCopy = new("any", ActorKinds.Rule, KernelRefusals.NoStanding, "files.check-copy");

    public static readonly Right See = new("erasures only where they may request them", Relations.Anyone, KernelRefusals.NoStanding,
        $"see {StoredFilesId.StreamType}");

    public static ImmutableArray<Right> Rows { get; } = [Request, Confirm, Clear, CheckCopy, See];

    /// <param name="group">Null for a file of no meeting.</param>
    public static bool MayRequest(Profile profile, GroupId? group) =>
        Request.Allows(group is { } body ? profile.To(body) : Relations.Of(profile));

    public static bool MayConfirm(Profile profile) => Confirm.Allows(Relations.Of(profile));
}
