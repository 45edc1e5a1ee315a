using System.Collections.Immutable;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Elections;

/// <summary>Opening a round of voting, its ballots, and closing it.</summary>
public static class RoundRules
{
    public const int MaxReasonLength = 300;

    /// <summary>A deadlock of more ballots than this needs another election.</summary>
    private const int MaxRounds = 50;

    private static readonly TimeSpan Longest = TimeSpan.FromDays(90);

    internal static Decision<ElectionEvent> Open(Election state, ElectionCommand.Open c, Byline by, Circumstances given)
    {
        var plan = state.Plan!;
        if (state.Current is not null || c.Round != state.Rounds.Length + 1 || c.Round > MaxRounds)
            return ElectionRefusals.Changed;
        if (state.NextRaces() is not { IsEmpty: false } races)
            return ElectionRefusals.NoCandidates;
        if (plan.Meeting is { } meeting && given.Fact<MeetingFact>(meeting.Stream) is not { IsNoticed: true })
            return ElectionRefusals.NotInSession;
        if (c.Closes <= given.Time || c.Closes - given.Time > Longest || (plan.Question is not null && plan.IsConsent == c.Closes.HasValue)
            || (plan.OnPaper && c.Closes.HasValue))
            return ElectionRefusals.BadDeadline;
        if (given.Fact<GroupFact>(plan.Group.Stream) is not { HasEnded: false } group)
            return ElectionRefusals.NoSuchElection;
        var electors = ElectorsOf(plan, group, c.Electors);
        if (electors.Length < plan.Quorum || electors.Length > ElectionPlan.MaxElectors)
            return ElectionRefusals.BadQuorum;
        if (plan.IsSecret && SecretRules.AgainstOpening(state, races[0], electors.Length) is { } refusal)
            return refusal;
        return new ElectionEvent.Opened(c.Round, c.Closes, electors, races, by);
    }

    internal static Decision<ElectionEvent> Cast(Election state, ElectionCommand.Cast c, Actor.Person by, Circumstances given)
    {
        var plan = state.Plan!;
        if (state.Current is not { State: RoundState.Open } round || round.Number != c.Round || given.Time >= round.Closes)
            return ElectionRefusals.NotOpen;
        if (ElectorOf(plan, round, by, c.City, given) is not { } elector)
            return ElectionRefusals.NoVote;
        if (plan.IsSecret)
            return SecretRefusals.OnlyEncrypted;
        if (plan.OnPaper)
            return ElectionRefusals.OnPaper;
        if (c.Marks.IsDefault || c.Marks.Length != round.Races.Length || !round.Races.Zip(c.Marks).All(one => Fits(one.First, one.Second))
            || (plan.IsConsent && c.Marks[0].IsEmpty))
            return ElectionRefusals.BadBallot;
        var before = round.Ballots.GetValueOrDefault(elector);
        if (before is not null && before.Marks.Zip(c.Marks).All(pair => pair.First.SequenceEqual(pair.Second)))
            return ElectionDecider.Unchanged;
        if (before is not null && plan.Question is not null)
            return ElectionRefusals.Final;
        var cast = new ElectionEvent.BallotCast(c.Round, elector, c.Marks, Byline.Of(by.Standing, plan.Group));
        var isLastConsent = plan.IsConsent && round.Waiting.Count == 1;
        return isLastConsent ? Decision<ElectionEvent>.Accept(cast, new ElectionEvent.Closed(c.Round, [])) : cast;
    }

    /// <summary>Whose vote this person casts in the round; null if nobody's.</summary>
    internal static string? ElectorOf(ElectionPlan plan, VotingRound round, Actor.Person by, CityId? city, Circumstances given) =>
        ElectionRights.ElectorOf(by.Member, by.Standing, plan) is { } elector && round.Electors.Contains(elector)
        && (!plan.ByCity || IsMemberCity(elector, city, plan, given)) ? elector : null;

