using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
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

    /// <summary>What voters are left when a closing time is moved up, so that this is no way to close early.</summary>
    private static readonly TimeSpan LeastNotice = TimeSpan.FromDays(1);

    internal static Decision<ElectionEvent> Open(Election state, ElectionCommand.Open c, Byline by, DecisionContext context)
    {
        var plan = state.Plan!;
        if (state.Current is not null || c.Round != state.Rounds.Length + 1 || c.Round > MaxRounds)
            return ElectionRefusals.Changed;
        if (state.NextRaces() is not { IsEmpty: false } races)
            return ElectionRefusals.NoCandidates;
        if (plan.Meeting is { } meeting && context.GetFact<MeetingFact>(meeting.Stream) is not { IsNoticed: true })
            return ElectionRefusals.NotInSession;
        if (c.Closes <= context.Time || c.Closes - context.Time > Longest
            || (plan.Question is not null && plan.IsConsent == c.Closes.HasValue)
            || (plan.OnPaper && c.Closes.HasValue))
            return ElectionRefusals.BadDeadline;
        if (context.GetFact<GroupFact>(plan.Group.Stream) is not { HasEnded: false } group)
            return ElectionRefusals.NoSuchElection;
        var earlier = SecondVoteRules.Before(state, races, context);
        if (earlier.Exists(vote => vote.ByCity != plan.ByCity))
            return ElectionRefusals.OtherVoters;
        var second = SecondVoteRules.After(earlier, state, context);
        if (c.Closes < second?.Until)
            return ElectionRefusals.HeldOpen;
        var keeping = second?.Voters().Select(voter => voter.Elector) ?? [];
        var electors = ElectorsOf(plan, group, keeping.Concat(c.Electors.IsDefault ? [] : c.Electors));
        if (electors.Length < plan.Quorum || electors.Length > ElectionPlan.MaxElectors)
            return ElectionRefusals.BadQuorum;
        if (plan.IsSecret && SecretRules.ValidateOpening(state, races[0], electors.Length) is { } refusal)
            return refusal;
        return new ElectionEvent.Opened(c.Round, c.Closes, electors, races, by)
        {
            Roll = SecondVoteRules.RollOf(plan, electors, context),
            Second = second,
        };
    }

    internal static Decision<ElectionEvent> Cast(Election state, ElectionCommand.Cast c, Actor.Person by, DecisionContext context)
    {
        var plan = state.Plan!;
        if (state.Current is not { State: RoundState.Open } round || round.Number != c.Round || context.Time >= round.Closes)
            return ElectionRefusals.NotOpen;
        if (ElectorOf(plan, round, by, c.City, context) is not { } elector)
            return ElectionRefusals.NoVote;
        if (plan.IsSecret)
            return SecretRefusals.OnlyEncrypted;
        if (plan.OnPaper)
            return ElectionRefusals.OnPaper;
        if (round.Floor is not null)
            return ElectionRefusals.TakenInTheRoom;
        if (c.Marks.IsDefault || c.Marks.Length != round.Races.Length || !round.Races.Zip(c.Marks).All(one => Fits(one.First, one.Second))
            || (plan.IsConsent && c.Marks[0].IsEmpty))
            return ElectionRefusals.BadBallot;
        var alternate = ElectionRights.AsAlternate(by.Member, by.Profile, plan, round);
        if (SecondVoteRules.MustYield(plan, round, new(elector, alternate), context))
            return ElectionRefusals.VoteIsKept;
        var before = round.Ballots.GetValueOrDefault(elector);
        if (before is not null && before.Alternate == alternate
            && before.Marks.Zip(c.Marks).All(pair => pair.First.SequenceEqual(pair.Second)))
            return ElectionDecider.Unchanged;
        if (before is not null && plan.Question is not null)
            return ElectionRefusals.Final;
        var cast = new ElectionEvent.BallotCast(c.Round, elector, c.Marks, Byline.Of(by.Profile, plan.Group))
        {
            Alternate = alternate,
            Replaces = before?.Alternate == alternate ? null : before?.Alternate,
        };
        var isLastConsent = plan.IsConsent && round.Waiting.Count == 1;
        return isLastConsent ? Decision<ElectionEvent>.Accept(cast, new ElectionEvent.Closed(c.Round, [])) : cast;
    }

    /// <summary>Whose vote this person casts in the round; null if nobody's.</summary>
    internal static string? ElectorOf(ElectionPlan plan, VotingRound round, Actor.Person by, CityId? city, DecisionContext context)
    {
        var meeting = plan.Meeting is { } id ? context.GetFact<MeetingFact>(id.Stream) : null;
        var elector = ElectionRights.ElectorOf(by.Member, by.Profile, plan, meeting?.HandedVotes ?? [], round);
        if (elector is null || !round.Electors.Contains(elector))
            return null;
        return !plan.ByCity || (city?.Value == elector && HasVote(context.GetFact<CityFact>(city.Value.Stream), plan)) ? elector : null;
    }

    /// <summary>A reminder, or the close at the closing time. One for a round that is over, or for a replaced time, does nothing.</summary>
    internal static Decision<ElectionEvent> WhenDue(Election state, ElectionCommand due, DecisionContext context) =>
        (state.Current, due) switch
        {
            ({ Floor: not null }, _) => ElectionDecider.Unchanged,
            ({ WasCloseMoved: true, Secret: not { IsClosing: true } } moved, ElectionCommand.Close c)
                when context.Actor is Actor.Policy && c.Due != moved.Closes => ElectionDecider.Unchanged,
            ({ State: RoundState.Open } round, ElectionCommand.Close c) when c.Round == round.Number => Closing(round, context),
            ({ State: RoundState.Open } round, ElectionCommand.Remind c) when c.Round == round.Number =>
                new ElectionEvent.Reminded(c.Round),
            _ => ElectionDecider.Unchanged,
        };

    internal static Decision<ElectionEvent> Close(Election state, ElectionCommand.Close c, DecisionContext context)
    {
        if (state.Plan!.OnPaper)
            return ElectionRefusals.OnPaper;
        if (state.Current is { Floor: not null })
            return ElectionRefusals.TakenInTheRoom;
        if (state.Current is { State: RoundState.Open } round && context.Time < round.Closes
            && !round.Waiting.All(elector => HasLostVote(elector, state.Plan, context)))
            return ElectionRefusals.NotYet;
        if (state.Current is { State: RoundState.Open } held && held.Number == c.Round
            && SecondVoteRules.Awaited(state.Plan, held, context).Any(elector => !HasLostVote(elector, state.Plan, context)))
            return ElectionRefusals.HeldOpen;
        return WhenDue(state, c, context);
    }

    internal static Decision<ElectionEvent> MoveClose(Election state, ElectionCommand.MoveClose c, Byline by, DateTimeOffset now)
    {
        if (state.Current is not { State: RoundState.Open, Secret: not { IsClosing: true } } round || round.Number != c.Round
            || now >= round.Closes)
            return ElectionRefusals.Changed;
        if (c.Closes == round.Closes)
            return ElectionDecider.Unchanged;
        if (c.Closes <= now || c.Closes - now > Longest || state.Plan!.IsConsent || state.Plan.OnPaper || round.Floor is not null)
            return ElectionRefusals.BadDeadline;
        if (c.Closes < round.Closes && c.Closes - now < LeastNotice)
            return ElectionRefusals.TooSoon;
        if (round.IsHeldOpen(c.Closes))
            return ElectionRefusals.HeldOpen;
        if (Edits.WouldOverwrite(c.Replaces, ElectionCommand.MoveClose.Outline(round.Closes), ElectionCommand.MoveClose.Outline(c.Closes)))
            return ElectionRefusals.CloseMovedMeanwhile(round.Closes!.Value);
        return new ElectionEvent.CloseMoved(c.Round, c.Closes, by);
    }

    internal static Decision<ElectionEvent> EnterPapers(Election state, ElectionCommand.EnterPapers c, DecisionContext context)
    {
        if (state.Current is not { State: RoundState.Open } round || round.Number != c.Round || !state.Plan!.OnPaper)
            return ElectionRefusals.Changed;
        if (c.Piles.IsDefault || c.Piles.Length != round.Races.Length
            || !round.Races.Zip(c.Piles).All(one => Fit(one.First, one.Second, round.Electors.Count)))
            return ElectionRefusals.BadPapers;
        if (SecondVoteRules.AwaitsPapers(state.Plan, round, c.Piles.Min(piles => piles.Sum(pile => pile.Count)), context))
            return ElectionRefusals.HeldOpen;
        return new ElectionEvent.Closed(c.Round, c.Piles);
    }

    /// <summary>After the close the count is known, so one person can only ask. A second agrees by giving the same reason.</summary>
    internal static Decision<ElectionEvent> Void(Election state, ElectionCommand.VoidRound c, MemberId member, Byline by)
    {
        if (state.Current is not { } round || round.Number != c.Round)
            return ElectionRefusals.Changed;
        var reason = PlainText.Line(c.Reason);
        if (!PlainText.Fits(reason, MaxReasonLength))
            return ElectionRefusals.BadReason;
        if (round.IsCountKnown && round.VoidRequest?.Reason != reason)
            return new ElectionEvent.VoidRequested(c.Round, reason, member, by);
        return round.VoidRequest?.Member == member ? ElectionRefusals.NeedsSecondPerson : new ElectionEvent.Voided(c.Round, reason, by);
    }

    /// <summary>Encrypted ballots that arrived in time are checked first. <see cref="CloseWhenTimeIsUp"/> then tries again.</summary>
    private static ElectionEvent Closing(VotingRound round, DecisionContext context) =>
        round is { Secret: not null, Waiting.IsEmpty: false } && context.GetFact<BallotsWaiting>(context.To) is not null
            ? new ElectionEvent.CloseDelayed(round.Number, round.Closes < context.Time ? round.Closes.Value : context.Time)
            : new ElectionEvent.Closed(round.Number, []);

    /// <summary>
    /// A command can't read the facts of a division's 86 cities, so the officer's page lists them and each ballot checks its own. The same
    /// goes for who is present in a meeting.
    /// </summary>
    private static ImmutableArray<string> ElectorsOf(ElectionPlan plan, GroupFact group, IEnumerable<string> listed)
    {
        var named = listed.Where(id => StreamId.TryParse($"city/{id}", out _)).ToHashSet(StringComparer.Ordinal);
        if (plan.ByCity)
            return [.. named.Order(StringComparer.Ordinal)];
        var holders = group.Seats.Where(seat => seat.Value.Counts).Select(seat => seat.Key);
        return [.. plan.Meeting is null ? holders : holders.Where(named.Contains)];
    }

    private static bool HasVote(CityFact? city, ElectionPlan plan) =>
        city is { IsMember: true } && (plan.Group == GroupId.Assembly || city.Division == plan.Group);

    /// <summary>A city keeps its vote while it has no delegate, since it can name one. The command lists the cities to check.</summary>
    private static bool HasLostVote(string elector, ElectionPlan plan, DecisionContext context) => plan.ByCity
        ? context.GetFact<CityFact>(new CityId(elector).Stream) is { } city && !HasVote(city, plan)
        : context.GetFact<GroupFact>(plan.Group.Stream) is { } group && group.Seats.GetValueOrDefault(elector) is not { Counts: true };

    private static bool Fits(Race race, ImmutableArray<int> marks) => !marks.IsDefault && marks.All(race.Candidates.Contains)
        && marks.Distinct().Count() == marks.Length && marks.Length <= Contest.MaxMarksIn(race.Method, race.Seats);

    private static bool Fit(Race race, ImmutableArray<Pile> piles, int electors) => !piles.IsDefault
        && piles.All(pile => pile is { Count: > 0 } && Fits(race, pile.Marks)) && piles.Sum(pile => (long)pile.Count) <= electors;
}
