using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Elections;

/// <summary>Lots, and declaring who is elected or whether a question carried.</summary>
public static class ResultRules
{
    private const string SecondVoteDecided = "This was decided in a second vote, which takes the place of an earlier one.";

    /// <summary>A closed round's result in sentences, one for each race.</summary>
    public static ImmutableArray<string> Report(Election state, VotingRound round) =>
        state.Plan!.Question is null ? [.. round.Races.Select(race => Outcome(state, round, race))] : [Answer(state.Plan, round)];

    /// <summary>Who voided a round and why, and then its count if it had one.</summary>
    public static ImmutableArray<string> Voided(Election state, VotingRound round)
    {
        var authors = round.VoidRequest is { } first ? $"{first.By.DisplayName} and by {round.VoidedBy}" : round.VoidedBy;
        var voided = Invariant($"Round {round.Number} was voided {(round.HasClosed ? "after" : "before")} the close by {authors}. ")
            + $"Reason: {round.VoidedFor}";
        if (round is { HasClosed: false, Floor: not null })
            return [voided];
        if (!round.HasClosed || round.IsEncrypted)
            return [voided, Invariant($"Ballots that were cast and never counted: {round.Returned}.")];
        var counts = round.Races.Select(race =>
            state.Plan!.Question is null ? Votes(state, round, race) : Answers(TallyOf(state.Plan, round)));
        return [voided, .. counts.Select(count => $"Voided count, which decides nothing. {count}")];
    }

    /// <summary>A closed written ballot like any other vote. An abstention counts toward the quorum.</summary>
    public static Tally TallyOf(ElectionPlan plan, VotingRound round)
    {
        var (yes, no, electors) = (Marked(Question.Yes), Marked(Question.No), round.Electors.Count);
        var threshold = plan.Question!.Rule switch
        {
            QuestionRule.Unanimous => new(VoteBase.Seats, Fraction.All, Exceed: false, Abstentions.Ignored),
            QuestionRule.TwoThirds => Threshold.TwoThirds,
            _ => Threshold.Majority,
        };
        var rule = VotingRule.Of(threshold, QuorumRule.Fixed(plan.IsConsent ? 0 : plan.Quorum), "");
        // The stricter of the two requirements decides. A fixed number is stated as a share of the seats, which any receipt can recount.
        if (plan.LeastYes > threshold.Needed(yes + no))
        {
            var least = new Threshold(VoteBase.Seats, new(plan.LeastYes, electors), Exceed: false, Abstentions.Ignored);
            rule = rule with { Threshold = least, Cite = "a majority of the quorum, Corp. Code 5034" };
        }

        return Tally.Of(rule, new Count(yes, no, round.Returned - yes - no, 0, 0, 0, electors - round.Returned, 0));

        int Marked(int answer) => round.Piles[0].Where(pile => pile.Marks.Contains(answer)).Sum(pile => pile.Count);
    }

    /// <summary>Why a closed round can't be declared; null if it can.</summary>
    public static Refusal? Validate(Election state, VotingRound round)
    {
        if (state.Plan!.Question is not null)
            return null;
        if (round.IsEncrypted)
            return SecretRules.ValidateCounting(state.Plan, round) ?? SecretRefusals.NotCounted;
        if (!round.HasQuorum(state.Plan))
            return ElectionRefusals.NoQuorum;
        return round.Races.Any(race => state.Count(round, race).Tie is not null) ? ElectionRefusals.LotDue : null;
    }

    /// <summary>The offices of a plan that another election's winners are to take on the same day.</summary>
    public static IEnumerable<string> AlsoFilledBy(Election other, ElectionPlan plan) =>
        from office in plan.Offices
        where other.Plan!.TermBegins == plan.TermBegins
        where Winners(other).Any(winner => string.Equals(winner.Title, office.Title, StringComparison.OrdinalIgnoreCase))
        select office.Title;

    internal static Decision<ElectionEvent> Acclaim(Election state, ElectionCommand.Acclaim c, Byline by) =>
        c.Nominees.IsDefaultOrEmpty || !c.Nominees.SequenceEqual(state.Unopposed())
            ? ElectionRefusals.Changed
            : AndFinish(state, new ElectionEvent.Acclaimed(c.Nominees, by));

