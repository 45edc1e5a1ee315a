using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.BillLists;

/// <summary>The two positions beside a bill, in the same words in a view's table, its spreadsheet and its report.</summary>
internal static class ListedPositions
{
    /// <summary>Whose positions are shown. An official's private list is for their own council too. A group's list is no city's.</summary>
    public static CityId? CityOf(Sharing sharing, Profile reader) =>
        sharing.Group is null && reader.Home is { } home && reader.To(home).HasFlag(ActorKinds.CityOfficial) ? reader.Home : null;

    /// <summary>What has the council's authority goes before the list, and a contradiction is never hidden. Null without either.</summary>
    public static string? Ours(CityPosition? stated, Position? listed) => (stated, listed) switch
    {
        ({ } city, { } other) when CityPosition.Differ(other, city.Position) =>
            $"{MotionText.Of(city.Position)} (our list says {MotionText.Of(other)})",
        ({ } city, _) => MotionText.Of(city.Position),
        (_, { } only) => MotionText.Of(only),
        _ => null,
    };

    /// <summary>With what has happened since it was taken. Null if the league has none.</summary>
    public static string? Leagues(PositionView? league, ImmutableArray<BillPrint> prints)
    {
        if (league is not { InForce.Words.Position: { } position })
            return league?.Suspended is null ? null : "Being reconsidered";
        var since = league.IsDeclined ? "The Board has since voted No" : PositionWords.Since(league.FreshnessOn(prints));
        return since is null ? MotionText.Of(position) : $"{MotionText.Of(position)} ({char.ToLowerInvariant(since[0])}{since[1..]})";
    }
}
