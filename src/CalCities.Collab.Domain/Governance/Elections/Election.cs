using CalCities.Collab.Groups;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Elections;

public enum NomineeState
{
    Nominated = 0,
    Accepted = 1,
    Withdrawn = 2,
    Elected = 3,
}

public sealed record Nominee(int Number, int Office, MemberId Member, string Name, bool IsSlate, string Statement, NomineeState State)
{
    /// <summary>Set where an officer entered the nomination or its answer in a meeting.</summary>
    public FloorNomination? Floor { get; init; }

    public bool IsRemoved => Floor is { IsRemoved: true };
}

public enum RoundState
{
    Open = 0,
    Closed = 1,
    Declared = 2,
    Voided = 3,
}

/// <summary>
/// One round of voting. Ballots are by elector; <see cref="ElectionVisibility"/> takes out those that a viewer may not see.
/// </summary>
public sealed record VotingRound(
    int Number, RoundState State, DateTimeOffset? Closes, ImmutableSortedSet<string> Electors, ImmutableArray<Race> Races,
    ImmutableSortedSet<string> Waiting, ImmutableSortedDictionary<string, ElectionEvent.BallotCast> Ballots)
{
    /// <summary>For each race, all that was cast, without names. Empty until the close.</summary>
    public ImmutableArray<ImmutableArray<Pile>> Piles { get; init; } = [];

    /// <summary>Those who had withdrawn at the close.</summary>
    public ImmutableArray<int> Withdrawn { get; init; } = [];

    public ImmutableArray<ElectionEvent.LotEntered> Lots { get; init; } = [];

    public ElectionEvent.Declared? Result { get; init; }

    public string VoidedFor { get; init; } = "";

    /// <summary>How many ballots have come back.</summary>
    public int Returned { get; init; }

    /// <summary>Set where ballots are encrypted. Such a round has no <see cref="Ballots"/> and no <see cref="Piles"/>.</summary>
    public SecretRound? Secret { get; init; }

    /// <summary>Set once someone has asked to void it after the close.</summary>
    public ElectionEvent.VoidRequested? VoidRequest { get; init; }

    /// <summary>Who voided it, or was the second to.</summary>
    public string VoidedBy { get; init; } = "";

    /// <summary>It stays true if the round is voided afterward.</summary>
    public bool HasClosed { get; init; }

    public bool WasCloseMoved { get; init; }

    public DateTimeOffset OpenedAt { get; init; }

    /// <summary>For each race, its office as the ballot named it at the opening. Empty for a question.</summary>
    public ImmutableArray<ElectiveOffice> Offices { get; init; } = [];

    /// <summary>Set where it opened in a meeting.</summary>
    public OpeningRoll? Roll { get; init; }

    /// <summary>Set where it follows a meeting's vote for one of its offices.</summary>
    public SecondVote? Second { get; init; }

    /// <summary>Those who cast a ballot that was someone else's to cast at the opening.</summary>
    public ImmutableArray<SeatVoter> LateVoters { get; init; } = [];

    /// <summary>Set where the vote is by voice, hands or spoken roll call. Such a round has no <see cref="Ballots"/>.</summary>
    public FloorVote? Floor { get; init; }

    /// <summary>Someone has seen how the vote stands, so one person can't void it.</summary>
    public bool IsCountKnown => HasClosed || Floor is { HasEntry: true };

    /// <summary>False for a round in the room of which nothing was entered: it only closed the nominations.</summary>
    public bool IsVote => Floor is not { HasEntry: false };

    /// <summary>The SHA-256 of a secret round's .bel file, in lowercase hexadecimal, once it is counted.</summary>
    public string? ArchiveHash => Secret?.Totals?.ArchiveHash;

    /// <summary>A secret round can't be counted before the inspectors have decrypted its sum.</summary>
    public bool IsEncrypted => Secret is { Totals: null };

    public Contest ContestOf(Race race, TieBreak ties) => new(race.Method, race.Seats, race.Candidates.RemoveRange(Withdrawn), ties,
        [.. Lots.Where(lot => lot.Office == race.Office).Select(lot => lot.Drawn)]);

    public ImmutableArray<Pile> PilesOf(Race race) => Piles[Races.TakeWhile(one => one.Office != race.Office).Count()];

    /// <summary>A second vote takes ballots for its first minutes, even if the meeting adjourns.</summary>
    public bool IsHeldOpen(DateTimeOffset now) => now < Second?.Until;

    /// <summary>In the room, those present make the quorum, whether or not they vote.</summary>
    internal bool HasQuorum(ElectionPlan plan) => Floor is not null || Returned >= plan.Quorum;

    internal SeatVoter VoterAtOpening(string elector) =>
        Roll?.Alternates.FirstOrDefault(one => one.Elector == elector) ?? new(elector, null);

    /// <summary>Who cast the elector's ballot; null if there is none.</summary>
    internal SeatVoter? VoterOf(string elector)
    {
        if (Ballots.TryGetValue(elector, out var open))
            return new(elector, open.Alternate);
        return Secret?.Ballots.GetValueOrDefault(elector) is { } secret ? new(elector, secret.Alternate) : null;
    }

    internal VotingRound With(ElectionEvent.BallotCast ballot)
    {
        var ballots = Ballots.SetItem(ballot.Elector, ballot);
        return Noting(new(ballot.Elector, ballot.Alternate)) with { Ballots = ballots, Returned = ballots.Count };
    }

    internal VotingRound With(ElectionEvent.SecretBallotCast ballot) => Noting(new(ballot.Elector, ballot.Alternate)) with
    {
        Secret = Secret! with { Ballots = Secret.Ballots.Add(ballot.Elector, ballot) },
        Returned = Returned + 1,
    };

    internal VotingRound Closed(ImmutableArray<ImmutableArray<Pile>> papers, ImmutableArray<int> withdrawn) => this with
    {
        State = RoundState.Closed,
        HasClosed = true,
        Withdrawn = withdrawn,
        Secret = Secret?.Closed(),
        Piles = papers.IsEmpty && Secret is null ? [.. Races.Select((_, race) => Piled(race))] : papers,
        Returned = papers.IsEmpty ? Returned : papers.Max(piles => piles.Sum(pile => pile.Count)),
    };

    private VotingRound Noting(SeatVoter voter) => this with
    {
        Waiting = Waiting.Remove(voter.Elector),
        LateVoters = voter == VoterAtOpening(voter.Elector) || LateVoters.Contains(voter) ? LateVoters : LateVoters.Add(voter),
    };

    /// <summary>Sorted by what they say: in the order of electors they would tell who cast them.</summary>
    private ImmutableArray<Pile> Piled(int race) =>
    [
        .. Ballots.Values.GroupBy(ballot => string.Join(' ', ballot.Marks[race]), ballot => ballot.Marks[race], StringComparer.Ordinal)
            .OrderBy(same => same.Key, StringComparer.Ordinal).Select(same => new Pile(same.First(), same.Count())),
    ];
}