    internal static Decision<ElectionEvent> EnterLot(Election state, ElectionCommand.EnterLot c, Byline by)
    {
        if (state.Current is not { State: RoundState.Closed, IsEncrypted: false } round || round.Number != c.Round
            || round.Races.FirstOrDefault(one => one.Office == c.Office) is not { } race
            || round.ContestOf(race, state.Plan!.Ties).Lots.Length != c.Lot
            || state.Count(round, race).Tie?.Among.Contains(c.Drawn) != true)
            return ElectionRefusals.Changed;
        return new ElectionEvent.LotEntered(c.Round, c.Office, c.Drawn, by);
    }

    internal static Decision<ElectionEvent> Declare(Election state, ElectionCommand.Declare c, Byline by)
    {
        if (state.Current is not { State: RoundState.Closed } round || round.Number != c.Round)
            return ElectionRefusals.Changed;
        if (Validate(state, round) is { } refusal)
            return refusal;
        var results = state.Plan!.Question is null ? round.Races.Select(race => state.Count(round, race)).ToList() : [];
        return AndFinish(state, new ElectionEvent.Declared(
            c.Round, [.. results.SelectMany(one => one.Elected)], [.. results.SelectMany(one => one.Again)], Report(state, round), by));
    }

    /// <param name="last">The step that ends it, if there is one. A meeting's minutes have had every earlier step.</param>
    internal static ElectionEvent Finished(Election state, ElectionEvent? last = null)
    {
        var plan = state.Plan!;
        var voted = state.Rounds.Select(round => round.Result).OfType<ElectionEvent.Declared>().ToList();
        var elected = state.Nominees.Where(nominee => nominee.State == NomineeState.Elected).ToList();
        var unopposed = elected.Where(nominee => !voted.Exists(result => result.Elected.Contains(nominee.Number))).ToList();
        var voided = state.Rounds.Where(round => round is { State: RoundState.Voided, IsVote: true })
            .SelectMany(round => Voided(state, round)).ToList();
        var finished = new ElectionEvent.Finished(plan.Group, plan.Meeting, Winners(state), plan.TermBegins, ReportOf(voted, unopposed));
        return plan.Meeting is null ? finished : finished with
        {
            ForMinutes = ReportOf(
                voted.Where(result => result == last),
                unopposed.Where(one => last is ElectionEvent.Acclaimed e && e.Nominees.Contains(one.Number))),
            Winners = [.. finished.Officers.Zip(elected, (officer, nominee) => new OfficeWinner(officer, nominee.Name, plan.TermBegins))],
        };

        string ReportOf(IEnumerable<ElectionEvent.Declared> rounds, IEnumerable<Nominee> acclaimed)
        {
            var vacant = from one in plan.OfficesById()
                         where state.SeatsLeft(one.Id) > 0
                         select Invariant($"{one.Office.Title}: {state.SeatsLeft(one.Id)} of {one.Office.Seats} left unfilled.");
            var outcome = voted.Count + elected.Count > 0
                ? rounds.SelectMany(result => result.Report).Concat(acclaimed.Select(one => Unopposed(state, one))).Concat(vacant)
                : [voided.Count > 0 ? "Ended without a decision after the vote was voided." : "Canceled before anything was decided."];
            return string.Join('\n', outcome.Concat(ReplacesVote(state) ? [SecondVoteDecided] : []).Concat(voided));
        }
    }

    /// <summary>Someone was elected in a round that repeated a meeting's vote.</summary>
    internal static bool ReplacesVote(Election state) => state.Rounds.Any(round => round.Second is { IsRunoff: false })
        && state.Rounds.Any(round => round is { Second: not null, Result.Elected.IsEmpty: false });

    internal static string Unopposed(Election state, Nominee nominee) =>
        $"{state.OfficeOf(nominee.Office).Title}: {nominee.Name} was elected without opposition.";

