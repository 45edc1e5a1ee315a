using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;

namespace CalCities.Collab.Meetings;

using BallotsByVote = ImmutableSortedDictionary<int, ImmutableSortedDictionary<string, Ballot>>;

/// <summary>What pages show of a meeting: the state that deciding rests on, the record line by line, and the ballots.</summary>
public sealed record MeetingView(MeetingId Meeting, Meeting State, long Version, ImmutableList<RecordLine> Record, BallotsByVote Ballots)
    : IView<MeetingView, MeetingEvent>
{
    public MeetingPlan? Plan => State is Meeting.Unscheduled ? null : State.ItsPlan;

    /// <summary>Null before the roll is opened.</summary>
    public Session? Session => State.ItsSession;

    /// <summary>In session or about to be.</summary>
    public bool IsSitting => State is Meeting.Sitting;

    /// <summary>Who sat in the meeting before another took the seat.</summary>
    public ImmutableArray<MeetingSeat> Earlier { get; private init; } = [];

    /// <summary>Every seat of the roll, and whoever else attended in one.</summary>
    public IEnumerable<MeetingSeat> Attendance => Session?.Roll is not { } roll ? [] : roll.Seats.Values.Concat(Earlier)
        .Concat(roll.Vacated.Values.Where(gone => gone.Occupant is { } sat && roll.Seats.Values.All(seat => seat.Occupant != sat)));

    /// <summary>The version of the last event that changed more than the open vote's tally.</summary>
    public long LastNonTallyVersion { get; private init; }

    /// <summary>The version at which the turnout of a hidden tally last changed.</summary>
    public long LastTurnoutVersion { get; private init; }

    /// <summary>Set while a roll call's tally is hidden, for those who have a seat or keep the roll.</summary>
    public VoteTurnout? Turnout { get; internal init; }

    /// <summary>The version at which the last vote was opened.</summary>
    public long Opened { get; private init; }

    /// <summary>The votes whose ballots this viewer may not see: the open one, and those voided while their tally was hidden.</summary>
    public ImmutableArray<int> Hidden { get; internal init; } = [];

    /// <summary>This viewer may not see how the open vote stands.</summary>
    public bool IsTallyHidden => Session?.Vote is { } open && Hidden.Contains(open.Vote);

    /// <summary>Seats that are to be called still in the open vote. Of a cut view, only for the chair and the clerk.</summary>
    public ImmutableArray<MemberId> Awaited =>
        !IsTallyHidden && Session is { Vote: { } vote } session ? Teller.Unaccounted(session, vote) : AwaitedForChairOrClerk;

    /// <summary>The open vote is a tie with all others accounted for. Of a cut view, only for who presides and votes to break it.</summary>
    public bool IsTied => IsTallyHidden ? IsTiedForChair : Session is { Vote: { } vote } session && Teller.IsTied(session, vote);

    /// <summary>The step that whoever took it can still undo. Of a cut view, only for the chair and the clerk.</summary>
    public UndoableStep? LastStep => IsTallyHidden ? LastStepForChairOrClerk : UndoRules.LastStep(State);

    /// <summary>The text of the final minutes; null while they can change, and where the body approved the log.</summary>
    public MinutesDocument? StoredMinutes { get; private init; }

    /// <summary>What members have disputed in their statements, and neither withdrawn nor had corrected.</summary>
    public ImmutableList<RaisedDispute> Disputes => AllDisputes.FindAll(one => one.State is DisputeState.Waiting or DisputeState.Declined);

    internal ImmutableList<RaisedDispute> AllDisputes { get; private init; } = [];

    internal ImmutableDictionary<MemberId, ImmutableList<StatementEntry>> Statements { get; private init; } = [];

    internal UnannouncedBallots Unannounced { get; private init; } = UnannouncedBallots.None;

    /// <summary>Like the journal, they are left out of a view that hides a tally.</summary>
    internal Checkpoints<MeetingView> Checkpoints { get; init; } = Checkpoints<MeetingView>.None;

    internal UndoableStep? LastStepForChairOrClerk { get; init; }

    internal ImmutableArray<MemberId> AwaitedForChairOrClerk { get; init; } = [];

    internal bool IsTiedForChair { get; init; }

    /// <summary>What the action minutes are written from: every event but those of a tally.</summary>
    internal ImmutableList<Proceeding> Proceedings { get; private init; } = [];

    /// <summary>The chair is told whose device is not connected, so guests must not crowd delegates out.</summary>
    public static int MaxPresent => 6_000;

    public static MeetingView Blank(StreamId stream) => new(MeetingId.Of(stream), new Meeting.Unscheduled(), 0, [], BallotsByVote.Empty);

    public static MeetingView Fold(MeetingView view, Recorded<MeetingEvent> recorded)
    {
        var state = MeetingDecider.Fold(view.State, recorded);
        var next = recorded.Event is MeetingEvent.RecordCorrected e ? view.Replayed(state, e) : view.After(state, recorded);
        next = next with
        {
            Unannounced = view.Unannounced.After(recorded),
            Checkpoints = next.Checkpoints.After(recorded, state.Journal.Steps.Count, next),
        };
        if (recorded.Event is MeetingEvent.VoteCorrected recount)
            next = next with { Record = view.Superseding(view.LinesWithResultOf(recount.Vote)) };
        if (recorded.Event is not MeetingEvent.LineCorrected corrected)
            return next with { Record = next.Record.AddRange(MinutesForms.LogWriterOf(next, view.Session, recorded).Lines()) };
        var place = view.Record.FindIndex(line => line.Version == corrected.Line);
        return next with { Record = view.Record.SetItem(place, view.Record[place].With(corrected, recorded.Time)) };
    }

    /// <summary>What others recorded in this member's name, oldest first.</summary>
    public ImmutableList<StatementEntry> StatementOf(MemberId member) => Session is null ? [] : Statements.GetValueOrDefault(member, []);

    /// <summary>When an item was first called; null if it was not, as on a consent calendar.</summary>
    public DateTimeOffset? CalledAt(int item) => Proceedings.Find(step => (step.Event as MeetingEvent.ItemCalled)?.Item == item)?.At;

    /// <summary>When a vote was closed. Null while it is open, and if it was voided before its close.</summary>
    public DateTimeOffset? ClosedAt(int vote) => Proceedings.FindLast(step => (step.Event as MeetingEvent.VoteClosed)?.Vote == vote)?.At;

    /// <summary>A sentence for each correction that changed this vote.</summary>
    public IEnumerable<string> CorrectionsOf(int vote)
    {
        var last = "";
        foreach (var step in Proceedings)
        {
            if (step.Event is MeetingEvent.RecordCorrected corrected)
                last = corrected.What;
            else if ((step.Event as MeetingEvent.VoteCorrected)?.Vote == vote)
                yield return last;
        }
    }

    /// <summary>A seat's ballot in a vote, open or closed, if it has one that this viewer may see.</summary>
    public Ballot? BallotOf(int vote, MemberId seat) => Ballots.GetValueOrDefault(vote)?.GetValueOrDefault(seat.Value);

    /// <summary>Whether the chair or the clerk entered how a named member stands on one item of a consent calendar in a vote.</summary>
    public bool WasEnteredFor(string name, int vote, int item)
    {
        var last = Proceedings.TakeWhile(step => (step.Event as MeetingEvent.VoteClosed)?.Vote != vote)
            .LastOrDefault(step => (step.Event as MeetingEvent.Excepted)?.Item == item && step.Who == name);
        if (last is { Event: MeetingEvent.Excepted { Choice: not Choice.Yes } })
            return last.IsEntered;
        return Ballots.GetValueOrDefault(vote)?.Values.Any(ballot => ballot.Name == name && ballot.IsEntered) == true;
    }

    /// <summary>The ballot that someone cast in a vote, for whichever seat; null where another cast their seat's.</summary>
    public Ballot? CastBy(MemberId member, int vote) => BallotOf(vote, member) is { } own && own.CastBy.Occupant == member
        ? own
        : Ballots.GetValueOrDefault(vote)?.Values.FirstOrDefault(ballot => ballot.CastBy.Occupant == member);

    /// <summary>The ballots that someone cast on an item, the last vote last, where this viewer may see them.</summary>
    public IEnumerable<(int Vote, MemberId Seat)> BallotsOf(MemberId member, int item) =>
        from vote in Ballots
        where (Session!.Votes.ResultOf(vote.Key)?.Motion ?? Session.Top!).IsOn(item)
        from ballot in vote.Value
        where ballot.Value.CastBy.Occupant == member
        select (vote.Key, new MemberId(ballot.Key));

    /// <summary>The view of a meeting's corrected steps, without the log.</summary>
    internal static MeetingView Of(StreamId stream, Meeting state) =>
        state.Journal.Steps.Aggregate(Blank(stream), FoldStep);

    private static MeetingView FoldStep(MeetingView view, Recorded<MeetingEvent> step) =>
        view.After(MeetingDecider.FoldStep(view.State, step), step);

    private MeetingView After(Meeting state, Recorded<MeetingEvent> step)
    {
        var isTally = MeetingVisibility.IsOfTheTally(step.Event);
        var next = this with
        {
            State = state,
            Version = step.Version,
            StoredMinutes = state.ItsPlan.Minutes.AreFinal ? (step.Event as MeetingEvent.MinutesStored)?.Document ?? StoredMinutes : null,
            Earlier = EarlierAfter(step.Event),
            LastNonTallyVersion = isTally ? LastNonTallyVersion : step.Version,
            LastTurnoutVersion = VoteTurnout.CountAnswers(state) == VoteTurnout.CountAnswers(State) ? LastTurnoutVersion : step.Version,
            Opened = step.Event is MeetingEvent.VoteOpened ? step.Version : Opened,
            Ballots = BallotsFold.After(this, (state as Meeting.Sitting)?.Session.Vote, step),
        };
        return isTally ? next : next with
        {
            Proceedings = Proceedings.Add(Proceeding.Of(step, Session, next)),
            Statements = StatementFold.After(this, next, step),
            AllDisputes = RaisedDispute.After(AllDisputes, step),
        };
    }

    /// <summary>All but the log is made again from the corrected steps. The log keeps its lines, and marks those that are wrong.</summary>
    private MeetingView Replayed(Meeting state, MeetingEvent.RecordCorrected e)
    {
        var wrong = e.Changes.Where(change => change.Steps is not [.., var now] || State.Journal.At(change.Line) is not { } was
            || was.Time != now.At || Kinds.Write(was.Event) != Kinds.Write(now.Event)).Select(change => change.Line).ToHashSet();
        var (view, checkpoints) = Checkpoints.Refold(state.Journal.Steps, State.Journal.UnchangedBy(e), Blank(Meeting.Stream), FoldStep);
        return view with { State = state, Record = Superseding(wrong), Checkpoints = checkpoints };
    }

    private ImmutableList<RecordLine> Superseding(HashSet<long> wrong) =>
        [.. Record.Select(line => wrong.Contains(line.Version) ? line with { IsSuperseded = true } : line)];

    private HashSet<long> LinesWithResultOf(int vote) =>
    [
        .. from step in Proceedings
           where ((step.Event as MeetingEvent.VoteClosed)?.Vote ?? (step.Event as MeetingEvent.VoteCorrected)?.Vote) == vote
           select step.Version,
    ];

    private ImmutableArray<MeetingSeat> EarlierAfter(MeetingEvent happened)
    {
        if (happened is MeetingEvent.RollClosed or MeetingEvent.CallToOrderUndone)
            return [];
        if (happened is not MeetingEvent.CheckedIn sits || Session is not { Phase: not Phase.RollOpen } session)
            return Earlier;
        var others = Earlier.RemoveAll(sat => sat.Occupant == sits.Occupant);
        return session.Roll.Find(sits.Seat) is { Occupant: { } left } handed && left != sits.Occupant ? others.Add(handed) : others;
    }
}
