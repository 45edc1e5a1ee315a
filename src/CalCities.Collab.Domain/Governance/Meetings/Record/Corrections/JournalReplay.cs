using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings.Record;

/// <summary>
/// Plays edited steps from before the first change. It drops those that no longer fit, and counts each vote again on its moment's roll.
/// Where the body went on from a wrong result, the close stays as it was announced, so that the later steps still follow.
/// </summary>
internal sealed class JournalReplay
{
    private readonly Dictionary<int, Session> atClose = [];
    private readonly Dictionary<int, VoteOutcome> declared = [];
    private readonly Dictionary<OwnBallot, string> ownBallots = [];

    /// <summary>Older hubs allowed steps that today's checks would drop.</summary>
    private readonly HashSet<long> unusual = [];

    private readonly JournalReplay? original;
    private readonly JournalEdit edit;

    private JournalReplay(JournalEdit edit, Checkpoint<Meeting> start, JournalReplay? original)
    {
        (this.edit, this.original) = (edit, original);
        (Meeting, Steps) = (start.State, edit.Steps[..start.Steps]);
        var lastBusiness = edit.Steps.FindLastIndex(step => IsBusiness(step.Event));
        var endsByVote = lastBusiness >= 0 && edit.Steps[lastBusiness] is { Event: ItemFinished } end
            && edit.Steps.Exists(step => step.Version == end.Version - end.Part && step.Event is VoteClosed or RecordCorrected);
        if (endsByVote)
            lastBusiness = edit.Steps.FindLastIndex(lastBusiness - 1, step => IsBusiness(step.Event));
        for (var at = start.Steps; at < edit.Steps.Count && Refusal is null; at++)
        {
            // If the vote turns out to have failed, it didn't end its item.
            if (endsByVote && at > lastBusiness && edit.Steps[at].Event is ItemFinished && HasLastVoteFailed)
                continue;
            Play(edit.Steps[at], hasBusinessAfter: at < lastBusiness);
        }
    }

    public Meeting Meeting { get; private set; }

    public List<Recorded<MeetingEvent>> Steps { get; }

    public Refusal? Refusal { get; private set; }

    private Session Session => Meeting.ItsSession!;

    private bool HasLastVoteFailed => Meeting.ItsSession?.Results is [.., { IsAdopted: false }];

    public static JournalReplay Of(Journal journal, JournalEdit edit)
    {
        var start = StartOf(journal, edit);
        var original = new JournalReplay(new([.. journal.Steps]), start, null);
        var replay = new JournalReplay(edit, start, original);
        if (edit.Needs is var (needed, otherwise) && !replay.Steps.Exists(step => ReferenceEquals(step.Event, needed)))
            replay.Refusal ??= otherwise;
        var protectedBallots = original.ownBallots.Keys.Where(own => !edit.TypedByProposer.Contains((own.Vote, own.Seat)));
        if (protectedBallots.FirstOrDefault(own => !replay.ownBallots.ContainsKey(own)) is { } changed)
            replay.Refusal ??= CorrectionRefusals.OwnBallot(original.ownBallots[changed], changed.Vote);
        return replay;
    }

    /// <summary>The true count of each closed vote that the edit changes.</summary>
    public IEnumerable<VoteCorrected> Recounts() =>
        from vote in atClose.Keys.Order()
        let count = FinalCount(vote)
        where !AreSame(count, original!.atClose.ContainsKey(vote) ? original.FinalCount(vote) : null)
        select count;

    public static bool HaveSameOutcome(VoteDone done, VoteResult why, ImmutableArray<ItemOutcome> apart) =>
        done.Why!.Outcome == why.Outcome
        && done.Motion.Covers.All(item => done.OutcomeOn(item) == (done with { Apart = apart }).OutcomeOn(item));

    /// <summary>The last checkpoint before the first change, and before each vote whose count the changed steps may affect.</summary>
    private static Checkpoint<Meeting> StartOf(Journal journal, JournalEdit edit)
    {
        var same = journal.SameAtStart(edit.Steps);
        var affected = journal.Steps.Skip(same).Concat(edit.Steps.Skip(same)).Select(step => step.Event switch
        {
            BallotCorrected e => e.Vote,
            VoteCorrected { Why.IsByVoice: true } e => e.Vote,
            _ => (int?)null,
        });
        var first = affected.Append(edit.Declared?.Vote).Min() ?? int.MaxValue;
        return journal.Checkpoints.All.FindLast(one => one.Steps <= same && one.State.ItsSession!.Votes.LastVote < first)
            ?? new(0, MeetingDecider.Initial);
    }

    private static bool AreSame(VoteCorrected one, VoteCorrected? other) => other is not null && Kinds.Write(one) == Kinds.Write(other);

    private static bool IsBusiness(MeetingEvent step) => step is Moved or CandidatePut or Seconded or TakenUpWithoutSecond
        or DiedForWantOfSecond or MotionWithdrawn or AmendedByConsent or VoteOpened or VoteVoided
        or ItemCalled or ItemFinished or Recessed or Adjourned;

