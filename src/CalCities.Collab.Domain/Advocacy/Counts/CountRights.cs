namespace CalCities.Collab.Counts;

public sealed class CountRights : IRights
{
    public static readonly Right Edit = new("any", ActorKinds.Staff, CountRefusals.OnlyStaff,
        "counts.set-lean", "counts.set-party-lean", "counts.give-reason", "counts.note-meeting", "counts.remove-meeting",
        "counts.choose-next");

    public static readonly Right See = new("any", ActorKinds.Staff | ActorKinds.ApiToken, CountRefusals.OnlyStaff, "see count");

    public static ImmutableArray<Right> Rows { get; } = [Edit, See];

    public static bool MaySee(Profile profile) => See.Allows(Relations.Of(profile));
}
