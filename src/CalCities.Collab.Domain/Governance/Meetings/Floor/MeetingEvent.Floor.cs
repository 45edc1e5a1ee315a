using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Conferences;
using CalCities.Collab.Elections;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

public closed partial record MeetingEvent
{
    [Kind("meetings.item-pulled.v1")]
    public sealed record ItemPulled(int Item, MemberId Seat) : OfFloor;

    /// <summary>
    /// The roster that everything later rests on. Alternates: those who are named for no single seat, but for their city's.
    /// </summary>
    [Kind("meetings.roll-opened.v1")]
    public sealed record RollOpened(ImmutableArray<RollSeat> Seats, ImmutableArray<MemberId> Alternates, int Vacancies, BodyRules Rules,
        GroupPower Power, Byline By) : OfFloor
    {
        /// <summary>Whose meeting it is; null in logs from before rolls followed their groups.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public GroupId? Group { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public MinutesForm MinutesForm { get; init; }

        /// <summary>The league's name, for the minutes.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? League { get; init; }

        /// <summary>Null for a body that doesn't decide, and in older logs, whose results stand.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Threshold? BallotMeasuresNeed { get; init; }
    }

    /// <summary>
    /// The body's seats changed while the meeting sat. Seats: those that are new or read otherwise; Emptied: those in which an alternate
    /// sat who is none any more. Alternates and Vacancies: as they are from now on.
    /// </summary>
    [Kind("meetings.roll-revised.v1")]
    public sealed record RollRevised(
        ImmutableArray<MemberId> Vacated, ImmutableArray<RollSeat> Seats, ImmutableArray<MemberId> Emptied,
        ImmutableArray<MemberId> Alternates, int Vacancies) : OfFloor
    {
        /// <summary>Cities' seats that have another holder now, and in which the same person goes on sitting.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<RenamedSeat>? Renamed { get; init; }
    }

    [Kind("meetings.adjourned.v1")]
    public sealed record Adjourned(Byline By) : OfFloor
    {
        /// <summary>Whose meeting it was; not told before 2026-12-17.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public GroupId? Group { get; init; }

        /// <summary>What goes back to the body's docket, as it reads now; null where there is nothing.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<AgendaItem>? Unfinished { get; init; }

        /// <summary>What it adopted on bills, which no void or reconsideration can change any more; null where there is nothing.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<BillDecision>? Adopted { get; init; }

        /// <summary>The sources of the docket's items that it ended without a vote; null where there are none.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<string>? WithoutVote { get; init; }
    }

    /// <summary>It was opened by mistake: nobody has attended, and the meeting is planned again.</summary>
    [Kind("meetings.roll-closed.v1")]
    public sealed record RollClosed(GroupId Group, Byline By) : OfFloor;

    [Kind("meetings.call-to-order-undone.v1")]
    public sealed record CallToOrderUndone(Byline By) : OfFloor;

    /// <summary>
    /// The body named who sits there (Member) to preside, neither chair nor vice chair being able to. By: who entered it.
    /// </summary>
    [Kind("meetings.pro-tem-named.v1")]
    public sealed record ProTemNamed(MemberId Seat, MemberId Member, Byline By) : OfFloor;

    [Kind("meetings.item-called.v1")]
    public sealed record ItemCalled(int Item) : OfFloor;

    [Kind("meetings.stage-opened.v1")]
    public sealed record StageOpened(Stage Stage) : OfFloor;

    /// <summary>Name: how the occupant is named on the roll and in the minutes.</summary>
    [Kind("meetings.checked-in.v1")]
    public sealed record CheckedIn(MemberId Seat, MemberId Occupant, Byline Name, bool IsRemote) : OfFloor;

    [Kind("meetings.stepped-out.v1")]
    public sealed record SteppedOut(MemberId Seat) : OfFloor;

    [Kind("meetings.returned.v1")]
    public sealed record Returned(MemberId Seat) : OfFloor;

    [Kind("meetings.left.v1")]
    public sealed record Left(MemberId Seat) : OfFloor
    {
        /// <summary>They had been checked in by mistake, and did not attend; left away in the log otherwise.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool WasMistaken { get; init; }
    }

    /// <summary>Who sits there takes no part in the item, wherever they sit afterwards. IsLate: it was under way already.</summary>
    [Kind("meetings.recused.v1")]
    public sealed record Recused(MemberId Seat, int Item, string Interest, bool IsLate) : OfFloor;

    [Kind("meetings.recusal-taken-back.v1")]
    public sealed record RecusalTakenBack(MemberId Member, int Item) : OfFloor;

    /// <summary>Seat: null for someone who has none here.</summary>
    [Kind("meetings.asked-to-speak.v1")]
    public sealed record AskedToSpeak(int Speaker, MemberId? Seat, string Name, string Affiliation, Side Side) : OfFloor
    {
        /// <summary>A time of their own, given by the clerk; left away in the log otherwise.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public int? Seconds { get; init; }
    }

    [Kind("meetings.speaker-skipped.v1")]
    public sealed record SpeakerSkipped(int Speaker) : OfFloor;

    [Kind("meetings.audio-reported.v1")]
    public sealed record AudioReported(MemberId Seat, bool CanBeHeard) : OfFloor;

    [Kind("meetings.speeches-limited.v1")]
    public sealed record SpeechesLimited(int Seconds) : OfFloor;

    [Kind("meetings.taken-off-list.v1")]
    public sealed record TakenOffList(int Speaker) : OfFloor;

    [Kind("meetings.recognised.v1")]
    public sealed record Recognised(int Speaker, int Seconds) : OfFloor;

    [Kind("meetings.time-extended.v1")]
    public sealed record TimeExtended(int Speaker, int Seconds) : OfFloor;

    [Kind("meetings.speech-ended.v1")]
    public sealed record SpeechEnded(int Speaker, int SpokeSeconds) : OfFloor;

    [Kind("meetings.list-closed.v1")]
    public sealed record ListClosed : OfFloor;

    [Kind("meetings.list-opened.v1")]
    public sealed record ListOpened : OfFloor;

    /// <summary>
    /// NeedsSecond: nothing further happens with it before someone seconds it. Covers: the items that a motion on the consent calendar
    /// adopts.
    /// </summary>
    [Kind("meetings.moved.v1")]
    public sealed record Moved(int Motion, int? Item, MemberId Seat, MotionKind Kind, MotionWords Words, bool NeedsSecond,
        ImmutableArray<int> Covers) : OfFloor
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Destination? To { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<int>? AlsoOn { get; init; }
    }

    [Kind("meetings.seconded.v1")]
    public sealed record Seconded(int Motion, MemberId Seat) : OfFloor;

    /// <summary>The chair goes on though nobody seconded it, where the rules of order let them.</summary>
    [Kind("meetings.taken-up-without-second.v1")]
    public sealed record TakenUpWithoutSecond(int Motion) : OfFloor;

    /// <summary>Nobody seconded it: it is off the floor.</summary>
    [Kind("meetings.died-for-want-of-second.v1")]
    public sealed record DiedForWantOfSecond(int Motion) : OfFloor;

    [Kind("meetings.nominations-opened.v1")]
    public sealed record NominationsOpened : OfFloor
    {
        /// <summary>Null in older logs, whose nominations were only names.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ElectiveOffice? Office { get; init; }
    }

    /// <summary>Seat: the nominator's. Name: the nominee's.</summary>
    [Kind("meetings.nominated.v1")]
    public sealed record Nominated(MemberId Seat, string Name) : OfFloor
    {
        /// <summary>The nominee; null in older logs.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MemberId? Member { get; init; }
    }

    /// <summary>Member: the nominee. Seat: the seconder's.</summary>
    [Kind("meetings.nomination-seconded.v1")]
    public sealed record NominationSeconded(MemberId Member, MemberId Seat) : OfFloor;

    /// <summary>The nominee accepted, or else declined or withdrew.</summary>
    [Kind("meetings.nomination-answered.v1")]
    public sealed record NominationAnswered(MemberId Member, bool Accepts) : OfFloor;

    /// <summary>The motion to elect this candidate is pending. See <see cref="ElectionMotion"/>.</summary>
    [Kind("meetings.candidate-put.v1")]
    public sealed record CandidatePut(int Motion, MemberId Member, bool HasLostBefore, ImmutableArray<EarlierVote> OtherVotes)
        : OfFloor;

    /// <summary>Those whom the meeting elects take office without waiting for its adjournment.</summary>
    [Kind("meetings.offices-handed-over.v1")]
    public sealed record OfficesHandedOver : OfFloor;

    /// <summary>News for the group: who takes office and who lost, in place of what it was told before.</summary>
    [Kind("meetings.offices-settled.v1")]
    public sealed record OfficesSettled(GroupId Group, MeetingElections Now, MeetingElections Was) : OfFloor;

    /// <summary>By the chair, since nobody had one more name.</summary>
    [Kind("meetings.nominations-closed.v1")]
    public sealed record NominationsClosed : OfFloor;

    [Kind("meetings.motion-withdrawn.v1")]
    public sealed record MotionWithdrawn(int Motion) : OfFloor;

    [Kind("meetings.amended-by-consent.v1")]
    public sealed record AmendedByConsent(int Motion, MotionWords Words) : OfFloor;

    [Kind("meetings.point-raised.v1")]
    public sealed record PointRaised(MemberId Seat, string Words) : OfFloor;

    [Kind("meetings.point-ruled-on.v1")]
    public sealed record PointRuledOn(bool IsWellTaken, string Reason, Byline By) : OfFloor;

    /// <summary>By the chair's ruling this may be moved once though the rules of order refuse it.</summary>
    [Kind("meetings.ruled-in-order.v1")]
    public sealed record RuledInOrder(MotionKind Kind, string Reason, Byline By) : OfFloor;

    /// <summary>By the chair's ruling this, which is no motion, may be done once though the rules of order refuse it.</summary>
    [Kind("meetings.act-ruled-in-order.v1")]
    public sealed record ActRuledInOrder(Act Act, string Reason, Byline By) : OfFloor;

    /// <summary>The motion as it reads now is put to the vote, by this rule.</summary>
    [Kind("meetings.vote-opened.v1")]
    public sealed record VoteOpened(int Vote, int Motion, VoteMethod Method, VotingRule Rule) : OfFloor
    {
        /// <summary>When the roll was called on paper, where it was; left away in the log otherwise.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateTimeOffset? TakenOnPaper { get; init; }

        /// <summary>Who takes part in a vote on a candidate. It is stored, since a correction can take a check-in off the roll.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<SeatVoter>? Voters { get; init; }
    }

    [Kind("meetings.voted.v1")]
    public sealed record Voted(int Vote, MemberId Seat, Choice Choice) : OfFloor
    {
        /// <summary>Its receipt comes of the act alone (<see cref="Receipts"/>); false in logs from before that was so.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool HasBlindReceipt { get; init; }
    }

    /// <summary>The seat's ballot was pressed or entered again. It is recorded so that an older press can't replace it afterward.</summary>
    [Kind("meetings.ballot-repeated.v1")]
    public sealed record BallotRepeated(int Vote, MemberId Seat) : OfFloor;

    [Kind("meetings.objected.v1")]
    public sealed record Objected(int Vote, MemberId Seat) : OfFloor;

    /// <summary>The window for objections waits.</summary>
    [Kind("meetings.more-time-asked.v1")]
    public sealed record MoreTimeAsked(int Vote, MemberId Seat) : OfFloor;

    [Kind("meetings.window-ran-on.v1")]
    public sealed record WindowRanOn(int Vote) : OfFloor;

    /// <summary>At: when the clock of a roll call reminds those who have not voted.</summary>
    [Kind("meetings.reminder-set.v1")]
    public sealed record ReminderSet(int Vote, DateTimeOffset At) : OfFloor;

    /// <summary>To the first call.</summary>
    [Kind("meetings.did-not-answer.v1")]
    public sealed record DidNotAnswer(int Vote, MemberId Seat) : OfFloor;

    /// <summary>Present and not voting, all at once: none answered.</summary>
    [Kind("meetings.all-marked-silent.v1")]
    public sealed record AllMarkedSilent(int Vote, ImmutableArray<MemberId> Seats) : OfFloor;

    /// <summary>The seat is not marked as silent any more; where it wasn't, its first call is open again.</summary>
    [Kind("meetings.silence-taken-back.v1")]
    public sealed record SilenceTakenBack(int Vote, MemberId Seat) : OfFloor;

    /// <summary>It was entered for that seat, by mistake: the seat has yet to vote.</summary>
    [Kind("meetings.ballot-taken-out.v1")]
    public sealed record BallotTakenOut(int Vote, MemberId Seat) : OfFloor;

    [Kind("meetings.marked-silent.v1")]
    public sealed record MarkedSilent(int Vote, MemberId Seat, Silence Silence) : OfFloor;

    [Kind("meetings.hands-entered.v1")]
    public sealed record HandsEntered(int Vote, int Yes, int No, int Abstain) : OfFloor;

    /// <summary>
    /// Closed and announced: the ballots are frozen, the result and why. Apart: items of a consent calendar on which some seats stood
    /// elsewhere than on the rest; Pulled: those that are not taken up again with their calendar; null where there are none.
    /// </summary>
    [Kind("meetings.vote-closed.v1")]
    public sealed record VoteClosed(int Vote, VoteResult Why) : OfFloor
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<ItemOutcome>? Apart { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<int>? Pulled { get; init; }

        /// <summary>It adopts a motion to reconsider, and the reconsidered motion is pending again.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool ReturnsMotion { get; init; }
    }

    /// <summary>A seat is recorded so on one item of the consent calendar, whatever its vote on the rest; Yes takes that back.</summary>
    [Kind("meetings.excepted.v1")]
    public sealed record Excepted(int Item, MemberId Seat, Choice Choice) : OfFloor;

    /// <summary>
    /// What this motion means for the measures that it was about, as it stands from now on. Vote: the one that brought this about.
    /// </summary>
    [Kind("meetings.resolved.v1")]
    public sealed record Resolved(int Vote, int Motion, GroupId Group, string GroupName, GroupPower Power, ImmutableArray<Resolution> On)
        : OfFloor;

    /// <summary>A body that takes no positions adopted a motion on this bill, or that vote stands no more.</summary>
    [Kind("meetings.advice-changed.v1")]
    public sealed record AdviceChanged(BillId Bill) : OfFloor;

    /// <summary>A vote sent this item to another body or a later meeting. Item: as it is to read there; Group: this meeting's.</summary>
    [Kind("meetings.item-sent.v1")]
    public sealed record ItemSent(int Vote, AgendaItem Item, Destination To, GroupId Group, Byline By) : OfFloor;

    /// <summary>The vote that sent it was voided.</summary>
    [Kind("meetings.item-recalled.v1")]
    public sealed record ItemRecalled(int Vote, AgendaItem Item, Destination From, GroupId Group) : OfFloor;

    /// <summary>The vote that adopted another's minutes was voided or taken up again.</summary>
    [Kind("meetings.adoption-undone.v1")]
    public sealed record AdoptionUndone(MeetingId Of, int Item, int Vote) : OfFloor;

    [Kind("meetings.item-finished.v1")]
    public sealed record ItemFinished(int Item) : OfFloor
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ItemEnding? Ending { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Direction { get; init; }
    }

    [Kind("meetings.recessed.v1")]
    public sealed record Recessed(Byline By) : OfFloor
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? ClosedSessionOn { get; init; }
    }

    [Kind("meetings.resumed.v1")]
    public sealed record Resumed(Byline By) : OfFloor
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Report { get; init; }
    }

    /// <summary>By: who presides from then on.</summary>
    [Kind("meetings.called-to-order.v1")]
    public sealed record CalledToOrder(Byline By) : OfFloor
    {
        /// <summary>Null where the officer did it on their own device.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ForOfficer? Entered { get; init; }
    }

    [Kind("meetings.chair-taken.v1")]
    public sealed record ChairTaken(Byline By) : OfFloor
    {
        /// <inheritdoc cref="CalledToOrder.Entered" />
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ForOfficer? Entered { get; init; }
    }

    /// <summary>This meeting adopted another's minutes, on an item, by a vote; Group and Title are this meeting's.</summary>
    [Kind("meetings.minutes-adopted.v1")]
    public sealed record MinutesAdopted(MeetingId Of, int Item, int Vote, GroupId Group, string Title) : OfFloor
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool AsCorrected { get; init; }

        /// <summary>When the vote was taken, if it was entered or corrected later.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateTimeOffset? At { get; init; }
    }

    /// <summary>The body was told of these disputes in the minutes of an earlier meeting, which has this title.</summary>
    [Kind("meetings.disputes-announced.v1")]
    public sealed record DisputesAnnounced(MeetingId Of, string Title, ImmutableArray<long> Disputes) : OfFloor;

    /// <summary>Its ballots stay in the record and count nowhere; the motion is pending again, unless it is late.</summary>
    [Kind("meetings.vote-voided.v1")]
    public sealed record VoteVoided(int Vote, string Reason, Byline By) : OfFloor
    {
        /// <summary>A correction voided it after other business had begun. <see cref="BusinessReopened"/> says what comes back.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsLate { get; init; }

        /// <summary>The second person, where a <see cref="VoidProposed"/> came first.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Byline? AgreedBy { get; init; }
    }

    /// <summary>
    /// A vote was voided after other business had begun. Items: what it and the votes that rested on it were about. Its motions are
    /// pending again as soon as their item is up.
    /// </summary>
    [Kind("meetings.business-reopened.v1")]
    public sealed record BusinessReopened(int Vote, ImmutableArray<int> Items) : OfFloor;

    /// <summary>The open voice vote is a roll call from now on. Seat: who demanded it; null where the chair called for it.</summary>
    [Kind("meetings.roll-call-demanded.v1")]
    public sealed record RollCallDemanded(int Vote, MemberId? Seat) : OfFloor;

    /// <summary>A report that the hub wrote for the minutes. Like a result, it can't be edited.</summary>
    [Kind("meetings.reported.v1")]
    public sealed record Reported(string Subject, string Words) : OfFloor
    {
        /// <summary>Of an election by ballot that has ended. Null in older logs, whose winners took office at once.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<OfficeWinner>? Winners { get; init; }
    }

    /// <summary>News for the policy book or the Board's docket: a motion on a policy was adopted, or that no longer stands.</summary>
    /// <param name="Item">The item of a consent calendar; 0 for a motion of its own.</param>
    /// <param name="Count">Such as "27–8"; empty where nothing was counted.</param>
    /// <param name="From">The committee whose recommendation was before the body, if any.</param>
    [Kind("meetings.policy-decided.v1")]
    public sealed record PolicyDecided(int Motion, int Item, GroupId Group, string GroupName, GroupPower Power, MotionWords Words,
        string Count, DateTimeOffset At, GroupId? From, bool Stands) : OfFloor
    {
        /// <summary>The same words stood before. Only a detail, such as the count or the date, was corrected.</summary>
        public bool IsRestated { get; init; }

        /// <summary>Set instead of a policy for a committee's position on an item without a bill, such as Sponsor: its title.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Proposal { get; init; }

        /// <summary>The vote was taken on paper, and entered afterward.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsFromPaper { get; init; }
    }

    /// <summary>News for a conference. Result: null when the vote that decided it was voided or is being reconsidered.</summary>
    [Kind("meetings.resolution-decided.v1")]
    public sealed record ResolutionDecided(
        ConferenceId Conference, int Number, GroupId Group, string GroupName, ResolutionResult? Result) : OfFloor
    {
        /// <summary>When it was decided, if a correction tells of it later.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateTimeOffset? At { get; init; }
    }
}

/// <summary>How an item ends that no vote has decided.</summary>
public enum ItemEnding
{
    Received = 0,

    /// <summary>The body gave direction by consensus.</summary>
    Consensus = 1,

    /// <summary>It waits for the next meeting.</summary>
    Continued = 2,
    Withdrawn = 3,
}

/// <summary>The clerk entered that this officer presides.</summary>
public sealed record ForOfficer(MemberId Officer, Byline Clerk);
