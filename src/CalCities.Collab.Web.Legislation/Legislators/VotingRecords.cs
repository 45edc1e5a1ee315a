using CalCities.Collab.Bills;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Legislators;

/// <summary>Reads a session's voting records. They are for members: the caller checks that.</summary>
public sealed class VotingRecords(RollCallQueries rollCalls, PositionQueries positions)
{
    public async Task<ImmutableDictionary<LegislatorId, VotingRecord>> Of(
        string years, Legislature legislature, CancellationToken cancel) =>
        VotingRecord.OfAll(years, legislature, await rollCalls.OnLeagueBills(years, cancel), await positions.Periods(years, cancel),
            await rollCalls.PrintsOfLeagueBills(years, cancel));
}
