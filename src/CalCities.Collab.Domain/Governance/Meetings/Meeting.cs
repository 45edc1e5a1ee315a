using System.Diagnostics;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>A meeting, as deciding needs it.</summary>
public closed record Meeting
{
    /// <summary>Empty in a view that hides the open vote's tally.</summary>
    public Journal Journal { get; init; } = Journal.Empty;

    internal MeetingPlan ItsPlan => this switch
    {
        Planned meeting => meeting.Plan,
        Sitting meeting => meeting.Plan,
        Adjourned meeting => meeting.Plan,
        Cancelled meeting => meeting.Plan,
        _ => throw new UnreachableException("A meeting that nobody scheduled has no plan."),
    };

    /// <summary>Null before the roll is opened.</summary>
    internal Session? ItsSession => (this as Sitting)?.Session ?? (this as Adjourned)?.Session;

    /// <summary>Called to order, or over: until then the roll may be opened anew, and the meeting moved or canceled.</summary>
    internal bool HasBegun => this is not (Planned or Sitting { Session.Phase: Phase.RollOpen });

    internal bool HasEnded => this is Adjourned or Cancelled;

    /// <summary>The meeting as it will be once these events of this turn are recorded.</summary>
    internal Meeting After(IEnumerable<MeetingEvent> events, DecisionContext context) => events.Aggregate(this, (meeting, happened) =>
        MeetingDecider.Fold(meeting, new(context.To, long.MaxValue, 0, default, 0, context.Actor.NameInLog, context.Time, happened)));

    public sealed record Unscheduled : Meeting;

    public sealed record Planned(MeetingPlan Plan) : Meeting;

    /// <summary>The roll is open, or it is in session.</summary>
    public sealed record Sitting(MeetingPlan Plan, Session Session) : Meeting
    {
        /// <summary>Until then its opening can be undone.</summary>
        public bool HasDoneBusiness => !Plan.Pulled.IsEmpty || Session is not
        {
            HasReport: false,
            Business: { Up: null, Earlier.IsEmpty: true, LastMotion: 0, Point: null, Ruling: null, Exceptions.IsEmpty: true },
            Speakers: { Speech: null, Spoken: [] },
        };
    }

    public sealed record Adjourned(MeetingPlan Plan, Session Session) : Meeting;

    public sealed record Cancelled(MeetingPlan Plan) : Meeting;
}

/// <summary>A meeting from its roll to its end: four parts, each fact in one of them, and what takes several of them to say.</summary>
public sealed record Session(BodyRules Rules, GroupPower Power)
{
    public Roll Roll { get; init; } = new();

    public Business Business { get; init; } = new();

    public Speakers Speakers { get; init; } = new();

    public Votes Votes { get; init; } = new();

    public MinutesForm MinutesForm { get; init; }

    /// <summary>An election's result or a credentials report was entered after the call to order.</summary>
    public bool HasReport { get; init; }

    /// <summary>The league's name when the roll was opened; null in older logs.</summary>
    public string? League { get; init; }

    /// <inheritdoc cref="MeetingEvent.RollOpened.BallotMeasuresNeed" />
    public Threshold? BallotMeasureThreshold { get; init; }

    /// <summary>A session copies the rules that are in force as its roll opens, so that later changes don't affect it.</summary>
    internal static Session OpenedBy(MeetingEvent.RollOpened e) =>
        new(e.Rules, e.Power) { MinutesForm = e.MinutesForm, League = e.League, BallotMeasureThreshold = e.BallotMeasuresNeed };

    /// <summary>An election by ballot was reported in this meeting.</summary>
    public bool HasBallotElection { get; init; }

    /// <inheritdoc cref="MeetingEvent.Reported.Winners" />
    public ImmutableArray<OfficeWinner> ElectedByBallot { get; init; } = [];

    public bool HasElection => HasBallotElection || !Business.Elections.IsEmpty;

    /// <inheritdoc cref="MeetingEvent.OfficesHandedOver" />
    public bool HasHandedOver => Business.HasHandedOver;

    public Phase Phase => Business.Phase;

    /// <summary>The officer who presides has lost that office. One whose successor is elected here may finish the meeting.</summary>
    public bool IsChairVacant => Roll.HasPresiderLostOffice && !HasElection;

    /// <summary>The item that is up.</summary>
    public int? Item => Business.Up?.Item;

    /// <summary>The motion that is taken next.</summary>
    public StatedMotion? Top => Business.Top;

    /// <summary>The vote that is open.</summary>
    public BallotBox? Vote => Votes.Open;

    public ImmutableArray<VoteDone> Results => Votes.Results;

    /// <summary>Seats that are present, without those who take no part in the item at hand.</summary>
    public IEnumerable<MeetingSeat> Taking => Roll.Seats.Values.Where(TakesPart);