/// <summary>An election, for deciding and for pages. Plan is null before there is one, and Report until it has ended.</summary>
public sealed record Election(
    ElectionPlan? Plan, string GroupName, ImmutableArray<Nominee> Nominees, ImmutableArray<VotingRound> Rounds, string? Report)
    : IView<Election, ElectionEvent>
{
    public static Election Unplanned { get; } = new(null, "", [], [], null);

    /// <summary>In the order of the plan. Empty unless the election is secret.</summary>
    public ImmutableArray<Inspector> Inspectors { get; init; } = [];

    /// <summary>All who have accepted a nomination, even if they withdrew. They can't run it.</summary>
    public ImmutableArray<MemberId> HaveStood { get; init; } = [];

    /// <summary>All who have taken a step in running it, other than planning. They can't stand in it.</summary>
    public ImmutableArray<MemberId> RunBy { get; init; } = [];

    /// <summary>The id of the next office that is added.</summary>
    public int NextOffice { get; init; }

    /// <summary>Changes of titles, term and closing time since the first nomination or round, a sentence each.</summary>
    public ImmutableArray<string> Corrections { get; init; } = [];

    /// <summary>When members were last asked for nominations: for the plan, for a change of its offices, or after a void.</summary>
    public DateTimeOffset NominationsAnnounced { get; init; }

    /// <summary>Something was voted on or decided, so the plan's rules stand.</summary>
    public bool IsFrozen => !Rounds.IsEmpty || Nominees.Any(one => one.State == NomineeState.Elected);

    /// <summary>The round that is open, or closed and not yet declared.</summary>
    public VotingRound? Current => Rounds is [.., { State: RoundState.Open or RoundState.Closed } last] ? last : null;

    public bool TakesNominations => Report is null && Plan is { Question: null } && Rounds.All(round => round.State == RoundState.Voided);

    /// <summary>A new key needs trials, so between two rounds one inspector could stop the election with it.</summary>
    public bool TakesNewKeys => Rounds is [] or [.., { State: RoundState.Voided }];

    public Nominee? Find(int nominee) => Nominees.ElementAtOrDefault(nominee - 1);

    public string NameOf(int mark) => Plan?.Question is null ? Find(mark)!.Name : mark == Question.Yes ? "Yes" : "No";

    /// <summary>The office of a race, or of a nominee who hasn't withdrawn.</summary>
    public Office OfficeOf(int id) => Plan!.FindOffice(id)!;

    /// <summary>None if there is no such office.</summary>
    public int SeatsLeft(int office) =>
        (Plan!.FindOffice(office)?.Seats ?? 0) - Nominees.Count(one => (one.Office, one.State) == (office, NomineeState.Elected));

    /// <summary>What the next round would be about.</summary>
    public ImmutableArray<Race> NextRaces()
    {
        if (Plan!.Question is not null)
            return [new(0, 1, ElectionMethod.Plurality, [Question.Yes, Question.No])];
        var before = Rounds.LastOrDefault(round => round.Result is not null)?.Result;
        var method = before is not null && Plan.Method == ElectionMethod.TopTwo ? ElectionMethod.Plurality : Plan.Method;
        return
        [
            .. from nominee in Nominees
               where nominee.State == NomineeState.Accepted && SeatsLeft(nominee.Office) > 0
               where before?.Again.Contains(nominee.Number) != false
               group nominee.Number by nominee.Office into candidates
               orderby Plan.Offices.IndexOf(OfficeOf(candidates.Key))
               select new Race(candidates.Key, SeatsLeft(candidates.Key), method, [.. candidates]),
        ];
    }

    /// <summary>Those who can be declared elected without a vote.</summary>
    public ImmutableArray<int> Unopposed() =>
        Plan is not { Question: null, NeedsBallot: false } || Current is not null || Report is not null
            ? []
            : [.. NextRaces().Where(race => race.Candidates.Length <= race.Seats).SelectMany(race => race.Candidates)];

    /// <summary>Counts a round that has closed and isn't <see cref="VotingRound.IsEncrypted"/>.</summary>
    public ElectionResult Count(VotingRound round, Race race)
    {
        if (round.Floor?.Counted?.Winner is { } byVoice)
            return new(0, 0, [], [byVoice]);
        var contest = round.ContestOf(race, Plan!.Ties);
        if (round.Secret?.Totals?.Votes is not { } votes)
            return ElectionCount.Of(contest, round.PilesOf(race));
        // Totals tell how many ballots were blank only where each has one mark. No other secret count needs a majority.
        var cast = SecretRules.MaxMarksIn(race) == 1 ? votes.Sum() : round.Returned;
        return ElectionCount.Of(contest, cast, contest.Candidates.ToDictionary(one => one, one => votes[race.Candidates.IndexOf(one)]));
    }

    public static Election Blank(StreamId stream) => Unplanned;

    public static Election Fold(Election view, Recorded<ElectionEvent> recorded)
    {
        var after = view.After(recorded.Event);
        if (recorded.Event is ElectionEvent.Opened)
            after = after.WithLast(after.Rounds[^1] with { OpenedAt = recorded.Time });
        if (after.TakesNominations && view.InvitesNominations(recorded.Event))
            after = after with { NominationsAnnounced = recorded.Time };
        return recorded.Actor.Member is { } member && view.IsStepInRunning(recorded.Event) && !view.RunBy.Contains(member)
            ? after with { RunBy = view.RunBy.Add(member) }
            : after;
    }

    internal Election After(ElectionEvent happened) => happened switch
    {
        ElectionEvent.Planned e => WithPlan(e.Plan, e.By) with { GroupName = e.GroupName, Inspectors = InspectorsOf(e.Plan) },
        ElectionEvent.TermMoved e => WithPlan(Plan! with { TermBegins = e.TermBegins }, e.By),
        ElectionEvent.CloseMoved e => WithLast(Rounds[^1] with { Closes = e.Closes, WasCloseMoved = true }) with
        {
            Corrections = Corrections.Add(CorrectionWords.Of(e, Rounds[^1].Closes)),
        },
        ElectionEvent.Nominated e => this with
        {
            Nominees = Nominees.Add(new(e.Nominee, e.Office, e.Member, e.Name, e.IsSlate, "", NomineeState.Nominated)
            {
                Floor = e.OnFloor is true ? new(WasMadeThere: true) : null,
            }),
        },
        ElectionEvent.Accepted e => Accepting(e.Nominee, e.Statement),
        ElectionEvent.NominatorEntered e => WithFloor(e.Nominee, floor => floor with { Nominator = e }),
        ElectionEvent.SeconderEntered e => WithFloor(e.Nominee, floor => floor with { Seconder = e }),
        ElectionEvent.AcceptanceEntered e => Answered(e),
        ElectionEvent.NominationRemoved e => Without(Find(e.Nominee)!),
        ElectionEvent.AnswerEntered e => WithFloorVote(floor => floor.With(e)),
        ElectionEvent.FloorCounted e => WithFloorVote(floor => floor with { Counted = e, HasEntry = true }),
        ElectionEvent.CountTakenBack e => Reopened(e),
        ElectionEvent.Withdrawn e => With([e.Nominee], one => one with { State = NomineeState.Withdrawn }),
        ElectionEvent.Acclaimed e => Elect(e.Nominees),
        ElectionEvent.Opened e => this with { Rounds = Rounds.Add(NewRound(e)) },
        ElectionEvent.BallotCast e => WithLast(Rounds[^1].With(e)),
        ElectionEvent.KeyMade e => WithInspector(e.Place, one => new(one.Member, e.Key, false))
            .WithInspector(Inspector.After(e.Place), one => one with { HasPassedTrial = false }),
        ElectionEvent.TrialPassed e => WithInspector(e.Place, one => one with { HasPassedTrial = true }),
        ElectionEvent.SecretBallotCast e => WithLast(Rounds[^1].With(e)),
        ElectionEvent.CloseDelayed e => WithLast(Rounds[^1] with { Closes = e.Ended }).WithSecret(one => one with { IsClosing = true }),
        ElectionEvent.ShareEntered e => WithSecret(secret => secret with { Shares = secret.Shares.Add(e) }),
        ElectionEvent.CountFailed => WithSecret(secret => secret with { HasFailedCount = true }),
        ElectionEvent.Decrypted e => WithSecret(secret => secret with { Totals = e }),
        ElectionEvent.Reminded or ElectionEvent.StepReported => this,
        ElectionEvent.Closed e => WithLast(Rounds[^1].Closed(
            e.Papers, [.. Nominees.Where(one => one.State == NomineeState.Withdrawn).Select(one => one.Number)])),
        ElectionEvent.LotEntered e => WithLast(Rounds[^1] with { Lots = Rounds[^1].Lots.Add(e) }),
        ElectionEvent.Declared e => Elect(e.Elected).WithLast(Rounds[^1] with { State = RoundState.Declared, Result = e }),
        ElectionEvent.VoidRequested e => WithLast(Rounds[^1] with { VoidRequest = e }),
        ElectionEvent.Voided e =>
            WithLast(Rounds[^1] with { State = RoundState.Voided, VoidedFor = e.Reason, VoidedBy = e.By.DisplayName }),
        ElectionEvent.Finished e => this with { Report = e.Report },
    };

    private bool InvitesNominations(ElectionEvent happened) => happened switch
    {
        ElectionEvent.Planned e => e.Plan.Offices.Any(office =>
            Plan?.Offices.Any(known => (known.Title, known.Seats, known.Role) == (office.Title, office.Seats, office.Role)) != true),
        _ => happened is ElectionEvent.Voided,
    };

    /// <summary>A consent is closed by its last voter, who isn't running it.</summary>
    private bool IsStepInRunning(ElectionEvent happened) =>
        happened is ElectionEvent.Acclaimed or ElectionEvent.Opened or ElectionEvent.Reminded or ElectionEvent.CloseMoved
            or ElectionEvent.CloseDelayed or ElectionEvent.LotEntered or ElectionEvent.Declared or ElectionEvent.VoidRequested
            or ElectionEvent.Voided or ElectionEvent.AnswerEntered or ElectionEvent.CountTakenBack
        || (happened is ElectionEvent.Closed && !Plan!.IsConsent);

    private Election WithPlan(ElectionPlan plan, Byline by) => this with
    {
        Plan = plan,
        NextOffice = plan.OfficesById().Select(one => one.Id + 1).Append(NextOffice).Max(),
        Corrections = Nominees.IsEmpty && Rounds.IsEmpty ? Corrections : Corrections.AddRange(CorrectionWords.Of(Plan!, plan, by)),
    };

    /// <summary>Other inspectors, or another order, start over: someone could otherwise end up with all three sheets.</summary>
    private ImmutableArray<Inspector> InspectorsOf(ElectionPlan plan) =>
        !plan.IsSecret ? []
        : plan.Inspectors.SequenceEqual(Inspectors.Select(one => one.Member)) ? Inspectors
        : [.. plan.Inspectors.Select(member => new Inspector(member, null, false))];

    private VotingRound NewRound(ElectionEvent.Opened e)
    {
        var electors = e.Electors.ToImmutableSortedSet(StringComparer.Ordinal);
        return new(e.Round, RoundState.Open, e.Closes, electors, e.Races, electors, None<ElectionEvent.BallotCast>())
        {
            Offices = Plan!.Question is null ? [.. e.Races.Select(race => OfficeOf(race.Office).AsElective())] : [],
            Roll = e.Roll ?? (Plan.Meeting is { } meeting ? new(meeting, 0, []) : null),
            Second = e.Second,
            Floor = e.OnFloor is true ? FloorVote.Empty : null,
            Secret = Inspectors.IsEmpty ? null : new([.. Inspectors.Select(one => one.Key!)], None<ElectionEvent.SecretBallotCast>())
            {
                Title = Plan.Title,
                Office = OfficeOf(e.Races[0].Office).Title,
            },
        };

        static ImmutableSortedDictionary<string, T> None<T>() => ImmutableSortedDictionary.Create<string, T>(StringComparer.Ordinal);
    }

    private Election Elect(ImmutableArray<int> nominees) => With(nominees, one => one with { State = NomineeState.Elected });

    private Election With(ImmutableArray<int> nominees, Func<Nominee, Nominee> change) =>
        this with { Nominees = [.. Nominees.Select(one => nominees.Contains(one.Number) ? change(one) : one)] };

    private Election WithInspector(int place, Func<Inspector, Inspector> change) =>
        this with { Inspectors = Inspectors.SetItem(place, change(Inspectors[place])) };

    private Election WithSecret(Func<SecretRound, SecretRound> change) => WithLast(Rounds[^1] with { Secret = change(Rounds[^1].Secret!) });

    private Election WithLast(VotingRound round) => this with { Rounds = Rounds.SetItem(Rounds.Length - 1, round) };

    private Election Accepting(int number, string statement)
    {
        var after = With([number], one => one with
        {
            State = NomineeState.Accepted,
            Statement = statement,
            Floor = one.Floor is { } floor ? floor with { IsAnswerEntered = false, HasAccepted = true } : null,
        });
        return after with { HaveStood = [.. HaveStood.Union([Find(number)!.Member])] };
    }

    private Election Answered(ElectionEvent.AcceptanceEntered e) =>
        (e.Accepts ? Accepting(e.Nominee, "") : After(new ElectionEvent.Withdrawn(e.Nominee)))
        .WithFloor(e.Nominee, floor => floor with { IsAnswerEntered = true, HasAccepted = floor.HasAccepted || e.Accepts });

    /// <summary>Someone who was named only by mistake never stood, and so may still run the election.</summary>
    private Election Without(Nominee mistaken)
    {
        var after = After(new ElectionEvent.Withdrawn(mistaken.Number)).WithFloor(mistaken.Number, one => one with { IsRemoved = true });
        var hasOther = after.Nominees.Any(one => one.Member == mistaken.Member && !one.IsRemoved);
        return hasOther ? after : after with { HaveStood = HaveStood.Remove(mistaken.Member) };
    }

    private Election Reopened(ElectionEvent.CountTakenBack e) => WithLast(Rounds[^1] with { State = RoundState.Open }) with
    {
        Corrections = Corrections.Add($"{e.By.DisplayName} took back this count to correct it: {FloorWords.CountOf(this, Rounds[^1])}"),
    };

    private Election WithFloor(int number, Func<FloorNomination, FloorNomination> change) =>
        With([number], one => one with { Floor = change(one.Floor ?? new(WasMadeThere: false)) });

    private Election WithFloorVote(Func<FloorVote, FloorVote> change) => WithLast(Rounds[^1] with { Floor = change(Rounds[^1].Floor!) });
}
