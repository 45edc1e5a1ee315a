using System.Collections.Frozen;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Cities;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Hearings.Watching;

/// <summary>What a hearing's page needs from outside the hearing's own stream.</summary>
/// <param name="Row">The hearing's row in the list of hearings, if it has one.</param>
/// <param name="Members">The legislators on the committee. Null unless staff have confirmed them.</param>
public sealed record HearingBackground(
    HearingRow? Row,
    FrozenDictionary<BillId, string> BillTitles,
    FrozenDictionary<BillId, WatchedPosition> LeaguePositions,
    Legislature Legislature,
    HearingMembers? Members)
{
    /// <summary>The positions that cities have taken themselves. A page may show a reader only those of her own city.</summary>
    public FrozenDictionary<(CityId City, BillId Bill), CitySide> CityPositions { get; init; } = [];

    /// <summary>The side that a city is on: its own position on the bill, or else the league's. Null if there is neither.</summary>
    public CitySide? SideOf(CityId city, BillId bill)
    {
        if (CityPositions.TryGetValue((city, bill), out var ownPosition))
            return ownPosition;
        return CitySide.OfLeague(LeaguePositions.GetValueOrDefault(bill));
    }
}
