using System.Collections.Immutable;
using CalCities.Collab.Kernel;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>Votes: one ballot a seat, changed until the chair closes; closing freezes the set and states the result and why.</summary>
public sealed partial class MeetingDecider
{
    private static Decision<MeetingEvent> OpenVote(Meeting.Sitting m, MeetingCommand.OpenVote c, Actor.Person by, Circumstances given) =>
        c.TakenOnPaper is { } taken ? OpenPaperVote(m, c, taken, by, given)
        : Preside(m, by, Voting.Move.Of(c.Method switch { VoteMethod.RollCall => Act.OpenRollCall, VoteMethod.HandCount => Act.OpenHandCount, _ => Act.AskConsent })) is { } refusal ? refusal
        : m.Session.Top is not { } motion || motion.Motion != c.Motion ? MeetingRefusals.NotLastMotion
        : c.Method == VoteMethod.HandCount && motion.Covers.Any(item => StandsApart(m.Session, item)) ? MeetingRefusals.NamesNeeded
        : c.After is { } after && after != m.Session.LastVote ? MeetingRefusals.VotedSince
        : MayNeed(m.Session, motion.Kind, c.Needs) ? new MeetingEvent.VoteOpened(m.Session.LastVote + 1, c.Motion, c.Method, RuleOf(m.Session, motion.Kind, c.Needs))
        : MeetingRefusals.NeedsLess;

    /// <summary>More may be asked of a motion of substance than the body's rule does, never less.</summary>
    private static bool MayNeed(Session session, MotionKind kind, Threshold? needs) =>
        needs is null || (Parliamentarian.Disposes(session, kind) && needs.IsReachable && Enum.IsDefined(needs.Base) && needs.AsksAtLeast(session.Rules.Main));

    private static VotingRule RuleOf(Session session, MotionKind kind, Threshold? needs) =>
        Parliamentarian.RuleOf(session, kind) is var rule && needs is null ? rule : rule with { Threshold = needs, Cite = "as stated by the chair for this motion" };

    private static Decision<MeetingEvent> Cast(Meeting.Sitting m, MeetingCommand.Cast c, Actor.Person by) =>
        m.Session.Vote is not { } vote || vote.Vote != c.Vote ? NotOpen(m, c.Seat, by)
        : MayEnter(m, vote, c.Seat, by) is { } refusal ? refusal
        : vote.Successors.ContainsKey(c.Seat) ? MeetingRefusals.SeatHasVoted
        : m.Session.Top!.Wording != c.Wording ? MeetingRefusals.WordingChanged
        : vote.Ballots.TryGetValue(c.Seat.Value, out var cast) && cast == c.Choice && !Confirms(m.Session, vote, c.Seat, by) ? Decision<MeetingEvent>.Accept()
        : OnlyBreaksTies(m.Session, vote, m.Session.Find(c.Seat)!) && !IsTied(m.Session, vote) ? MeetingRefusals.OnlyToBreakATie
        : new MeetingEvent.Voted(c.Vote, c.Seat, c.Choice) { HasBlindReceipt = true };

    /// <summary>A ballot that was entered anew meanwhile stands; so does the member's own, and the answer tells nothing of it.</summary>
    private static Decision<MeetingEvent> TakeOutBallot(Meeting.Sitting m, MeetingCommand.TakeOutBallot c, Actor.Person by) =>
        m.Session.Vote is not { } vote || vote.Vote != c.Vote ? NotOpen(m, c.Seat, by)
        : MayEnter(m, vote, c.Seat, by) is { } refusal ? refusal
        : !vote.Entered.Contains(c.Seat) ? Decision<MeetingEvent>.Accept()
        : vote.Ballots[c.Seat.Value] != c.Entered ? MeetingRefusals.VotedAlready
        : vote.Own.TryGetValue(c.Seat.Value, out var own) ? new MeetingEvent.Voted(c.Vote, c.Seat, own) { HasBlindReceipt = true }
        : new MeetingEvent.BallotTakenOut(c.Vote, c.Seat);