    /// <summary>A reminder, or the close at the closing time. One that comes for a round that is over does nothing.</summary>
    internal static Decision<ElectionEvent> WhenDue(Election state, ElectionCommand due, Circumstances given) => (state.Current, due) switch
    {
        ({ State: RoundState.Open } round, ElectionCommand.Close c) when c.Round == round.Number => Closing(round, given),
        ({ State: RoundState.Open } round, ElectionCommand.Remind c) when c.Round == round.Number => new ElectionEvent.Reminded(c.Round),
        _ => ElectionDecider.Unchanged,
    };

    internal static Decision<ElectionEvent> Close(Election state, ElectionCommand.Close c, Circumstances given)
    {
        if (state.Plan!.OnPaper)
            return ElectionRefusals.OnPaper;
        if (state.Current is { State: RoundState.Open, Waiting.IsEmpty: false } round && given.Time < round.Closes)
            return ElectionRefusals.NotYet;
        return WhenDue(state, c, given);
    }

    internal static Decision<ElectionEvent> EnterPapers(Election state, ElectionCommand.EnterPapers c)
    {
        if (state.Current is not { State: RoundState.Open } round || round.Number != c.Round || !state.Plan!.OnPaper)
            return ElectionRefusals.Changed;
        if (c.Piles.IsDefault || c.Piles.Length != round.Races.Length
            || !round.Races.Zip(c.Piles).All(one => Fit(one.First, one.Second, round.Electors.Count)))
            return ElectionRefusals.BadPapers;
        return new ElectionEvent.Closed(c.Round, c.Piles);
    }

    internal static Decision<ElectionEvent> Void(Election state, ElectionCommand.VoidRound c, Byline by)
    {
        if (state.Current?.Number != c.Round)
            return ElectionRefusals.Changed;
        var reason = PlainText.Line(c.Reason);
        return PlainText.Fits(reason, MaxReasonLength) ? new ElectionEvent.Voided(c.Round, reason, by) : ElectionRefusals.BadReason;
    }

    /// <summary>Encrypted ballots that arrived in time are checked first. <see cref="CloseWhenTimeIsUp"/> then tries again.</summary>
    private static ElectionEvent Closing(VotingRound round, Circumstances given) =>
        round is { Secret: not null, Waiting.IsEmpty: false } && given.Fact<BallotsWaiting>(given.To) is not null
            ? new ElectionEvent.CloseDelayed(round.Number, round.Closes < given.Time ? round.Closes.Value : given.Time)
            : new ElectionEvent.Closed(round.Number, []);

    /// <summary>
    /// A command can't read the facts of a division's 86 cities, so the officer's page lists them and each ballot checks its own. The same
    /// goes for who is present in a meeting.
    /// </summary>
    private static ImmutableArray<string> ElectorsOf(ElectionPlan plan, GroupFact group, ImmutableArray<string> listed)
    {
        var named = (listed.IsDefault ? [] : listed).Where(id => StreamId.TryParse($"city/{id}", out _)).ToHashSet(StringComparer.Ordinal);
        if (plan.ByCity)
            return [.. named.Order(StringComparer.Ordinal)];
        var holders = group.Seats.Where(seat => seat.Value.Counts).Select(seat => seat.Key);
        return [.. plan.Meeting is null ? holders : holders.Where(named.Contains)];
    }

    private static bool IsMemberCity(string elector, CityId? city, ElectionPlan plan, Circumstances given) =>
        city?.Value == elector && given.Fact<CityFact>(city.Value.Stream) is { IsMember: true } known
        && (plan.Group == GroupId.Assembly || known.Division == plan.Group);

    private static bool Fits(Race race, ImmutableArray<int> marks) => !marks.IsDefault && marks.All(race.Candidates.Contains)
        && marks.Distinct().Count() == marks.Length && marks.Length <= Contest.MaxMarksIn(race.Method, race.Seats);

    private static bool Fit(Race race, ImmutableArray<Pile> piles, int electors) => !piles.IsDefault
        && piles.All(pile => pile is { Count: > 0 } && Fits(race, pile.Marks)) && piles.Sum(pile => (long)pile.Count) <= electors;
}
