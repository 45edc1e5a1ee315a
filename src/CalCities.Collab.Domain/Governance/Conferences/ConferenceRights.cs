using CalCities.Collab.Cities;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Conferences;

/// <summary>Who may do what with a conference's resolutions.</summary>
public sealed class ConferenceRights : IRights
{
    private const ActorKinds Officers = ActorKinds.Chair | ActorKinds.ViceChair;

    public static readonly Right Run = new("any", ActorKinds.Staff, ConferenceRefusals.OnlyStaff,
        "conferences.plan-conference", "conferences.analyze", "conferences.record-edition");

    public static readonly Right Propose = new("for oneself, one's council or one's group",
        ActorKinds.CityOfficial | ActorKinds.CityClerk | Officers | ActorKinds.Staff, ConferenceRefusals.OnlySponsors,
        "conferences.propose");

    public static readonly Right Edit = new("one's own, one's council's or one's group's",
        ActorKinds.Oneself | ActorKinds.CityClerk | Officers | ActorKinds.Staff, ConferenceRefusals.OnlyTheSponsor,
        "conferences.reword", "conferences.submit", "conferences.withdraw", "conferences.restore");

    public static readonly Right Concur =
        new("a draft", ActorKinds.CityOfficial | ActorKinds.Staff, ConferenceRefusals.OnlyOfficials, "conferences.sign");

    public static readonly Right Petition =
        new("a petition", ActorKinds.Delegate | ActorKinds.Staff, ConferenceRefusals.OnlyDelegates, "conferences.sign");

    public static readonly Right TakeBack = new("one's own or one's city's", ActorKinds.Oneself | ActorKinds.CityClerk | ActorKinds.Staff,
        ConferenceRefusals.OnlyTheSigner, "conferences.take-back-signature");

    public static readonly Right Refer =
        new("the league's officers", Officers | ActorKinds.Staff, ConferenceRefusals.OnlyThePresident, "conferences.refer");

    public static readonly Right Instruct =
        new("one's city's", ActorKinds.CityClerk | ActorKinds.Delegate, ConferenceRefusals.OnlyTheCity, "conferences.instruct");

    public static readonly Right Record = new("any", ActorKinds.Rule, ConferenceRefusals.OnlyTheHub,
        "conferences.record-action", "conferences.recheck", "conferences.note-meeting", "conferences.follow-meeting");

    public static readonly Right See =
        new("drafts only for members; an instruction only in its city", Relations.Anyone, KernelRefusals.NoStanding, "see conference");

    public static ImmutableArray<Right> Rows { get; } = [Run, Propose, Edit, Concur, Petition, TakeBack, Refer, Instruct, Record, See];

    public static bool MayRun(Profile profile) => Run.Allows(Relations.Of(profile));

    public static bool MayRefer(Profile profile) => Refer.Allows(profile.To(GroupId.Assembly));

    /// <summary>Staff may enter what a council or a body has decided, and never speak for an official.</summary>
    public static bool MayPropose(Profile profile, CityId? city, bool isCouncil, GroupId? body) => Propose.Allows((city, body) switch
    {
        (null, { } group) => profile.To(group),
        ({ } home, null) => profile.To(home) & (isCouncil ? ActorKinds.CityClerk | ActorKinds.Staff : ActorKinds.CityOfficial),
        _ => ActorKinds.Nobody,
    });

    public static bool MayEdit(MemberId member, Profile profile, ConferenceResolution resolution) => Edit.Allows(resolution.Sponsor switch
    {
        { Body: { } body } => profile.To(body),
        { IsCouncil: true, City: { } city } => profile.To(city),
        _ => Relations.Of(profile) | (member == resolution.Author ? ActorKinds.Oneself : ActorKinds.Nobody),
    });

    public static Refusal? ValidateSigning(Profile profile, CityId city, bool isPetition) =>
        (isPetition ? Petition : Concur).Validate(For(profile, city));

    public static bool MayTakeBack(MemberId member, Profile profile, Signature signature) =>
        TakeBack.Allows(profile.To(signature.City) | (member == signature.By ? ActorKinds.Oneself : ActorKinds.Nobody));

    public static bool MayInstruct(Profile profile, CityId city) => Instruct.Allows(For(profile, city));

    /// <summary>The city whose instructions someone may read; null for staff and followers.</summary>
    public static CityId? CityOf(Profile profile) =>
        profile.Home is { } home && profile.To(home).HasFlag(ActorKinds.CityOfficial) ? home : null;

    private static ActorKinds For(Profile profile, CityId city) => profile.To(city)
        | (CityOf(profile) == city && profile.RoleIn(GroupId.Assembly) == Role.Delegate ? ActorKinds.Delegate : ActorKinds.Nobody);
}