    private static Refusal? MayEnter(Meeting.Sitting m, BallotBox vote, Members.MemberId seat, Actor.Person by) =>
        TakesPart(m, seat, by, vote.TakenOnPaper is null ? MeetingRights.TakePart : MeetingRights.EnterPaper, Voting.Move.Of(Act.Vote));

    /// <summary>The member votes as it was entered for them: from then on it is theirs, and nobody takes it out.</summary>
    private static bool Confirms(Session session, BallotBox vote, Members.MemberId seat, Actor.Person by) =>
        vote.TakenOnPaper is null && vote.Entered.Contains(seat) && session.EntryOf(seat, by.NameInLog) == EnteredBy.Themselves;

    /// <summary>All others are accounted for and stand evenly: the one who breaks ties may change the ballot that did.</summary>
    internal static bool IsTied(Session session, BallotBox vote) => Unaccounted(session, vote).IsEmpty && IsEven(session, vote);

    /// <summary>As many Yes as No, without the one who breaks ties and without who takes no part.</summary>
    private static bool IsEven(Session session, BallotBox vote)
    {
        var others = OfWhoTakesPart(session, vote).Where(ballot => session.FindEver(new(ballot.Key))!.Occupant != session.Presiding).Select(ballot => ballot.Value).ToArray();
        return others.Count(choice => choice == Choice.Yes) == others.Count(choice => choice == Choice.No);
    }

    /// <summary>By the body's rule the one who presides has a vote only in a tie; but a finding of all who are present is not one without them (Gov. Code 54954.2(b)(2)).</summary>
    public static bool OnlyBreaksTies(Session session, BallotBox vote, MeetingSeat seat) => OnlyBreaksTies(session, seat) && MotionOf(session, vote)?.Kind != MotionKind.OffAgenda;

    private static bool OnlyBreaksTies(Session session, MeetingSeat seat) => session.Rules.ChairBreaksTies && seat.Occupant == session.Presiding;

    /// <summary>There is no tie to break: a ballot of who only breaks ties doesn't count, though others may have changed theirs only after it.</summary>
    public static bool HasNoTie(Session session, BallotBox vote, MeetingSeat seat) => OnlyBreaksTies(session, vote, seat) && !IsEven(session, vote);

    /// <summary>The ballots of a vote as they count now.</summary>
    public static ImmutableSortedDictionary<string, Choice> Counting(Session session, BallotBox vote) =>
        // Each of an assembly's followers counts anew: nobody is looked up where the rule is another.
        !session.Rules.ChairBreaksTies ? OfWhoTakesPart(session, vote)
        : OfWhoTakesPart(session, vote).RemoveRange(vote.Ballots.Keys.Where(seat => HasNoTie(session, vote, session.FindEver(new(seat))!)));

    /// <summary>Without the ballots of those who have named an interest since.</summary>
    private static ImmutableSortedDictionary<string, Choice> OfWhoTakesPart(Session session, BallotBox vote) =>
        session.Recusals.IsEmpty ? vote.Ballots : vote.Ballots.RemoveRange(vote.Ballots.Keys.Where(seat => session.IsOut(vote.CastBy(session.FindEver(new(seat))!))));

    private static Decision<MeetingEvent> Object(Meeting.Sitting m, MeetingCommand.Object c, Actor.Person by) =>
        m.Session.Vote?.Vote != c.Vote ? NotOpen(m, c.Seat, by)
        : TakesPart(m, c.Seat, by, MeetingRights.TakePart, Voting.Move.Of(Act.ObjectToConsent)) is { } refusal ? refusal
        : new MeetingEvent.Objected(c.Vote, c.Seat);

    /// <summary>Of a vote that is not open, who may not act for the seat learns no more than that.</summary>
    private static Refusal NotOpen(Meeting.Sitting m, Members.MemberId seat, Actor.Person by) =>
        MeetingRights.TakePart.Against(MeetingRights.To(by, m.Plan.Group, m.Session.Find(seat), m.Session)) ?? MeetingRefusals.NoSuchVote;

