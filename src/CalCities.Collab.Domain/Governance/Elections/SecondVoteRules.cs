using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;

namespace CalCities.Collab.Elections;

/// <summary>Officers keep the roll, so it can't decide who takes part when a meeting votes on an office again.</summary>
public static class SecondVoteRules
{
    /// <summary>Time to read a notice and vote. It is short, since someone who went home unnoticed must not stop the meeting.</summary>
    public const int LeastMinutes = 10;

    /// <summary>For so long, moving the second vote to another meeting or out of any changes nothing.</summary>
    private static readonly TimeSpan SameDay = TimeSpan.FromDays(1);

    /// <summary>The votes that a round about these races would follow, the first one first.</summary>
    internal static List<EarlierVote> Before(Election state, ImmutableArray<Race> races, DecisionContext context)
    {
        var plan = state.Plan!;
        var offices = plan.Question is null ? races.Select(race => state.OfficeOf(race.Office).AsElective()) : [];
        var votes = Recent(OfOthers(context).Concat(EarlierVotes.In(state).Votes), [.. offices], plan.Meeting, context);
        return [.. votes.Where(vote => vote.HasClosed || vote.ByCity == plan.ByCity).OrderBy(vote => vote.OpenedAt)];
    }

    /// <summary>The recent votes for an office in the group's elections, and on the floor of its other meetings.</summary>
    internal static IEnumerable<EarlierVote> OfOthers(ElectiveOffice office, MeetingId meeting, DecisionContext context) =>
        Recent(OfOthers(context), [office], meeting, context).Where(vote => !vote.ByCity || vote.HasClosed);

    /// <summary>An office that was just voted on is not filled around a second vote: by acclamation, or by retitling another.</summary>
    internal static Refusal? ValidateBypassing(Election state, ElectionEvent step, DecisionContext context)
    {
        var votes = step switch
        {
            ElectionEvent.Acclaimed e =>
                Before(state, state.NextRaces().RemoveAll(race => !race.Candidates.Any(e.Nominees.Contains)), context),
            ElectionEvent.Planned e when state.IsFrozen => Recent(OfOthers(context), [.. Retitled(state, e.Plan)], e.Plan.Meeting, context),
            _ => [],
        };
        return votes.Any(vote => vote.HasClosed) ? ElectionRefusals.JustVotedOn : null;
    }

    /// <summary>Null if there was no earlier vote. Only a check-out after the last vote that she could take part in counts.</summary>
    internal static SecondVote? After(List<EarlierVote> earlier, Election state, DecisionContext context)
    {
        if (earlier.Count == 0)
            return null;
        var (plan, checkOuts) = (state.Plan!, CheckOuts(state.Plan!, context));
        var keeps = earlier.SelectMany(vote => vote.Voters
            .Where(voter => vote.Meeting != plan.Meeting || !HasCheckedOut(checkOuts, plan, voter, vote.Line))).Distinct().ToList();
        var isRunoff = earlier.TrueForAll(vote =>
            vote.State == RoundState.Declared && state.Rounds.Any(round => round.OpenedAt == vote.OpenedAt));
        return new(
            [.. keeps.Where(voter => voter.Alternate is null).Select(voter => voter.Elector).Order(StringComparer.Ordinal)],
            [.. keeps.Where(voter => voter.Alternate is not null)], [.. earlier.SelectMany(vote => vote.Voters).Except(keeps)],
            context.Time.AddMinutes(LeastMinutes), isRunoff);
    }

    /// <summary>Null outside a meeting.</summary>
    internal static OpeningRoll? RollOf(ElectionPlan plan, ImmutableArray<string> electors, DecisionContext context)
    {
        if (plan.Meeting is not { } meeting)
            return null;
        var moves = MovesIn(plan, context);
        var alternates = moves.Alternates.ToLookup(sitter => SeatOf(plan, sitter), StringComparer.Ordinal);
        var voters = from elector in electors
                     from alternate in alternates[SeatOf(plan, elector)].Take(1)
                     select new SeatVoter(elector, alternate.Member);
        return new(meeting, moves.Line, [.. voters]);
    }

