using System.Collections.Immutable;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Voting;
using static System.FormattableString;

namespace CalCities.Collab.Elections;

/// <summary>Lots, and declaring who is elected or whether a question carried.</summary>
public static class ResultRules
{
    /// <summary>A closed round's result in sentences, one for each race.</summary>
    public static ImmutableArray<string> Report(Election state, VotingRound round) =>
        state.Plan!.Question is { } question
            ? [Answer(question, state, round)]
            : [.. round.Races.Select(race => Outcome(state, round, race))];

    /// <summary>Why a closed round can't be declared; null if it can.</summary>
    public static Refusal? Against(Election state, VotingRound round)
    {
        if (state.Plan!.Question is not null)
            return null;
        if (round.IsEncrypted)
            return SecretRules.AgainstCounting(state.Plan, round) ?? SecretRefusals.NotCounted;
        if (round.Returned < state.Plan.Quorum)
            return ElectionRefusals.NoQuorum;
        return round.Races.Any(race => state.Count(round, race).Tie is not null) ? ElectionRefusals.LotDue : null;
    }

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
        if (Against(state, round) is { } refusal)
            return refusal;
        var results = state.Plan!.Question is null ? round.Races.Select(race => state.Count(round, race)).ToList() : [];
        return AndFinish(state, new ElectionEvent.Declared(
            c.Round, [.. results.SelectMany(one => one.Elected)], [.. results.SelectMany(one => one.Again)], Report(state, round), by));
    }

    internal static ElectionEvent Finished(Election state)
    {
        var plan = state.Plan!;
        var voted = state.Rounds.Select(round => round.Result).OfType<ElectionEvent.Declared>().ToList();
        var elected = state.Nominees.Where(nominee => nominee.State == NomineeState.Elected).ToList();
        var unopposed = from nominee in elected
                        where !voted.Exists(result => result.Elected.Contains(nominee.Number))
                        select $"{plan.Offices[nominee.Office].Title}: {nominee.Name} was elected without opposition.";
        var vacant = from office in plan.Offices.Index()
                     where state.SeatsLeft(office.Index) > 0
                     select Invariant($"{office.Item.Title}: {state.SeatsLeft(office.Index)} of {office.Item.Seats} left unfilled.");
        var report = voted.Count + elected.Count == 0
            ? "Canceled before anything was decided."
            : string.Join('\n', voted.SelectMany(result => result.Report).Concat(unopposed).Concat(vacant));
        ImmutableArray<ElectedOfficer> officers =
        [
            .. from nominee in elected
               let office = plan.Offices[nominee.Office]
               select new ElectedOfficer(nominee.Member, office.Role, office.Title, IsSole: office.Seats == 1),
        ];
        return new ElectionEvent.Finished(plan.Group, plan.Meeting, officers, plan.TermBegins, report);
    }

    /// <summary>It is over when every seat is filled, or when a vote has left no candidates for the others.</summary>
    private static Decision<ElectionEvent> AndFinish(Election state, ElectionEvent happened)
    {
        var after = state.After(happened);
        var isOver = after.Plan!.Question is not null || (after.TakesNominations
            ? Enumerable.Range(0, after.Plan.Offices.Length).All(office => after.SeatsLeft(office) == 0)
            : after.NextRaces().IsEmpty);
        return isOver ? Decision<ElectionEvent>.Accept(happened, Finished(after)) : happened;
    }

    private static string Outcome(Election state, VotingRound round, Race race)
    {
        var result = state.Count(round, race);
        var votes = result.Stages[0].Votes.OrderByDescending(one => one.Value)
            .Select(one => $"{state.NameOf(one.Key)} {ElectionResult.InWords(one.Value)}");
        var lots = round.Lots.Any(lot => lot.Office == race.Office) ? " A tie was settled by lot." : "";
        var outcome = result.Elected.IsEmpty ? "Nobody was elected." : $"Elected: {StageWords.Names(result.Elected, state.NameOf)}.";
        var counted = round.ContestOf(race, default).IsRanked ? "First choices" : "Votes";
        var blank = round.Returned > result.Cast ? Invariant($", {round.Returned - result.Cast} of them for no candidate") : "";
        return Invariant($"{state.Plan!.Offices[race.Office].Title}, round {round.Number}. Ballots: {round.Returned}{blank}. ")
            + $"{counted}: {string.Join("; ", votes)}.{lots} {outcome}";
    }

    private static string Answer(Question question, Election state, VotingRound round)
    {
        var (yes, no) = (Marked(Question.Yes), Marked(Question.No));
        var hasQuorum = state.Plan!.IsConsent || round.Returned >= state.Plan.Quorum;
        var outcome = !hasQuorum ? "Not adopted, for lack of a quorum"
            : question.IsCarried(yes, no, round.Electors.Count) ? "Adopted" : "Not adopted";
        return Invariant($"{outcome}. {round.Returned} of {round.Electors.Count} answered: ")
            + Invariant($"{yes} Yes, {no} No, {round.Returned - yes - no} withheld.");

        int Marked(int answer) => round.Piles[0].Where(pile => pile.Marks.Contains(answer)).Sum(pile => pile.Count);
    }
}