    private void Play(Recorded<MeetingEvent> step, bool hasBusinessAfter)
    {
        if (!Fits(step))
            return;
        if (step.Event is Voted voted && Session.Roll.EntryOf(voted.Seat, step.Actor) == EnteredBy.Themselves)
            NoteOwnBallot(voted.Seat, voted.Choice, isCounted: false);
        if (step.Event is VoteOpened opened && BallotMeasureRule.Corrected(Session, opened.Rule) is var rule && rule != opened.Rule)
            step = step with { Event = opened with { Rule = rule } };
        if (step.Event is VoteClosed closed)
            step = Close(step, closed, hasBusinessAfter);
        if (step.Event is VoteCorrected { Why.IsDecided: true } corrected)
            declared[corrected.Vote] = corrected.Why.Outcome;
        if (Refusal is not null)
            return;
        Meeting = MeetingDecider.FoldStep(Meeting, step);
        Steps.Add(step);
        if (step.Event is CalledToOrder or ChairTaken && Session.Roll is { Presiding: { } officer } roll && roll.IsAway(officer))
            Object(step, CorrectionRefusals.NotThere(roll.PresidingAs!.DisplayName, "preside"));
    }

    private bool Fits(Recorded<MeetingEvent> step)
    {
        var hasSubject = StepFit.HasItsSubject(Meeting, step.Event);
        if (hasSubject && (Meeting.ItsSession is null || StepFit.HasItsMember(Session, step.Event)))
        {
            if (step.Event is CheckedIn e && Session.Roll.SeatOf(e.Occupant) is { } other && other.Holder != e.Seat)
                Object(step, MeetingRefusals.SeatedElsewhere);
            return true;
        }

        if (original is null)
            unusual.Add(step.Version);
        if ((original ?? this).unusual.Contains(step.Version) && Meeting.ItsSession is not null)
            return true;
        if (hasSubject && StepFit.ActOf(step.Event) is { } act)
            Object(step, CorrectionRefusals.NotThere(NameOf(StepSeats.Of(step.Event)!.Value), act));
        return false;
    }

    private void Object(Recorded<MeetingEvent> step, Refusal refusal)
    {
        if (original is null)
            unusual.Add(step.Version);
        else if (!original.unusual.Contains(step.Version))
            Refusal ??= refusal;
    }

    private string NameOf(MemberId seat) => original?.Meeting.ItsSession?.Roll.FindEver(seat)?.Called ?? "That member";

    private void NoteOwnBallot(MemberId seat, Choice choice, bool isCounted)
    {
        var (vote, motion) = (Session.Vote!, Session.Top!);
        if (vote.TakenOnPaper is not null)
            return;
        var below = motion.Kind == MotionKind.Amend ? Session.Business.Motions.ElementAtOrDefault(^2)?.Words : null;
        var ballot = new OwnBallot(vote.Vote, seat, choice, isCounted, motion.Words, below, string.Join(',', motion.Items), motion.To);
        ownBallots[ballot] = Session.Roll.FindEver(seat)!.Called!;
    }

    private Recorded<MeetingEvent> Close(Recorded<MeetingEvent> step, VoteClosed closed, bool hasBusinessAfter)
    {
        var vote = Session.Vote!;
        foreach (var (seat, choice) in vote.Ballots.Select(ballot => (new MemberId(ballot.Key), ballot.Value)))
        {
            if (!vote.Entered.Contains(seat) && !Session.IsOut(vote.CastBy(Session.Roll.FindEver(seat)!)))
                NoteOwnBallot(seat, choice, isCounted: true);
        }

        if (vote is { Method: VoteMethod.HandCount, Hands: { } hands } && hands.Total > Session.Attending)
        {
            Refusal ??= CorrectionRefusals.TooManyHands(closed.Vote);
            return step;
        }

        (atClose[closed.Vote], declared[closed.Vote]) = (Session, closed.Why.Outcome);
        if (original?.atClose.GetValueOrDefault(closed.Vote) is not { } was)
            return step;
        var count = Count(Session, vote);
        if (AreSame(count, original.Count(was, was.Vote!)))
            return step;
        var isAsAnnounced = HaveSameOutcome(VoteDone.Of(Session, closed), count.Why, count.Apart);
        // A voice vote that loses its quorum keeps what the chair declared.
        if (!isAsAnnounced && (hasBusinessAfter || !count.Why.IsDecided))
            return step;
        var returns = Session.Top!.Kind == MotionKind.Reconsider && count.Why.Outcome == VoteOutcome.Adopted;
        var recounted = closed with { Why = count.Why, Apart = count.Apart.IsEmpty ? null : count.Apart };
        return step with { Event = isAsAnnounced ? recounted : recounted with { ReturnsMotion = returns } };
    }

    /// <summary>With the ballots that were corrected after the close.</summary>
    private VoteCorrected FinalCount(int vote) => Count(atClose[vote], Session.Votes.ResultOf(vote)!.Vote);

    private VoteCorrected Count(Session then, BallotBox vote)
    {
        var why = Teller.ResultOf(then, vote);
        if (vote.Method == VoteMethod.Voice)
        {
            var outcome = edit.Declared is var (number, said) && number == vote.Vote ? said : declared[vote.Vote];
            why = why.ByVoice(why.Outcome == VoteOutcome.NoQuorum ? VoteOutcome.NoQuorum : outcome, then.Attending);
        }

        return new(vote.Vote, why, why.Outcome == VoteOutcome.Adopted ? Teller.Apart(then, vote) : [], IsNewResult: false);
    }

    /// <summary>A ballot that a member cast herself, with all that she saw.</summary>
    private sealed record OwnBallot(
        int Vote, MemberId Seat, Choice Choice, bool IsCounted, MotionWords Words, MotionWords? Amends, string Items, Destination? To);
}
