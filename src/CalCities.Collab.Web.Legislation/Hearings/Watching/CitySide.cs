using System.Collections.Frozen;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Legislators;
using CalCities.Collab.Positions;

namespace CalCities.Collab.Hearings.Watching;

/// <summary>The position that a city's officials speak for at a hearing: the one that their city recorded, or else the league's.</summary>
public sealed record CitySide(Voting.Position Position, DateTimeOffset Since, bool IsOwn)
{
    /// <summary>Null if it asks for neither an aye nor a no.</summary>
    public bool? AsksForAye => PositionFact.AsksForAye(Position);

    /// <summary>As in "with the league".</summary>
    public string Whose => IsOwn ? "your city" : "the league";

    /// <summary>Null unless cities may be asked to call for the league's position.</summary>
    public static CitySide? OfLeague(WatchedPosition? league)
    {
        if (league?.AsksForAye() is null)
            return null;
        var taken = league.View.InForce!;
        return new(taken.Words.Position!.Value, taken.At, IsOwn: false);
    }

    /// <summary>The recorded positions that still hold. No city may urge a vote on a ballot measure.</summary>
    public static async Task<FrozenDictionary<(CityId, BillId), CitySide>> OfCities(
        ILookup<BillId, (CityId City, CityPosition Position)> recorded, Func<BillId, Task<WatchedPosition>> positionOn)
    {
        Dictionary<(CityId, BillId), CitySide> sides = [];
        foreach (var onBill in recorded)
        {
            var league = await positionOn(onBill.Key);
            if (PositionDecider.GetFact(league.View) is PositionFact { OnBallot: not "" })
                continue;
            foreach (var (city, own) in onBill.Where(one => one.Position.HoldsOn(league.BillVersions)))
                sides[(city, onBill.Key)] = new(own.Position, own.At, IsOwn: true);
        }

        return sides.ToFrozenDictionary();
    }

    /// <summary>How a vote of that day stands to it. Null unless it asks for a vote, and had been taken by then.</summary>
    public Verdict? Judge(Ballot ballot, DateOnly day) =>
        AsksForAye is not null && California.Day(Since) <= day ? VotingRecord.Judge(ballot, Position) : null;
}