    /// <summary>The first call that nobody answers. On paper nobody is called here: the sheet says who did not vote.</summary>
    private static Decision<MeetingEvent> CallAgain(Meeting.Sitting m, MeetingCommand.CallAgain c, Actor.Person by) =>
        NotCalled(m, c.Vote, c.Seat, by) is { } refusal ? refusal
        : m.Session.Vote!.TakenOnPaper is not null || m.Session.Vote.Unanswered.Contains(c.Seat) ? Decision<MeetingEvent>.Accept()
        : new MeetingEvent.DidNotAnswer(c.Vote, c.Seat);

    private static Decision<MeetingEvent> MarkSilent(Meeting.Sitting m, MeetingCommand.MarkSilent c, Actor.Person by) =>
        NotCalled(m, c.Vote, c.Seat, by) is { } refusal ? refusal
        : m.Session.Vote!.Silent.TryGetValue(c.Seat.Value, out var silence) && silence == c.Silence ? Decision<MeetingEvent>.Accept()
        : c.Silence == Silence.NotVoting && m.Session.Vote.TakenOnPaper is null && !m.Session.Vote.Unanswered.Contains(c.Seat) ? MeetingRefusals.CalledOnce
        : m.Session.Vote.Ballots.ContainsKey(c.Seat.Value) ? Decision<MeetingEvent>.Accept([new MeetingEvent.BallotTakenOut(c.Vote, c.Seat), new MeetingEvent.MarkedSilent(c.Vote, c.Seat, c.Silence)])
        : new MeetingEvent.MarkedSilent(c.Vote, c.Seat, c.Silence);

    /// <summary>Why this person doesn't call this seat in the vote, if so. A ballot stands, whoever pressed first; only what was read off a sheet is put right so.</summary>
    private static Refusal? NotCalled(Meeting.Sitting m, int number, Members.MemberId at, Actor.Person by) =>
        MeetingRights.KeepRoll.Against(ToChair(m, by)) is { } refusal ? refusal
        : m.Session.Vote is not { Method: VoteMethod.RollCall } vote || vote.Vote != number ? MeetingRefusals.NoSuchVote
        : m.Session.Find(at) is not { } seat ? MeetingRefusals.NoSuchSeat
        : seat.Attendance != Attendance.Present || m.Session.IsOut(seat) ? MeetingRefusals.NotPresent
        : vote.TakenOnPaper is null && vote.Ballots.ContainsKey(at.Value) ? MeetingRefusals.VotedAlready
        : null;

    private static Decision<MeetingEvent> EnterHands(Meeting.Sitting m, MeetingCommand.EnterHands c, Actor.Person by) =>
        MeetingRights.KeepRoll.Against(ToChair(m, by)) is { } refusal ? refusal
        : m.Session.Vote is not { Method: VoteMethod.HandCount } vote || vote.Vote != c.Vote ? MeetingRefusals.NotByHands
        : c.Yes < 0 || c.No < 0 || c.Abstain < 0 || (long)c.Yes + c.No + c.Abstain > m.Session.Attending ? MeetingRefusals.HandsDontFit
        : vote.Hands == new CountedHands(c.Yes, c.No, c.Abstain) ? Decision<MeetingEvent>.Accept()
        : new MeetingEvent.HandsEntered(c.Vote, c.Yes, c.No, c.Abstain);

