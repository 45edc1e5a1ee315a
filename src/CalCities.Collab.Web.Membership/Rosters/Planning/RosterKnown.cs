using CalCities.Collab.Cities;
using CalCities.Collab.Groups;

namespace CalCities.Collab.Rosters.Planning;

/// <summary>What the hub knows when a roster is held against it, and who imports it.</summary>
/// <param name="Accounts">Whose each address of the file is, or will be.</param>
internal sealed record RosterKnown(
    Viewer By, ImmutableDictionary<string, MemberId> Accounts, ImmutableDictionary<MemberId, string> Emails,
    ImmutableDictionary<MemberId, MemberRow> People, CityMatcher Cities, GroupMatcher Groups)
{
    /// <summary>The seats of the groups that the file names; of every group once someone's office or city changes.</summary>
    public ImmutableDictionary<GroupId, GroupView> Views { get; init; } = ImmutableDictionary<GroupId, GroupView>.Empty;

    /// <summary>The councils and commissions of the cities in which the file seats someone.</summary>
    public ImmutableDictionary<CityId, CityFact> Facts { get; init; } = ImmutableDictionary<CityId, CityFact>.Empty;

    /// <summary>The city of each person's council or commission, where that isn't their own.</summary>
    public ImmutableDictionary<MemberId, CityId> BodyCities { get; init; } = ImmutableDictionary<MemberId, CityId>.Empty;

    /// <summary>Null for someone new.</summary>
    public PersonState? StateOf(MemberId member) => People.GetValueOrDefault(member) is { } row
        ? PersonState.Of(row) with { BodyCity = BodyCities.TryGetValue(member, out var city) ? city : null }
        : null;

    /// <summary>"the council of Davis".</summary>
    public string NameOf(LocalBody seat) => LocalSeat.InWords(seat.Name, Cities.Of(seat.City)?.Name ?? seat.City.Value);

    /// <summary>An appointer as pages call it; a city by its name.</summary>
    public string NameOf(string appointer) => new Appointer(appointer) is { IsCity: true }
        ? Cities.Of(new CityId(appointer.Split('.')[^1]))?.Name ?? appointer
        : GroupWords.Of(new Appointer(appointer), Groups.BySlug);
}