    /// <summary>How many take part.</summary>
    public int Attending => Roll.Occupancy.Present - PresentButOut.Count();

    /// <summary>Whether one of those who take part is remote.</summary>
    public bool HasRemote => Roll.Occupancy.Remote > PresentButOut.Count(seat => seat.IsRemote);

    /// <summary>Someone takes part remotely, and the body's rules then allow no other way to vote.</summary>
    public bool IsRollCallOnly => Rules is { RemoteMakesRollCall: true, IsInformal: false } && HasRemote;

    public int QuorumNeeded => Rules.Quorum.Needed(Roll.AllSeats, Roll.Filled);

    public bool HasQuorum => Attending >= QuorumNeeded;

    /// <summary>There would be a quorum for another item: only who is recused from this one is missing.</summary>
    public bool LacksOnlyRecused => !HasQuorum && Roll.Occupancy.Present >= QuorumNeeded;

    /// <summary>A vote is open that can't go on with so few. One to recess or adjourn can.</summary>
    public bool HasLostQuorumInVote => Vote is { } vote && vote.Rule.Quorum != QuorumRule.NotAsked && !HasQuorum;

    /// <summary>The open vote takes no ballots for now: the quorum is lost, or a point of order waits for its ruling.</summary>
    public bool IsVotePaused => HasLostQuorumInVote || (Vote is not null && Business.Point is not null);

    /// <summary>
    /// One of those who take part holds an office that presides. Of who leads the body without a seat in it, nobody can say that they are
    /// still there.
    /// </summary>
    public bool IsLed => Taking.Any(CanPreside);

    internal bool CanPreside(MeetingSeat seat) =>
        Roll.HoldsOffice(seat) && !(IsChairVacant && seat.Occupant == Roll.Presiding) && !IsCandidate(seat.Holder);

    /// <summary>The member stands in the election that is under way.</summary>
    public bool IsCandidate(MemberId member) =>
        Business.Election is { } election && election.HasCandidate(member) && !election.IsDecidedIn(this);

    private IEnumerable<MeetingSeat> PresentButOut => Roll.Recusals.Keys.Select(member => Roll.SeatOf(new(member)))
        .OfType<MeetingSeat>().Where(seat => seat.IsPresent && IsOut(seat));

    /// <summary>
    /// Takes no part in what is at hand. The consent calendar is many items: who is recused from one of them takes part in the others,
    /// and is counted so item by item. One motion on several items is one matter.
    /// </summary>
    public bool IsOut(MeetingSeat seat) => !Business.IsOnCalendar && (Roll.IsRecused(seat, Item)
        || (Business.Motions is [{ AlsoOn: [_, ..] others }, ..] && others.Any(item => Roll.IsRecused(seat, item))));

    /// <inheritdoc cref="IsOut(MeetingSeat)" />
    public bool IsOut(MemberId seat) => Roll.Find(seat) is { } found && IsOut(found);

    /// <summary>Someone is recused from the item at hand, and another sits in the seat for it.</summary>
    public bool IsKeptOut(MeetingSeat seat, MemberId member) =>
        seat.IsPresent && seat.Occupant != member && IsOut(seat with { Occupant = member });

    public bool TakesPart(MeetingSeat seat) => seat.IsPresent && !IsOut(seat);

    /// <summary>The item has ended, or a vote decided something on it without them: that is not undone.</summary>
    public bool Stands(Recusal recusal, int item) => Business.IsFinished(item)
        || Results.Skip(recusal.Votes).Any(done => done is { Voided: null, Why.IsDecided: true } && done.Motion.IsOn(item));

    /// <summary>The motion by which the body referred or postponed this item, if that is the last thing it did with it.</summary>
    public StatedMotion? SentOn(int item) =>
        Results.LastOrDefault(done => done.Voided is null && done.Motion.IsOn(item)) is { IsAdopted: true, Motion.To: not null } last
            ? last.Motion
            : null;

    /// <summary>It is to be taken up another time.</summary>
    public bool IsPutOff(int item)
    {
        if (!Business.IsFinished(item) || Business.Endings.GetValueOrDefault(item, ItemEnding.Continued) != ItemEnding.Continued)
            return false;
        var votes = Results.Where(done => done.Motion.IsOn(item)).ToList();
        var isTabled = votes is [.., { Motion.Kind: MotionKind.Table, Voided: null, IsAdopted: true }];
        var calendar = votes.FindLast(done => done.Stands && Parliamentarian.Disposes(this, done.Motion.Kind));
        return isTabled || Business.WithoutQuorum.Contains(item) || calendar?.LeavesUndecided(item) == true
            || ItemEndings.Of(this, item) == ItemEnding.Continued || Decisions.WasLeftUndecided(this, item);
    }
}