    private static Decision<MeetingEvent> CloseVote(Meeting.Sitting m, MeetingCommand.CloseVote c, Actor.Person by, Circumstances given)
    {
        var session = m.Session;
        if ((IsOnPaper(session, c.Vote) ? EntersPaper(m, by) : Preside(m, by)) is { } notTheirs)
            return notTheirs;
        if (session.Vote is not { } vote || vote.Vote != c.Vote)
            return session.Results.Any(done => done.Vote.Vote == c.Vote && done.Why is not null) ? Decision<MeetingEvent>.Accept() : MeetingRefusals.NoSuchVote;
        if ((IsOnPaper(session, c.Vote) ? EntersPaper(m, by, Act.CloseVote) : Preside(m, by, Voting.Move.Of(Act.CloseVote))) is { } refusal)
            return refusal;
        if (vote.Method == VoteMethod.RollCall && Unaccounted(session, vote) is { IsEmpty: false } missing)
            return MeetingRefusals.Unaccounted(string.Join("; ", missing.Select(seat => seat.Called)));
        if (vote.Method == VoteMethod.HandCount && session.Top!.Covers.Any(item => StandsApart(session, item)))
            return MeetingRefusals.NamesNeeded;
        if (vote.Method == VoteMethod.HandCount && vote.Hands is null)
            return MeetingRefusals.HandsMissing;
        // Someone left since they were counted, so nobody knows how many of those hands are still here.
        if (vote.Hands is { } hands && (long)hands.Yes + hands.No + hands.Abstain > session.Attending)
            return MeetingRefusals.HandsDontFit;
        if (vote is { Method: VoteMethod.UnanimousConsent, WaitsSince: not null })
            return MeetingRefusals.WindowWaits;
        if (vote.Method == VoteMethod.UnanimousConsent && vote.WindowEnds(session.Rules.ObjectionSeconds) is var until && given.Time < until)
            return MeetingRefusals.ConsentStillOpen((int)(((until - given.Time).Ticks + TimeSpan.TicksPerSecond - 1) / TimeSpan.TicksPerSecond));

        var (motion, why) = (session.Top!, WhyOf(session, vote));
        // Who has voted and left counts; but those who are left could not vote any more.
        if (why.IsDecided && why.QuorumNeeded > 0 && !session.HasQuorum)
            return MeetingRefusals.QuorumGone;
        MeetingEvent[] follows = why.Outcome != VoteOutcome.Adopted ? [] : motion.Kind switch
        {
            MotionKind.Adjourn => [Adjourned(m, session, by)],
            MotionKind.Recess => [new MeetingEvent.Recessed(Line(m, by))],
            MotionKind.Table or MotionKind.ObjectToConsideration when session.Item is { } item => [new MeetingEvent.ItemFinished(item)],
            _ => [],
        };
        var closed = new MeetingEvent.VoteClosed(c.Vote, why)
        {
            Apart = why.Outcome == VoteOutcome.Adopted ? ApartOf(session, vote, motion) : null,
            Pulled = why.Outcome == VoteOutcome.Adopted && motion.Kind == MotionKind.Reconsider ? PulledFrom(Parliamentarian.LastDecision(session), m.Plan) : null,
        };
        var after = Closed(session, closed);
        return Decision<MeetingEvent>.Accept([closed, .. Resolved(m, after, c.Vote), .. MinutesSettled(m.Plan, session, after), .. follows]);
    }

    /// <summary>Someone is recused from this item of the calendar, or recorded on it otherwise than on the rest.</summary>
    private static bool StandsApart(Session session, int item) =>
        session.Recusals.Values.Any(items => items.ContainsKey(item)) || session.Exceptions.GetValueOrDefault(item) is { } apart && apart.Values.Any(choice => choice != Choice.Yes);

    /// <summary>A tie on one item fails: the next calendar would be another motion, and the item tied on it again without end.</summary>
    private static ImmutableArray<ItemOutcome>? ApartOf(Session session, BallotBox vote, StatedMotion motion) =>
        vote.Method != VoteMethod.HandCount && motion.Covers.Where(item => StandsApart(session, item))
            .Select(item => new ItemOutcome(item, Derivation.Of(vote.Rule with { Tie = TieRule.Fails }, ByName(session, vote, item)))).ToImmutableArray()
            is { IsEmpty: false } apart ? apart : null;

    /// <summary>What has been pulled from a calendar after it was voted on.</summary>
    private static ImmutableArray<int>? PulledFrom(VoteDone? calendar, MeetingPlan plan) =>
        calendar?.Motion.Covers.Where(plan.Pulled.Contains).ToImmutableArray() is { IsEmpty: false } pulled ? pulled : null;

    /// <summary>Who is present and has neither ballot nor a word why; not the one who only breaks ties.</summary>
    internal static ImmutableArray<MeetingSeat> Unaccounted(Session session, BallotBox vote) =>
    [
        .. session.Taking.Where(seat => !vote.Ballots.ContainsKey(seat.Seat.Holder.Value) && !vote.Silent.ContainsKey(seat.Seat.Holder.Value)
            && !vote.Successors.ContainsKey(seat.Seat.Holder) && !OnlyBreaksTies(session, vote, seat)),
    ];