    /// <summary>The electors for whom it stays open: someone who keeps that vote hasn't used it, and hasn't checked out.</summary>
    internal static IEnumerable<string> Awaited(ElectionPlan plan, VotingRound round, DecisionContext context) =>
        Entitled(plan, round, context).Where(voter => round.VoterOf(voter.Elector) is not { } cast || round.Second!.Precedes(voter, cast))
            .Select(voter => voter.Elector).Distinct(StringComparer.Ordinal);

    /// <summary>Paper ballots have no names, so only their number can show that everyone has voted.</summary>
    internal static bool AwaitsPapers(ElectionPlan plan, VotingRound round, int papers, DecisionContext context)
    {
        if (!round.IsHeldOpen(context.Time))
            return false;
        var gone = round.Second!.Voters().Select(voter => voter.Elector).Except(Awaited(plan, round, context), StringComparer.Ordinal);
        return papers < round.Electors.Except(gone).Count;
    }

    /// <summary>An alternate can't replace the ballot of someone with a better right, or cast a secret one ahead of hers.</summary>
    internal static bool MustYield(ElectionPlan plan, VotingRound round, SeatVoter voter, DecisionContext context)
    {
        if (round.Second is not { } second || voter.Alternate is null)
            return false;
        if (round.VoterOf(voter.Elector) is { } cast)
            return second.Precedes(cast, voter);
        return plan.IsSecret
            && Entitled(plan, round, context).Any(other => other.Elector == voter.Elector && second.Precedes(other, voter));
    }

    private static ImmutableArray<EarlierVote> OfOthers(DecisionContext context) => context.GetFact<EarlierVotes>(context.To)?.Votes ?? [];

    private static IEnumerable<EarlierVote> Recent(
        IEnumerable<EarlierVote> votes, List<ElectiveOffice> offices, MeetingId? meeting, DecisionContext context) =>
        from vote in votes
        where vote.Meeting == meeting || context.Time - vote.OpenedAt < SameDay
        where vote.Offices.Any(office => offices.Exists(office.IsSameAs))
        select vote;

    private static IEnumerable<ElectiveOffice> Retitled(Election state, ElectionPlan plan) =>
        from one in plan.OfficesById()
        let office = one.Office.AsElective()
        where !office.IsSameAs(state.OfficeOf(one.Id).AsElective())
        select office;

    /// <summary>Those who keep their vote and haven't checked out, while the round is held open for them.</summary>
    private static IEnumerable<SeatVoter> Entitled(ElectionPlan plan, VotingRound round, DecisionContext context)
    {
        if (!round.IsHeldOpen(context.Time))
            return [];
        var checkOuts = CheckOuts(plan, context);
        return round.Second!.Voters()
            .Where(voter => round.Electors.Contains(voter.Elector) && !HasCheckedOut(checkOuts, plan, voter, round.Roll?.Line ?? 0));
    }

    private static RollMoves MovesIn(ElectionPlan plan, DecisionContext context) =>
        (plan.Meeting is { } meeting ? context.GetFact<MeetingFact>(meeting.Stream)?.Moves : null) ?? RollMoves.None;

    private static ILookup<(string Seat, MemberId? Alternate), long> CheckOuts(ElectionPlan plan, DecisionContext context) =>
        MovesIn(plan, context).CheckOuts.ToLookup(
            one => (SeatOf(plan, one.Who), one.Who.Member == one.Who.Seat ? (MemberId?)null : one.Who.Member), one => one.Line);

    private static bool HasCheckedOut(
        ILookup<(string Seat, MemberId? Alternate), long> checkOuts, ElectionPlan plan, SeatVoter voter, long since) =>
        checkOuts[(SeatOf(plan, voter.Elector), voter.Alternate)].Any(line => line > since);

    /// <summary>Where cities vote, a seat is known by the city that appointed it. A division has none, so its cities all stay.</summary>
    private static string SeatOf(ElectionPlan plan, Sitter sitter) => plan.ByCity ? sitter.By?.Value ?? "" : sitter.Seat.Value;

    private static string SeatOf(ElectionPlan plan, string elector) => plan.ByCity ? Appointer.Of(new CityId(elector)).Value : elector;
}
