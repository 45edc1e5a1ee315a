namespace CalCities.Collab.Groups;

/// <summary>Who may do what with a group and its seats; its threads have rights of their own.</summary>
public sealed class GroupRights : IRights
{
    public static readonly Right Manage = new("any", ActorKinds.Program | ActorKinds.Admin | ActorKinds.Staff, GroupRefusals.OnlyTheHub,
        "groups.found", "groups.rename", "groups.empower", "groups.set-guard", "groups.set-rules", "groups.allot", "groups.name-lobbyist",
        "groups.set-open", "groups.set-eligibility", "groups.plan-term", "groups.merge", "groups.retire", "groups.move-seat",
        "groups.mark-next-roster");

    public static readonly Right AllowSoundings = new("any",
        ActorKinds.Program | ActorKinds.Admin | ActorKinds.Staff | ActorKinds.Chair | ActorKinds.ViceChair, GroupRefusals.OnlyChairOrStaff,
        "groups.allow-soundings", "groups.allow-text-in-email", "groups.name-secretary", "groups.require-approval",
        "groups.set-roster-privacy", "groups.choose-quorum");

    public static readonly Right SetInformal = new("a group that keeps its own record", AllowSoundings.May | ActorKinds.Secretary,
        GroupRefusals.OnlyChairOrStaff, "groups.set-informal");

    /// <summary>Also by the rule that follows who is a member city.</summary>
    public static readonly Right AllotVote = new("a member city's vote", ActorKinds.Program | ActorKinds.Rule | ActorKinds.Admin | ActorKinds.Staff, GroupRefusals.OnlyTheHub, "groups.allot");

    /// <summary>Also by the rule that seats a city's delegates.</summary>
    public static readonly Right Fill = new("a seat that no appointer counts", ActorKinds.Program | ActorKinds.Rule | ActorKinds.Admin | ActorKinds.Staff, GroupRefusals.OnlyTheHub, "groups.fill-seat", "groups.seat-delegation");

    public static readonly Right Appoint = new("a seat of one's appointing", ActorKinds.Program | ActorKinds.Rule | ActorKinds.Admin | ActorKinds.Staff | ActorKinds.AppointingOfficer,
        GroupRefusals.OnlyItsAppointer, "groups.appoint", "groups.vacate-seat", "groups.vacate-next");

    public static readonly Right Join = new("an open group", ActorKinds.CityOfficial, GroupRefusals.OnlyOfficials, "groups.join");

    public static readonly Right Leave = new("one's own seat", ActorKinds.Oneself, GroupRefusals.AskToLeave, "groups.leave");

    public static readonly Right HideSeat = new("one's own seat in a caucus", ActorKinds.Oneself, GroupRefusals.OnlyOwnSeat,
        "groups.set-seat-privacy", "groups.show-office", "groups.agree-to-be-named");

    public static readonly Right ByRule = new("any", ActorKinds.Rule, GroupRefusals.OnlyTheHub,
        "groups.seat-applicant", "groups.seat-elected", "groups.seat-from-meeting", "groups.note-meeting", "groups.note-election",
        "groups.end-seats", "groups.restore-seats");

    public static readonly Right BeginTerm = new("any", ActorKinds.Program | ActorKinds.Rule, GroupRefusals.OnlyTheHub, "groups.begin-term");

    public static readonly Right UpdateDefaults =
        new("any", ActorKinds.Program, GroupRefusals.OnlyTheHub, "groups.update-defaults", "groups.apply-privacy-defaults");

    public static readonly Right See = new("any", Relations.Everyone | ActorKinds.ApiToken, KernelRefusals.NoStanding, "see group");

    public static ImmutableArray<Right> Rows { get; } =
        [Manage, AllowSoundings, SetInformal, AllotVote, Fill, Appoint, Join, Leave, HideSeat, ByRule, BeginTerm, UpdateDefaults, See];

    public static bool MayManage(Profile profile) => Manage.Allows(Relations.Of(profile));

    /// <summary>Seats that no appointer counts.</summary>
    public static bool MayFill(Profile profile) => Fill.Allows(Relations.Of(profile));

    public static bool MayAppoint(Profile profile, Appointer? appointer) => Appoint.Allows(To(new Actor.Person(default, profile), appointer));

    /// <summary>A body appoints members and their alternates; chair, vice chair and all others are named by the league's president, through the lists, and by staff.</summary>
    public static bool MayGive(Actor actor, Appointer by, Role role) =>
        actor is not Actor.Person person || MayManage(person.Profile)
        || role is Role.Member or Role.Alternate or Role.SeatedAlternate || (by.IsList && role is Role.Chair or Role.ViceChair);

    /// <summary>Who someone is to the seats of an appointer (null: seats that none counts).</summary>
    internal static ActorKinds To(Actor actor, Appointer? appointer) =>
        Relations.Of(actor)
        | (actor is Actor.Person person && appointer is { } by && person.Profile.RoleIn(by.Group) == Role.Chair ? ActorKinds.AppointingOfficer : ActorKinds.Nobody);
}
