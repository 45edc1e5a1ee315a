using System.Globalization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;
using Ballot = CalCities.Collab.Bills.Ballot;

namespace CalCities.Collab.Legislators;

/// <summary>How a vote stands to the league's position. The first three count.</summary>
public enum Verdict
{
    With,
    Against,
    NotVoting,
    NoPosition,
    NoSide,
    Procedural,
    UnknownMotion,
    OtherText,
}

/// <param name="Position">The league's on that day.</param>
public sealed record RecordedVote(ListedRollCall RollCall, Ballot Ballot, Position? Position, Verdict Verdict)
{
    public bool Counts => Verdict is Verdict.With or Verdict.Against or Verdict.NotVoting;

    public string VoteInWords => Ballot switch { Ballot.Aye => "Aye", Ballot.No => "No", _ => "Not voting" };

    public string VerdictInWords => Verdict switch
    {
        Verdict.With => "With the league",
        Verdict.Against => "Against the league",
        Verdict.NotVoting => "Did not vote",
        Verdict.NoPosition => "The league had no position yet",
        Verdict.NoSide => "The position asks for neither aye nor no",
        Verdict.Procedural => "Procedural motion",
        Verdict.UnknownMotion => "The motion is unknown",
        _ => "The position was about another text",
    };
}

/// <summary>A legislator's votes in a session on bills on which the league has had a position, the latest first.</summary>
public sealed class VotingRecord(ImmutableArray<RecordedVote> votes)
{
    public static VotingRecord None { get; } = new([]);

    public ImmutableArray<RecordedVote> Votes => votes;
    public int With { get; } = votes.Count(vote => vote.Verdict == Verdict.With);
    public int Against { get; } = votes.Count(vote => vote.Verdict == Verdict.Against);
    public int NotVoting { get; } = votes.Count(vote => vote.Verdict == Verdict.NotVoting);
    public int Total => With + Against + NotVoting;

    public string InWords => Total == 0 ? "No vote counts yet." : string.Create(CultureInfo.InvariantCulture,
        $"With the league on {With} of {Total} {Plural.Word(Total, "vote")}, against on {Against}, and not voting on {NotVoting}.");

    /// <summary>The record of each legislator who has voted. A name that can't be linked counts for nobody.</summary>
    public static ImmutableDictionary<LegislatorId, VotingRecord> OfAll(
        string years, Legislature legislature, IEnumerable<ListedRollCall> calls, ILookup<BillId, PositionPeriod> periods,
        ILookup<BillId, BillPrint> prints)
    {
        Dictionary<LegislatorId, List<RecordedVote>> all = [];
        foreach (var call in calls)
        {
            var period = PositionPeriod.On(call.Day, periods[call.Bill]);
            var (chamber, leftOut) = (District.ChamberOf(call.Location), WhyLeftOut(call, period, [.. prints[call.Bill]]));
            // One for each ballot, shared by all who cast it.
            var cast = Array.ConvertAll(Enum.GetValues<Ballot>(),
                ballot => new RecordedVote(call, ballot, period?.Position, leftOut ?? Judge(ballot, period!.Position!.Value)));
            foreach (var vote in call.Votes())
            {
                if (legislature.Named(years, chamber, vote.Name, call.Day) is not { } person)
                    continue;
                if (!all.TryGetValue(person.Id, out var own))
                    all[person.Id] = own = [];
                own.Add(cast[(int)vote.Ballot]);
            }
        }

        return all.ToImmutableDictionary(one => one.Key, one => new VotingRecord([.. one.Value]));
    }

    /// <summary>How a vote on the bill itself stands to a position on that text.</summary>
    public static Verdict Judge(Ballot ballot, Position position)
    {
        if (PositionFact.AsksForAye(position) is not { } asksForAye)
            return Verdict.NoSide;
        if (ballot == Ballot.NotVoting)
            return Verdict.NotVoting;
        return asksForAye == (ballot == Ballot.Aye) ? Verdict.With : Verdict.Against;
    }

    private static Verdict? WhyLeftOut(ListedRollCall call, PositionPeriod? period, ImmutableArray<BillPrint> prints)
    {
        if (call.Kind != RollCallKind.OnTheBill)
            return call.Kind == RollCallKind.Procedural ? Verdict.Procedural : Verdict.UnknownMotion;
        if (period?.Position is not { } position)
            return Verdict.NoPosition;
        if (PositionFact.AsksForAye(position) is null)
            return Verdict.NoSide;
        return period.IsAboutTextOn(call.Day, prints) ? null : Verdict.OtherText;
    }
}
