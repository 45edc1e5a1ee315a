using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Elections;

/// <summary>
/// One election for an office at a time, no acclamation that members couldn't see coming, and no office for a loser without another vote.
/// </summary>
public static class OfficeRules
{
    /// <summary>As long as the notice of a regular meeting.</summary>
    public const int NominationDays = 3;

    /// <summary>More than a candidate and one friend can cast.</summary>
    public const int LeastBallots = 3;

    private static readonly TimeSpan FullDay = TimeSpan.FromDays(1);

    /// <summary>From when unopposed candidates can be declared elected outside a meeting.</summary>
    public static DateTimeOffset AcclaimFrom(Election state) => state.NominationsAnnounced.AddDays(NominationDays);

    internal static ElectionFact FactOf(Election state, ElectionPlan plan) => new(plan.Group, plan.Meeting)
    {
        Offices = [.. OfficesOf(plan).Union(state.Rounds.SelectMany(round => round.Offices))],
        Nominees = state.Report is null ? NominationRules.Standing(state) : [],
        HasBegun = state.IsFrozen,
        HasEnded = state.Report is not null,
        Defeats = state.Report is null ? [] : [.. Defeats(state, state.Rounds)],
        Wins = state.Report is null ? [] : [.. Wins(state)],
    };

    /// <summary>Judges a step that the election's own rules allow. Voiding and ending are never refused: they free the offices.</summary>
    internal static Refusal? Validate(Election state, ElectionEvent step, DecisionContext context)
    {
        var plan = (step as ElectionEvent.Planned)?.Plan ?? state.Plan!;
        if (plan.Question is not null || context.GetFact<GroupFact>(plan.Group.Stream) is not { HasEnded: false } group)
            return null;
        return step switch
        {
            ElectionEvent.Planned => ValidateTaking(OfficesOf(plan).Except(OfficesOf(state.Plan)), group, context),
            ElectionEvent.Opened e => ValidateTaking(e.Races.Select(race => state.OfficeOf(race.Office).AsElective()), group, context),
            ElectionEvent.BallotCast or ElectionEvent.SecretBallotCast or ElectionEvent.Closed { Papers.IsEmpty: false } =>
                ValidateTaking(state.Current!.Offices, group, context),
            ElectionEvent.Acclaimed e => ValidateAcclaiming(state, [.. e.Nominees.Select(one => CandidacyOf(state, one))], group, context),
            ElectionEvent.Declared e => ValidateDeclaring(state, [.. e.Elected.Select(one => CandidacyOf(state, one))], group, context),
            _ => null,
        };
    }

    private static Refusal? ValidateAcclaiming(Election state, List<Candidacy> winners, GroupFact group, DecisionContext context)
    {
        if (ValidateFilling(winners, group, context) is { } refusal)
            return refusal;
        if (group.Defeats.Concat(Defeats(state, state.Rounds)).Any(defeat => winners.Exists(defeat.IsSameAs)))
            return ElectionRefusals.NeedsVote;
        var meeting = state.Plan!.Meeting is { } id ? context.GetFact<MeetingFact>(id.Stream) : null;
        var isBeforeTheMembers = meeting is { IsNoticed: true, HasQuorum: true };
        return isBeforeTheMembers || context.Time >= AcclaimFrom(state) ? null : ElectionRefusals.NominationsStillOpen;
    }

    /// <summary>A round that elected nobody is no defeat for the next one, but a voided one is.</summary>
    private static Refusal? ValidateDeclaring(Election state, List<Candidacy> winners, GroupFact group, DecisionContext context)
    {
        if (ValidateFilling(winners, group, context) is { } refusal)
            return refusal;
        var defeats = group.Defeats.Concat(Defeats(state, state.Rounds.Where(round => round.State == RoundState.Voided)));
        var overturnsDefeat = defeats.Any(defeat => winners.Exists(defeat.IsSameAs));
        return overturnsDefeat && !IsFullVote(state.Plan!, state.Current!) ? ElectionRefusals.NeedsFullVote : null;
    }

    /// <summary>Two plans that are saved at the same moment both pass. So nobody is elected until the group has put one first.</summary>
    private static Refusal? ValidateFilling(List<Candidacy> winners, GroupFact group, DecisionContext context)
    {
        if (ValidateTaking(winners.Select(winner => winner.Office), group, context) is { } refusal)
            return refusal;
        return winners.TrueForAll(winner => FirstClaimOn(winner.Office, group) is not null) ? null : ElectionRefusals.PlanNotNoted;
    }

    private static Refusal? ValidateTaking(IEnumerable<ElectiveOffice> offices, GroupFact group, DecisionContext context) =>
        offices.Any(office => FirstClaimOn(office, group) is { } first && first.Election.Stream != context.To)
            ? ElectionRefusals.AnotherElection
            : null;

    private static OfficeClaim? FirstClaimOn(ElectiveOffice office, GroupFact group) =>
        group.Claims.FirstOrDefault(claim => claim.Office.IsSameAs(office));

    /// <summary>The plan's quorum isn't enough, since whoever plans an election chooses it.</summary>
    private static bool IsFullVote(ElectionPlan plan, VotingRound round) =>
        (round.Returned >= LeastBallots && 2 * round.Returned > round.Electors.Count)
        || (plan.Meeting is null && round.Closes - round.OpenedAt >= FullDay);

    /// <summary>Who was on the ballot when a round closed with a quorum, and isn't elected. Renaming the office doesn't hide it.</summary>
    private static IEnumerable<Candidacy> Defeats(Election state, IEnumerable<VotingRound> rounds) =>
        from round in rounds
        where round.HasClosed && round.HasQuorum(state.Plan!)
        from race in round.Races.Zip(round.Offices)
        from number in race.First.Candidates.Except(round.Withdrawn)
        let now = CandidacyOf(state, number)
        where !state.Nominees.Any(one => (one.Member, one.Office, one.State) == (now.Member, race.First.Office, NomineeState.Elected))
        from defeat in new[] { now, now with { Office = race.Second } }.Distinct()
        select defeat;

    /// <summary>For the office that the ballot named, so that renaming one doesn't turn it into a win of another.</summary>
    private static IEnumerable<Candidacy> Wins(Election state) =>
        from round in state.Rounds
        where IsFullVote(state.Plan!, round)
        from race in round.Races.Zip(round.Offices)
        from number in race.First.Candidates.Intersect(round.Result?.Elected ?? [])
        select new Candidacy(state.Find(number)!.Member, race.Second);

    private static Candidacy CandidacyOf(Election state, int number)
    {
        var nominee = state.Find(number)!;
        return new(nominee.Member, state.OfficeOf(nominee.Office).AsElective());
    }

    private static IEnumerable<ElectiveOffice> OfficesOf(ElectionPlan? plan) => (plan?.Offices ?? []).Select(office => office.AsElective());
}
