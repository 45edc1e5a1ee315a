namespace CalCities.Collab.Legislators;

/// <summary>Who may do what with legislators, districts and the notes on who knows whom.</summary>
public sealed class LegislatorRights : IRights
{
    private const ActorKinds Editors = ActorKinds.Program | ActorKinds.Staff | ActorKinds.Admin;

    public static readonly Right Observe = new("any", ActorKinds.Program, LegislatorRefusals.OnlyTheImport, "legislators.observe");

    public static readonly Right Edit = new("any", Editors, LegislatorRefusals.OnlyStaff, "legislators.import-details",
        "legislators.correct-contact", "legislators.correct-seat", "legislators.link-name", "legislators.move-term",
        "legislators.check-committee");

    public static readonly Right SetDistricts =
        new("one's own city", Editors | ActorKinds.CityClerk, LegislatorRefusals.OnlyItsClerk, "legislators.set-districts");

    public static readonly Right See = new("any", Relations.Everyone | ActorKinds.ApiToken, KernelRefusals.NoStanding, "see legislature");

    public static readonly Right Know =
        new("any", ActorKinds.CityOfficial, LegislatorRefusals.OnlyOfficials, "acquaintances.note", "acquaintances.remove");

    public static readonly Right SeeWhoKnows =
        new("any", ActorKinds.Staff | ActorKinds.Oneself | ActorKinds.ApiToken, LegislatorRefusals.OnlyStaff, "see acquaintances");

    public static ImmutableArray<Right> Rows { get; } = [Observe, Edit, SetDistricts, See, Know, SeeWhoKnows];

    public static bool MayEdit(Profile profile) => Edit.Allows(Relations.Of(profile));

    public static bool MayKnow(Profile profile) => profile.Home is { } city && Know.Allows(profile.To(city));
}
