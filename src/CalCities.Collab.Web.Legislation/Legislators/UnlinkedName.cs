using CalCities.Collab.Bills;

namespace CalCities.Collab.Legislators;

/// <summary>A name in a session's roll calls that means nobody for sure, with its votes.</summary>
internal sealed record UnlinkedName(Chamber? Chamber, string Name, ImmutableArray<ListedRollCall> RollCalls)
{
    /// <summary>The most frequent first.</summary>
    public static List<UnlinkedName> In(string years, IEnumerable<ListedRollCall> calls, Legislature legislature) =>
    [
        .. (from call in calls
            let chamber = District.ChamberOf(call.Location)
            from vote in call.Votes()
            where legislature.Named(years, chamber, vote.Name, call.Day) is null
            group call by (chamber, vote.Name) into same
            select new UnlinkedName(same.Key.chamber, same.Key.Name, [.. same]))
            .OrderByDescending(one => one.RollCalls.Length).ThenBy(one => one.Name, StringComparer.Ordinal),
    ];
}
