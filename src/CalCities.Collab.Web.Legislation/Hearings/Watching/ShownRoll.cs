using CalCities.Collab.Bills;
using CalCities.Collab.Design.Seats;
using CalCities.Collab.Hearings.ResultNews;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Hearings.Watching;

/// <param name="Ballot">Null where the votes aren't known by name.</param>
public sealed record CommitteeSeat(LegislatorId? Legislator, string Name, Ballot? Ballot, string Words);

/// <summary>A roll as watchers see it.</summary>
public static class ShownRoll
{
    /// <summary>With more seats, their names would run into each other.</summary>
    private const int MaxNamedSeats = 7;

    /// <summary>With more seats, a ring around one would touch its neighbors.</summary>
    private const int MaxKnownSeats = 15;

    /// <summary>The votes by name on a bill, open or final; empty where they aren't known.</summary>
    public static ImmutableArray<MemberVote> VotesOn(BillHeard bill, HearingId hearing, HearingBackground background)
    {
        if (OpenRoll.Of(bill) is { Votes.IsEmpty: false } open)
            return background.Members?.EveryonesVote(open.Votes) ?? open.Votes;
        var votes = HearingWords.ResultOf(bill)?.Votes ?? [];
        return [.. votes.Select(vote => vote with { Legislator = background.Legislature.WhoCast(vote, hearing, bill.Bill) })];
    }

    /// <summary>The committee's members, with their votes on this bill where those are known.</summary>
    public static IEnumerable<CommitteeSeat> SeatsOf(BillHeard? bill, HearingId hearing, HearingBackground background)
    {
        var members = background.Members?.All ?? [];
        if (bill is null || hearing.IsFloor || VotesOn(bill, hearing, background) is not { IsEmpty: false } votes)
            return members.Select(one => new CommitteeSeat(one.Legislator, one.Name, null, LegislatorWords.Role(one.Role)));
        var silent = OpenRoll.Of(bill) is null ? "Didn’t vote" : "Not yet";
        return from vote in votes
               let words = vote.Ballot == Ballot.NotVoting ? silent : $"{vote.Ballot}"
               select new CommitteeSeat(vote.Legislator, vote.Name, vote.Ballot, words);
    }

    /// <summary>Without the committee's members, it has no votes needed and nobody awaited.</summary>
    public static Score ScoreOf(OpenRoll roll, HearingMembers? members, bool? asksForAye) => new(roll.Ayes, roll.Noes)
    {
        Awaited = members is null ? null : NotVoted(roll, members),
        Needed = members?.AyesToPass,
        IsOfLegislators = true,
        WantsNo = asksForAye == false,
    };

    /// <summary>A bill's result, or the committee's empty seats while the bill is up. Null if there is nothing to draw.</summary>
    public static Score? ScoreWithoutOpenRoll(BillInFile bill, WatchedHearing watched, HearingMembers? members)
    {
        if (watched.UpNow != bill || members is null)
            return FinalScoreOf(bill, watched.IsLive ? members : null);
        return new Score(0, 0) { Awaited = members.All.Length, Needed = members.AyesToPass, IsOfLegislators = true };
    }

    /// <summary>Null until the bill has a result with a count.</summary>
    /// <param name="members">The committee as it voted. Null for an earlier hearing, since its size may have changed.</param>
    private static Score? FinalScoreOf(BillInFile bill, HearingMembers? members)
    {
        if (HearingWords.ResultOf(bill.Heard) is not { Ayes: { } ayes, Noes: { } noes } result)
            return null;

        return new Score(ayes, noes)
        {
            Needed = result.Kind is OutcomeKind.Passed or OutcomeKind.Failed ? members?.AyesToPass : null,
            NotVoting = result.Votes.Count(vote => vote.Ballot == Ballot.NotVoting),
            IsOfLegislators = true,
            WantsNo = bill.Position?.AsksForAye() == false,
        };
    }

    /// <summary>The chart of a score, which says whose each seat is if the committee is small and each member's vote is known.</summary>
    public static SeatCount ChartOf(Score score, ImmutableArray<CommitteeSeat> seats)
    {
        var chart = score.ToSeats();
        var ayes = seats.Where(seat => seat.Ballot == Ballot.Aye).ToList();
        var noes = seats.Where(seat => seat.Ballot == Ballot.No).ToList();
        if (seats.Length > MaxKnownSeats || (seats.Length, ayes.Count, noes.Count) != (chart.Total, score.Yes, score.No))
            return chart;

        var others = seats.Where(seat => seat.Ballot is not (Ballot.Aye or Ballot.No));
        var fromLeft = ayes.Concat(others).Concat(noes);
        var hasRoomForNames = seats.Length <= MaxNamedSeats;
        var names = fromLeft.Select(seat => new SeatName(hasRoomForNames ? seat.Name : null, $"of-{seat.Legislator}"));
        return chart with { Names = [.. names] };
    }

    /// <summary>"One more aye passes it."; empty where the committee's size isn't known.</summary>
    public static string Prospect(OpenRoll roll, HearingMembers? members)
    {
        if (members is null)
            return "";
        var missing = members.AyesToPass - roll.Ayes;
        if (missing > NotVoted(roll, members))
            return FormattableString.Invariant($"It can’t get the {members.AyesToPass} ayes that it needs unless a vote changes.");
        return missing switch
        {
            <= 0 => "It has enough ayes to pass.",
            1 => "One more aye passes it.",
            _ => FormattableString.Invariant($"{missing} more ayes pass it."),
        };
    }

    private static int NotVoted(OpenRoll roll, HearingMembers members) => Math.Max(0, members.All.Length - roll.Ayes - roll.Noes);
}