    /// <summary>The result of a vote as it stands, and why; a pure function of the roll, the ballots and the rule.</summary>
    public static Derivation WhyOf(Session session, BallotBox vote)
    {
        if (vote.Method == VoteMethod.HandCount)
        {
            var hands = ByHand(vote.Hands!, Count.Of(ByName(session, vote, null)));
            return Derivation.Of(RuleNow(session, vote, hands), hands);
        }

        var roll = ByName(session, vote, null);
        return Derivation.Of(RuleNow(session, vote, Count.Of(roll)), roll);
    }

    /// <summary>How many must agree to a finding hangs on how many are there when it is decided, not when it was put.</summary>
    private static VotingRule RuleNow(Session session, BallotBox vote, Count count) =>
        MotionOf(session, vote)?.Kind == MotionKind.OffAgenda ? vote.Rule with { Threshold = OffAgenda.Threshold(Tally.Of(vote.Rule, count).Present, session.Filled) } : vote.Rule;

    private static StatedMotion? MotionOf(Session session, BallotBox vote) =>
        session.Top is { } top && top.Motion == vote.Motion ? top : session.Results.FirstOrDefault(done => done.Vote.Vote == vote.Vote)?.Motion;

    private static Count ByHand(CountedHands hands, Count roll) => Count.ByHand(
        hands.Yes, hands.No, hands.Abstain, roll.Voted + roll.NotVoting + roll.Unreachable, roll.Membership, roll.Seats, roll.Recused);

    /// <summary>
    /// Each seat of the body once, where it stands; who never checked in is not named. A ballot stands though its seat has left the room since, or another sits there; a recusal declared late by who cast it takes it out.
    /// Of one item of a consent calendar: as its seats are recorded on it. By consent, when nobody objected, each who is present agrees; but the one who only breaks ties has no say in it.
    /// </summary>
    private static ImmutableArray<RollLine> ByName(Session session, BallotBox vote, int? item)
    {
        var counting = Counting(session, vote);
        return
        [
            .. session.SeatsIn(vote).Select(now => KeyValuePair.Create(now.Seat.Holder.Value, vote.CastBy(now))).Select(seat => new RollLine(seat.Value.Called ?? "",
                (item is null ? session.IsOut(seat.Value) : session.IsRecused(seat.Value, item)) ? SeatVote.Recused
                : item is { } one && session.Exceptions.GetValueOrDefault(one)?.GetValueOrDefault(seat.Key, Choice.Yes) is Choice.No or Choice.Abstain
                    && (seat.Value.Attendance == Attendance.Present || vote.Ballots.ContainsKey(seat.Key)) && !OnlyBreaksTies(session, vote, seat.Value) ? session.Exceptions[one][seat.Key] == Choice.No ? SeatVote.No : SeatVote.Abstain
                : counting.TryGetValue(seat.Key, out var choice) ? choice switch { Choice.Yes => SeatVote.Yes, Choice.No => SeatVote.No, _ => SeatVote.Abstain }
                : seat.Value.Attendance != Attendance.Present ? SeatVote.Absent
                : vote.Silent.TryGetValue(seat.Key, out var silence) && silence == Silence.Unreachable ? SeatVote.Unreachable
                : vote.Method == VoteMethod.UnanimousConsent && !OnlyBreaksTies(session, vote, seat.Value) ? SeatVote.Yes
                : SeatVote.NotVoting)),
            .. Enumerable.Range(1, Math.Max(0, session.Vacancies - session.VacatedSince(vote).Count(gone => gone.Seat.By is not null && !vote.Successors.ContainsValue(gone.Seat.Holder)))).Select(_ => new RollLine("", session.IsByCity ? SeatVote.Absent : SeatVote.Vacant)),
        ];
    }

