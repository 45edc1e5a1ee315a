using System.Collections.Immutable;
using CalCities.Collab.Bills;
using CalCities.Collab.Kernel;
using CalCities.Collab.Legislators;

namespace CalCities.Collab.Hearings;

/// <param name="Ballot">Null where the votes aren't known by name.</param>
public sealed record MemberTile(LegislatorId? Legislator, string Name, Ballot? Ballot, string Words);

/// <summary>A roll as watchers see it.</summary>
internal static class ShownRoll
{
    /// <summary>The votes by name on a bill, open or final; empty where they aren't known.</summary>
    public static ImmutableArray<MemberVote> VotesOn(BillHeard bill, HearingId hearing, HearingBackground background)
    {
        if (OpenRoll.Of(bill) is { Votes.IsEmpty: false } open)
            return background.Members?.Roll(open.Votes) ?? open.Votes;
        var votes = HearingWords.ResultOf(bill)?.Votes ?? [];
        return [.. votes.Select(vote => vote with { Legislator = background.Legislature.WhoCast(vote, hearing, bill.Bill) })];
    }

    /// <summary>The committee's members, with their votes on this bill where those are known.</summary>
    public static IEnumerable<MemberTile> Tiles(BillHeard? bill, HearingId hearing, HearingBackground background)
    {
        var members = background.Members?.All ?? [];
        if (bill is null || hearing.IsFloor || VotesOn(bill, hearing, background) is not { IsEmpty: false } votes)
            return members.Select(one => new MemberTile(one.Legislator, one.Name, null, LegislatorWords.Role(one.Role)));
        var silent = OpenRoll.Of(bill) is null ? "Didn’t vote" : "Not yet";
        return from vote in votes
               select new MemberTile(vote.Legislator, vote.Name, vote.Ballot, vote.Ballot == Ballot.NotVoting ? silent : $"{vote.Ballot}");
    }

    /// <summary>"On call. It needs 7, and 3 members haven’t voted."</summary>
    public static string Explain(OpenRoll roll, HearingMembers? members)
    {
        var state = roll.IsOnCall ? "On call." : "The roll is open.";
        if (members is null)
            return state;
        var left = members.All.Length - roll.Ayes - roll.Noes;
        var rest = left > 0 ? $", and {Plural.Of(left, "member hasn’t", "members haven’t")} voted" : "";
        return FormattableString.Invariant($"{state} It {(roll.Ayes < members.Needed ? "needs" : "has reached")} {members.Needed}{rest}.");
    }
}