    internal static ImmutableArray<ElectedOfficer> Winners(Election state) =>
    [
        .. from nominee in state.Nominees
           where nominee.State == NomineeState.Elected
           let office = state.OfficeOf(nominee.Office)
           select new ElectedOfficer(nominee.Member, office.Role, office.Title, IsSole: office.Seats == 1),
    ];

    /// <summary>It is over when every seat is filled, or when a vote has left no candidates for the others.</summary>
    private static Decision<ElectionEvent> AndFinish(Election state, ElectionEvent happened)
    {
        var after = state.After(happened);
        var isOver = after.Plan!.Question is not null || (after.TakesNominations
            ? after.Plan.OfficesById().All(office => after.SeatsLeft(office.Id) == 0)
            : after.NextRaces().IsEmpty);
        return isOver ? Decision<ElectionEvent>.Accept(happened, Finished(after, happened)) : happened;
    }

    private static string Outcome(Election state, VotingRound round, Race race)
    {
        var elected = state.Count(round, race).Elected;
        var lots = round.Lots.Any(lot => lot.Office == race.Office) ? " A tie was settled by lot." : "";
        var outcome = elected.IsEmpty ? "Nobody was elected." : $"Elected: {StageWords.Names(elected, state.NameOf)}.";
        return $"{Votes(state, round, race)}{lots} {outcome}";
    }

    private static string Votes(Election state, VotingRound round, Race race)
    {
        if (round.Floor is not null)
            return FloorWords.CountOf(state, round);
        var result = state.Count(round, race);
        var isRanked = round.ContestOf(race, default).IsRanked;
        // First choices alone would read as a miscount where a later stage decided.
        var counts = isRanked && result.Stages.Length > 1
            ? Invariant($"Deciding count, stage {result.Stages.Length}: {Of(result.Stages[^1].Votes)}. ")
                + $"First choices: {Of(result.Stages[0].Votes)}"
            : $"{(isRanked ? "First choices" : "Votes")}: {Of(result.Stages[0].Votes)}";
        var withdrawn = race.Candidates.Intersect(round.Withdrawn).Select(one => $" {state.NameOf(one)} had withdrawn.");
        var forNobody = ForNobody(round, race, result.Cast) is > 0 and var count ? Invariant($", {count} of them for no candidate") : "";
        return Invariant($"{state.OfficeOf(race.Office).Title}, round {round.Number}. Ballots: {round.Returned}{forNobody}. ")
            + $"{counts}.{string.Concat(withdrawn)}";

        string Of(IEnumerable<KeyValuePair<int, long>> votes) => string.Join(
            "; ", votes.OrderByDescending(one => one.Value).Select(one => $"{state.NameOf(one.Key)} {ElectionResult.InWords(one.Value)}"));
    }

    /// <summary>Ballots that are blank or spoiled, or that name only candidates who withdrew. A secret round has only its totals.</summary>
    private static int ForNobody(VotingRound round, Race race, int cast) => round.Secret is not null
        ? round.Returned - cast
        : round.Returned - round.PilesOf(race).Where(pile => !pile.IsSpoiled && pile.Marks.Except(round.Withdrawn).Any())
            .Sum(pile => pile.Count);

    private static string Answer(ElectionPlan plan, VotingRound round)
    {
        var tally = TallyOf(plan, round);
        return tally.Outcome switch
        {
            VoteOutcome.Adopted => $"Adopted. {Answers(tally)}",
            VoteOutcome.NoQuorum => $"Not adopted, for lack of a quorum. {Answers(tally)}",
            _ when tally.Count.Yes > tally.Count.No && tally.Needed == plan.LeastYes =>
                Invariant($"Not adopted. {Answers(tally)} It needed {plan.LeastYes} Yes, a majority of the quorum of {plan.Quorum}."),
            _ => $"Not adopted. {Answers(tally)}",
        };
    }

    private static string Answers(Tally tally) => Invariant(
        $"{tally.Present} of {tally.Count.Seats} answered: {tally.Count.Yes} Yes, {tally.Count.No} No, {tally.Count.Abstain} Abstain.");
}
