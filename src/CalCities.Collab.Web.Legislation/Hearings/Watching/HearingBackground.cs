using System.Collections.Frozen;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Hearings.Watching;

/// <summary>What a hearing's page needs besides the hearing itself.</summary>
/// <param name="Row">Its entry in the list of hearings, if it has one.</param>
/// <param name="Subjects">Each bill's title.</param>
public sealed record HearingBackground(
    HearingRow? Row, FrozenDictionary<BillId, string> Subjects, FrozenDictionary<BillId, WatchedPosition> Positions,
    Legislature Legislature, HearingMembers? Members)
{
    /// <summary>The cities' own positions. OwnVotes shows a reader only that of her own city.</summary>
    public FrozenDictionary<(Cities.CityId, BillId), CitySide> CitySides { get; init; } = [];

    /// <summary>The city's own position, or else the league's. Null if neither has one that applies.</summary>
    public CitySide? SideOf(Cities.CityId city, BillId bill) =>
        CitySides.GetValueOrDefault((city, bill)) ?? CitySide.OfLeague(Positions.GetValueOrDefault(bill));
}
