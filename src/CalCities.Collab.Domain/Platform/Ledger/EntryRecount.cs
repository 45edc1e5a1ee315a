using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Ledger;

/// <summary>What counting again came to, in a sentence.</summary>
public sealed record Recounted(bool Agrees, string Sentence);

/// <summary>Counts an entry's votes and races again, from the entry alone.</summary>
public static class EntryRecount
{
    public static IEnumerable<Recounted> Of(LedgerEntry entry) => entry.Votes.Select(Of).Concat(entry.Races.Select(Of));

    private static Recounted Of(CountedVote vote)
    {
        var stated = vote.Result;
        if (stated.IsByVoice)
            return new(true, $"{vote.About}: a voice vote has nothing to count.");
        if (!RollFits(vote))
            return new(false, $"{vote.About}: the roll does not add up to the count.");
        var again = Tally.Of(stated.Rule, stated.Count);
        var (count, outcome) = (stated.Count, InWords(again.Outcome));
        var numbers = stated.IsByConsent
            ? Invariant($"{count.Yes} present, by consent")
            : Invariant($"{count.Yes} Yes, {count.No} No, {count.Abstain} Abstain");
        return again.Outcome == stated.Outcome
            ? new(true, $"{vote.About}: {numbers}. The recount agrees: {outcome}.")
            : new(false, $"{vote.About}: {numbers}. The recount says {outcome}, but the entry says {InWords(stated.Outcome)}.");
    }

    /// <summary>Each counted name has its ballot. Any other ballot is of someone whose vote didn't count, as after a recusal.</summary>
    private static bool RollFits(CountedVote vote)
    {
        var (count, portions) = (vote.Result.Count, vote.Result.Portions);
        if (Enum.GetValues<SeatVote>().Any(place => portions.Where(one => one.Vote == place).Sum(one => one.Seats) != count.At(place)))
            return false;
        if (vote.Ballots.IsEmpty)
            return true;
        var ballots = vote.Ballots.Select(ballot => (ballot.Name, ballot.Vote)).ToList();
        var voted = portions.ToLookup(portion => portion.Vote is SeatVote.Yes or SeatVote.No or SeatVote.Abstain);
        foreach (var portion in voted[true])
        {
            if (portion.Names.Length != portion.Seats || !portion.Names.All(name => ballots.Remove((name, portion.Vote))))
                return false;
        }

        var uncounted = voted[false].SelectMany(portion => portion.Names).ToList();
        return ballots.TrueForAll(ballot => uncounted.Remove(ballot.Name));
    }

    private static Recounted Of(CountedRace race)
    {
        var again = race.Totals is { } totals
            ? ElectionCount.Of(race.Contest, totals.Cast, race.Contest.Candidates.Zip(totals.Votes).ToDictionary())
            : ElectionCount.Of(race.Contest, race.Piles);
        var elected = again.Elected.IsEmpty ? "nobody" : StageWords.Names(again.Elected, NameOf);
        var ballots = race.Piles.Sum(pile => pile.Count);
        var counted = race.Totals is null ? Invariant($"{ballots} ballots") : "the decrypted totals of the secret ballots";
        return again.Elected.Order().SequenceEqual(race.Elected.Order())
            ? new(true, $"{race.About}: {counted}. The recount agrees: it elects {elected}.")
            : new(false, $"{race.About}: the recount elects {elected}, which is not what the entry says.");

        string NameOf(int candidate) => race.Names[race.Contest.Candidates.IndexOf(candidate)];
    }

    private static string InWords(VoteOutcome outcome) => outcome switch
    {
        VoteOutcome.Adopted => "adopted",
        VoteOutcome.Rejected => "failed",
        VoteOutcome.NoQuorum => "no quorum",
        _ => "tied",
    };
}
