using CalCities.Collab.Ledger;
using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Elections;

/// <summary>An election's entries in the ledger: each round as it opens, and the certified result. None says who voted how.</summary>
internal sealed class ElectionEntries : ILedgerSource
{
    public string StreamType => "election";

    public static string ResultOf(ElectionId election) => $"{election.Stream}/result";

    public async Task<LedgerEntry?> EntryOf(Recorded<object> recorded, PastViews views)
    {
        if (recorded.Event is not (ElectionEvent.Opened or ElectionEvent.Voided or ElectionEvent.Finished)
            || await views.After<ElectionVisibility, Election, ElectionEvent>(recorded) is not { Plan: { } plan } election)
            return null;
        var (id, name) = (new ElectionId(recorded.Stream.Key), $"{election.GroupName}, {plan.Title}");
        var round = Invariant($"{recorded.Stream}/round/{election.Rounds.Length}");
        LedgerEntry entry = recorded.Event switch
        {
            ElectionEvent.Opened e =>
                new(EntryKind.ElectionOpened, round, Invariant($"{name}: round {e.Round} opened"), Terms(id, election, e), recorded.Time),
            ElectionEvent.Voided e =>
                new(EntryKind.RoundVoided, round, Invariant($"{name}: round {e.Round} voided"),
                    ResultRules.Voided(election, election.Rounds[^1]), recorded.Time),
            _ => Certified(election, new(EntryKind.ElectionCertified, ResultOf(id), $"{name}: result", [], recorded.Time)),
        };
        return entry with { Address = $"/elections/{id}" };
    }

    private static ImmutableArray<string> Terms(ElectionId id, Election election, ElectionEvent.Opened opened)
    {
        var plan = election.Plan!;
        var voters = Invariant($"{(plan.ByCity ? "Cities" : "Members")} who may vote: {opened.Electors.Length}.");
        if (plan.Question is { } question)
            return [question.Text, plan.Terms, voters];
        var races = from race in opened.Races
                    select Invariant($"{election.OfficeOf(race.Office).Title}. Seats: {race.Seats}. {ElectionWords.Of(race.Method)}. ")
                        + $"Candidates: {string.Join("; ", race.Candidates.Select(election.NameOf))}.";
        if (opened.OnFloor is true)
            return [.. races, voters, "The vote is taken in the meeting, by voice, hands or roll call."];
        if (!plan.IsSecret)
            return [.. races, voters];
        var fingerprint = BeleniosElection.Read(SecretBallots.ElectionJson(id, election, election.Rounds[^1])).Fingerprint;
        return [.. races, voters, $"Ballots are secret. With the inspectors’ keys, the election has the fingerprint {fingerprint}."];
    }

    private static LedgerEntry Certified(Election election, LedgerEntry entry)
    {
        var (plan, report) = (election.Plan!, election.Report!.Split('\n').Concat(election.Corrections));
        var rounds = election.Rounds.Where(round => round.Result is not null).ToList();
        if (plan.Question is { } question)
            return entry with { Text = [question.Text, .. report], Votes = [.. rounds.Select(round => Counted(plan, round))] };
        var files = from round in rounds
                    where round.ArchiveHash is not null
                    select Invariant($"Round {round.Number} was secret. Its .bel file has the SHA-256 {round.ArchiveHash}.");
        // A voice vote has nothing to recount.
        var races = rounds.Where(round => round.Floor?.Counted?.Winner is null)
            .SelectMany(round => round.Races, (round, race) => Counted(election, round, race));
        return entry with { Text = [.. report, .. files], Races = [.. races] };
    }

    private static CountedRace Counted(Election election, VotingRound round, Race race)
    {
        var contest = round.ContestOf(race, election.Plan!.Ties);
        var counted = new CountedRace(Invariant($"{election.OfficeOf(race.Office).Title}, round {round.Number}"), contest,
            [.. contest.Candidates.Select(election.NameOf)], [], [.. round.Result!.Elected.Intersect(race.Candidates)]);
        if (round.Secret?.Totals is not { } totals)
            return counted with { Piles = round.PilesOf(race) };
        var votes = contest.Candidates.Select(candidate => totals.Votes[race.Candidates.IndexOf(candidate)]);
        return counted with { Totals = new(election.Count(round, race).Cast, [.. votes], totals.ArchiveHash) };
    }

    private static CountedVote Counted(ElectionPlan plan, VotingRound round)
    {
        var tally = ResultRules.TallyOf(plan, round);
        return new("Written ballot", VoteResult.Of(tally.Rule, tally.Count), []);
    }
}