    private static Decision<MeetingEvent> VoidVote(Meeting.Sitting m, MeetingCommand.VoidVote c, Actor.Person by) =>
        Preside(m, by) is { } notPresiding ? notPresiding
        : m.Session.Results.LastOrDefault(done => done.Vote.Vote == c.Vote) is { Voided: not null } ? Decision<MeetingEvent>.Accept()
        : (m.Session.Vote ?? m.Session.Results.LastOrDefault()?.Vote)?.Vote != c.Vote ? MeetingRefusals.NoSuchVote
        : Preside(m, by, Voting.Move.Of(Act.VoidVote)) is { } refusal ? refusal
        : m.Session.Vote is null && BroughtBack(m.Session).Any(motion => motion.Covers.Any(m.Plan.Pulled.Contains)) ? MeetingRefusals.PulledSince
        : m.Session.Vote is null && PutOff(m.Session.Results[^1]) is { } item && m.Plan.Find(item) is null ? MeetingRefusals.GoneSince
        : Reason(c.Reason) is not { } reason ? MeetingRefusals.BadReason
        : Voided(m, new MeetingEvent.VoteVoided(c.Vote, reason, Line(m, by)));

    /// <summary>The motions that are pending or decided again, as they were, when the last vote is void.</summary>
    private static IEnumerable<StatedMotion> BroughtBack(Session session) => session.Results[^1] is var last && Reopened(session, last) is { } again ? last.Motions.Append(again.Motion) : last.Motions;

    private static Decision<MeetingEvent> Voided(Meeting.Sitting m, MeetingEvent.VoteVoided voided)
    {
        var after = Voided(m.Session, voided);
        return Decision<MeetingEvent>.Accept([voided, .. Resolved(m, after, voided.Vote), .. MinutesSettled(m.Plan, m.Session, after)]);
    }

    /// <summary>What the body's decisions on measures stand at otherwise after a vote than before it. Only the main motion, as finally adopted, or a substitute that disposes of it, decides.</summary>
    private static IEnumerable<MeetingEvent> Resolved(Meeting.Sitting m, Session after, int vote)
    {
        var before = Resolutions(m.Plan, m.Session).ToDictionary(known => (known.Motion, known.On.Item), known => known.On.Standing);
        return from now in Resolutions(m.Plan, after)
               where before.GetValueOrDefault((now.Motion, now.On.Item)) != now.On.Standing
               group now.On by now.Motion into motion
               select new MeetingEvent.Resolved(vote, motion.Key, m.Plan.Group, m.Plan.GroupName, m.Session.Power, [.. motion]);
    }

    private static IEnumerable<(int Motion, Resolution On)> Resolutions(MeetingPlan plan, Session session) =>
        from done in session.Results
        where Parliamentarian.Disposes(session, done.Motion.Kind)
        from item in done.Motion.Covers.IsEmpty ? done.Motion.Item is { } only ? [only] : [] : done.Motion.Covers
        group done by (done.Motion.Motion, Item: item) into votes
        let decided = votes.LastOrDefault(done => done is { Voided: null, Why.Outcome: VoteOutcome.Adopted or VoteOutcome.Rejected })
        let motion = (decided ?? votes.Last()).Motion
        let text = plan.Find(votes.Key.Item)
        where text?.Text.Bill is not null
        let words = motion.Covers.IsEmpty ? motion.Words : text.Text.Recommends
        where words?.Position is not null
        select (votes.Key.Motion, new Resolution(votes.Key.Item, text.Text.Bill!.Value, text.BillNumber!, words, StandingOf(session, decided, votes.Key.Item)) { TakenOnPaper = decided?.Vote.TakenOnPaper });

    /// <summary>What is reconsidered is suspended until its item is decided otherwise: then it is gone.</summary>
    private static ResolutionStanding StandingOf(Session session, VoteDone? decided, int item) =>
        decided is null || decided.Apart.Any(apart => apart.Item == item && !apart.Why.IsDecided) ? ResolutionStanding.TakenBack
        : decided.IsReconsidered ? session.Results.Any(later => later.Vote.Vote > decided.Vote.Vote && (later.Motion.Covers.IsEmpty ? later.Motion.Item == item : later.Motion.Covers.Contains(item)) && Parliamentarian.Decides(session, later)) ? ResolutionStanding.TakenBack : ResolutionStanding.Suspended
        : (decided.Apart.FirstOrDefault(apart => apart.Item == item)?.Why ?? decided.Why!).Outcome switch
        {
            VoteOutcome.Adopted => ResolutionStanding.Adopted,
            VoteOutcome.Rejected when decided.Motion.Kind == MotionKind.Main => ResolutionStanding.Rejected,
            _ => ResolutionStanding.TakenBack,
        };

