using CalCities.Collab.Cities;
using CalCities.Collab.Letters;
using CalCities.Collab.Security;

namespace CalCities.Collab.Records;

/// <summary>Refusals of exports of the record.</summary>
public static class RecordRefusals
{
    public static readonly Refusal NotYourCity = new("NotYourCity", "A city's record is for that city's own clerk and the league's clerk.");
    public static readonly Refusal BadLimits = new("BadLimits",
        "Enter the earlier date first and a subject of a few words, or leave them empty.");
    public static readonly Refusal OnlyLeagueClerk = new("OnlyLeagueClerk", "Only the league's clerk can download the year.");
    public static readonly Refusal NoSuchYear = new("NoSuchYear", "Go back, and choose one of the years on the page.");
    public static readonly Refusal Busy = new("Busy", "The hub is busy at the moment. Try again in a minute.");
}

/// <summary>Who may have which record: one's own; a city's for its own clerk and the league's.</summary>
internal sealed class RecordRights : IRights
{
    private static readonly Right OfCity = new("its own city", ActorKinds.CityClerk | ActorKinds.CommitteeClerk, RecordRefusals.NotYourCity, "see record of city");

    private static readonly Right WithCaucuses =
        new("with what was done in caucuses", ActorKinds.CommitteeClerk, RecordRefusals.NotYourCity, "see record of city");

    private static readonly Right OfYear =
        new("any", ActorKinds.CommitteeClerk, RecordRefusals.OnlyLeagueClerk, "POST /admin/year/download");

    public static ImmutableArray<Right> Rows { get; } =
    [
        new("one's own", Relations.Everyone, WebRefusals.SignInFirst, "page /me/record", "page /me/votes", "POST /me/record/download"),
        // Which city is known only when the address is read: the row above decides there.
        new("any", Relations.Everyone, WebRefusals.SignInFirst, "page /cities/{Slug}/record", "POST /cities/{slug}/record/download"),
        OfCity, WithCaucuses, OfYear,
    ];

    /// <summary>What stands against someone whose own city (null: none) is this one. A committee's own clerk keeps that committee's record, not a city's.</summary>
    public static Refusal? ValidateCity(Profile profile, CityId? own, CityId city) =>
        OfCity.Validate(Relations.Of(profile) | (profile.Duty == Duty.CityClerk && own == city ? ActorKinds.CityClerk : ActorKinds.Nobody));

    public static bool MayDownloadYear(Profile profile) => OfYear.Allows(Relations.Of(profile));

    /// <summary>By duty: the league's clerk reads every caucus's discussions anyway.</summary>
    public static bool MayReadCaucuses(Profile profile) => WithCaucuses.Allows(Relations.Of(profile));

    /// <summary>Whether someone who may have a city's record finds its letters and its own positions in it: the league's clerk may not read them.</summary>
    public static bool MayReadDrafts(Profile profile, CityId? own, CityId city) =>
        LetterRights.SeeDraft.Allows(profile.Duty == Duty.CityClerk && own == city ? ActorKinds.CityOfficial : ActorKinds.Nobody);
}
