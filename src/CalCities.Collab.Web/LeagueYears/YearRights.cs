using CalCities.Collab.Cities;
using CalCities.Collab.Security;

namespace CalCities.Collab.LeagueYears;

/// <summary>Staff and the league's clerk see every city's year, and a city's officials see their own.</summary>
internal sealed class YearRights : IRights
{
    private static readonly Right OfLeague = new("any", ActorKinds.Staff | ActorKinds.CommitteeClerk,
        new("OnlyStaffSeeYear", "The league’s year is for league staff and the league’s clerk."), "page /admin/year");

    public static ImmutableArray<Right> Rows { get; } =
    [
        OfLeague,
        // The page finds out which city is theirs, if any.
        new("one's own city's", Relations.Everyone, WebRefusals.SignInFirst, "page /year"),
    ];

    public static bool MaySeeLeague(Profile profile) => OfLeague.Allows(Relations.Of(profile));

    /// <summary>The city whose year someone sees as its official; null if there is none.</summary>
    public static CityId? CityOf(Profile profile) =>
        profile.Home is { } home && profile.To(home).HasFlag(ActorKinds.CityOfficial) ? home : null;
}