    private static Session Closed(Session session, MeetingEvent.VoteClosed e)
    {
        var (vote, motion) = (session.Vote!, session.Top!);
        var below = session.Motions.RemoveAt(session.Motions.Length - 1);
        var next = session with
        {
            Vote = null,
            Floor = Course.Closed(Parliamentarian.RulesOf(session), session.Floor, e.Why.Outcome),
            Results = session.Results.Add(new VoteDone(vote, motion, e.Why, null, false, session.Motions) { Apart = e.Apart ?? [] }),
        };
        return (e.Why.Outcome, motion.Kind) switch
        {
            (VoteOutcome.NoQuorum or VoteOutcome.VoteAgain, _) => next,
            (VoteOutcome.Rejected, _) => next with { Motions = below },
            (_, MotionKind.Amend) => next with { Motions = Reworded(below, below.Length - 1, motion.Words) },
            (_, MotionKind.Substitute) when !Parliamentarian.RulesOf(session).SubstituteDisposes => next with { Motions = Reworded([below[0]], 0, motion.Words) },
            (_, MotionKind.Main or MotionKind.Substitute) => next with { Motions = [], Finished = session.Finished.Union(DoneWith(motion, e.Apart ?? [])) },
            (_, MotionKind.Table or MotionKind.ObjectToConsideration) when session is { Item: { } item, Floor.Item: { } left } => next with { Motions = [], Before = session.Before.SetItem(item, left) },
            (_, MotionKind.Table or MotionKind.ObjectToConsideration or MotionKind.Adjourn) => next with { Motions = [] },
            (_, MotionKind.Appeal) when session.Ruling is { } ruling => next with
            {
                Motions = below,
                Ruling = ruling with { IsWellTaken = !ruling.IsWellTaken },
                Floor = ruling.PutInOrder is { } lifted ? next.Floor with { RuledInOrder = next.Floor.RuledInOrder.Remove(lifted) } : next.Floor,
            },
            (_, MotionKind.Reconsider) when Parliamentarian.LastDecision(session) is { } again && again.Motion.Covers.RemoveRange(e.Pulled ?? []) is var left => next with
            {
                Motions = Parliamentarian.RulesOf(session).ReconsideredReturns ? [again.Motion with { Wording = again.Motion.Wording + 1, Covers = left }] : [],
                Results = [.. next.Results.Select(done => done.Vote.Vote == again.Vote.Vote ? done with { IsReconsidered = true } : done)],
                Finished = session.Finished.Except(left),
            },
            _ => next with { Motions = below },
        };
    }

    /// <summary>What an adopted calendar leaves nothing to do on: not an item whose own result decides nothing.</summary>
    private static IEnumerable<int> DoneWith(StatedMotion calendar, ImmutableArray<ItemOutcome> apart) => calendar.Covers.Except(apart.Where(item => !item.Why.IsDecided).Select(item => item.Item));

    /// <summary>An item by which an adopted calendar was called, and whose own result decides nothing; when it has been up before, the chair is done with it.</summary>
    private static bool IsLeftOpen(Session session, int item) =>
        !session.Before.ContainsKey(item) && session.Results.LastOrDefault(done => done.Motion.Covers.Contains(item)) is { } last && !DoneWith(last.Motion, last.Apart).Contains(item);

    /// <summary>The decision that the voided vote had taken up again: it stands as before.</summary>
    private static VoteDone? Reopened(Session session, VoteDone voided) =>
        voided is { Motion.Kind: MotionKind.Reconsider, Why.Outcome: VoteOutcome.Adopted } ? session.Results.LastOrDefault(done => done.IsReconsidered && (done.Motion.Item == voided.Motion.Item || done.Motion.Covers.Contains(voided.Motion.Item ?? 0))) : null;

    /// <summary>The item that this vote put off or kept from being taken up.</summary>
    private static int? PutOff(VoteDone done) => done is { Motion.Kind: MotionKind.Table or MotionKind.ObjectToConsideration, Why.Outcome: VoteOutcome.Adopted } ? done.Motion.Item : null;

    private static ImmutableArray<StatedMotion> Reworded(ImmutableArray<StatedMotion> motions, int at, MotionWords words) =>
        motions.SetItem(at, motions[at] with { Words = words, Wording = motions[at].Wording + 1 });

    private static Session Voided(Session session, MeetingEvent.VoteVoided e)
    {
        var next = After(session, Voting.Move.Of(Act.VoidVote));
        if (session.Vote is { } open)
            return next with { Vote = null, Results = session.Results.Add(new VoteDone(open, session.Top!, null, e.Reason, false, session.Motions)) };
        var done = session.Results[^1];
        // In older logs a motion could be withdrawn or reworded between a vote and its voiding: then the floor of that vote is gone.
        if (session.Floor.BeforeVote is null)
            next = next with { Floor = next.Floor with { Motions = [.. done.Motions.Select(motion => new PendingMotion(motion.Kind, TakenUp: true, Debated: true, DebateClosed: false))] } };
        var again = Reopened(session, done);
        var (item, finished) = PutOff(done) is { } back ? (back, session.Finished.Remove(back)) : (session.Item, session.Finished);
        return next with
        {
            Item = item,
            Results = [.. session.Results.Select(known => known == done ? done with { Voided = e.Reason } : known == again ? known with { IsReconsidered = false } : known)],
            Motions = done.Motions,
            Finished = again is { Why.Outcome: VoteOutcome.Adopted } ? finished.Union(DoneWith(again.Motion, again.Apart)) : finished.Except(done.Motion.Covers),
            Ruling = done is { Motion.Kind: MotionKind.Appeal, Why.Outcome: VoteOutcome.Adopted } && session.Ruling is { } ruling ? ruling with { IsWellTaken = !ruling.IsWellTaken } : session.Ruling,
        };
    }

    private static Decision<MeetingEvent> MarkAllSilent(Meeting.Sitting m, MeetingCommand.MarkAllSilent c, Actor.Person by)
    {
        if (MeetingRights.KeepRoll.Against(ToChair(m, by)) is { } refusal)
            return refusal;
        if (m.Session.Vote is not { Method: VoteMethod.RollCall } vote || vote.Vote != c.Vote)
            return MeetingRefusals.NoSuchVote;
        if (Parliamentarian.Against(m.Session, Voting.Move.Of(Act.Vote)) is { } nobodyCouldVote)
            return nobodyCouldVote.Refusal;
        var silent = Unaccounted(m.Session, vote).Select(seat => seat.Seat.Holder).Intersect(c.Seats).ToImmutableArray();
        return silent.IsEmpty ? Decision<MeetingEvent>.Accept() : new MeetingEvent.AllMarkedSilent(c.Vote, silent);
    }

    private static Decision<MeetingEvent> TakeBackSilence(Meeting.Sitting m, MeetingCommand.TakeBackSilence c, Actor.Person by)
    {
        if (NotCalled(m, c.Vote, c.Seat, by) is { } refusal)
            return refusal;
        var isNoted = m.Session.Vote!.Silent.ContainsKey(c.Seat.Value) || m.Session.Vote.Unanswered.Contains(c.Seat);
        return isNoted ? new MeetingEvent.SilenceTakenBack(c.Vote, c.Seat) : Decision<MeetingEvent>.Accept();
    }

    private static Decision<MeetingEvent> AbandonVote(Meeting.Sitting m, MeetingCommand.AbandonVote c, Actor.Person by)
    {
        if (Preside(m, by, Voting.Move.Of(Act.VoidVote)) is { } refusal)
            return refusal;
        if (m.Session.Vote?.Vote != c.Vote)
            return MeetingRefusals.NoSuchVote;
        if (!m.Session.HasLostQuorumInVote)
            return MeetingRefusals.QuorumIsBack;
        MeetingEvent ended = c.Adjourns ? Adjourned(m, m.Session, by) : new MeetingEvent.Recessed(Line(m, by));
        return Decision<MeetingEvent>.Accept([.. Voided(m, new MeetingEvent.VoteVoided(c.Vote, "The quorum was lost", Line(m, by))).Events, ended]);
    }
}
