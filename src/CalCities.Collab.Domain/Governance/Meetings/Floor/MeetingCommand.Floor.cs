using System.Text.Json.Serialization;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

public closed partial record MeetingCommand
{
    /// <summary>Any member takes an item out of the consent calendar; it comes up right after it.</summary>
    [Kind("meetings.pull-item")]
    public sealed record PullItem(int Item, MemberId Seat) : MeetingCommand;

    /// <summary>A member is recorded No or Abstain on one item of the consent calendar without pulling it; Yes takes that back.</summary>
    [Kind("meetings.except")]
    public sealed record Except(int Item, MemberId Seat, Choice Choice) : MeetingCommand;

    /// <summary>Opens the roll with the seats and rules of the group (the meeting's own) as they are now: members may check in.</summary>
    [Kind("meetings.open-roll")]
    public sealed record OpenRoll(GroupId Group) : MeetingCommand;

    [Kind("meetings.adjourn")]
    public sealed record Adjourn : MeetingCommand;

    /// <summary>The roll was opened by mistake: the meeting is planned again, for its day. Only until business was done.</summary>
    [Kind("meetings.close-roll")]
    public sealed record CloseRoll : MeetingCommand;

    /// <summary>
    /// Neither chair nor vice chair being able to preside, the body has named one of its members who are present to preside.
    /// </summary>
    [Kind("meetings.name-pro-tem")]
    public sealed record NameProTem(MemberId Seat) : MeetingCommand;

    /// <summary>Takes up an item; whoever has an interest recuses themselves now.</summary>
    [Kind("meetings.call-item")]
    public sealed record CallItem(int Item) : MeetingCommand;

    [Kind("meetings.open-stage")]
    public sealed record OpenStage(Stage Stage) : MeetingCommand;

    /// <summary>The roll follows the seats of the group as they are now; only the hub's own rule asks so.</summary>
    [Kind("meetings.revise-roll")]
    public sealed record ReviseRoll(GroupId Group) : MeetingCommand;

    /// <summary>Someone takes a seat: its holder, or an alternate named for them.</summary>
    [Kind("meetings.check-in")]
    public sealed record CheckIn(MemberId Seat, MemberId Occupant, bool IsRemote) : MeetingCommand;

    [Kind("meetings.step-out")]
    public sealed record StepOut(MemberId Seat) : MeetingCommand;

    [Kind("meetings.return")]
    public sealed record Return(MemberId Seat) : MeetingCommand;

    [Kind("meetings.leave")]
    public sealed record Leave(MemberId Seat) : MeetingCommand
    {
        /// <summary>They were never there: someone else was meant.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool WasMistaken { get; init; }
    }

    /// <summary>Takes no part in an item, for an interest that is named aloud.</summary>
    [Kind("meetings.recuse")]
    public sealed record Recuse(MemberId Seat, int Item, string Interest) : MeetingCommand;

    /// <summary>The one who is recused takes part after all, wherever they sit: it was a mistake, or the interest proved none.</summary>
    [Kind("meetings.take-back-recusal")]
    public sealed record TakeBackRecusal(MemberId Member, int Item) : MeetingCommand;

    [Kind("meetings.ask-to-speak")]
    public sealed record AskToSpeak(MemberId Seat, Side Side) : MeetingCommand;

    /// <summary>Tells the chair that the seat's audio has failed, or works again. It has no text, so it is no conversation.</summary>
    [Kind("meetings.report-audio")]
    public sealed record ReportAudio(MemberId Seat, bool CanBeHeard) : MeetingCommand;

    /// <summary>The clerk puts someone without an account on the list.</summary>
    [Kind("meetings.add-speaker")]
    public sealed record AddSpeaker(string Name, string Affiliation) : MeetingCommand
    {
        /// <summary>How long they speak; null: as long as everyone.</summary>
        public int? Seconds { get; init; }
    }

    /// <summary>Who was called and didn't answer waits behind the others.</summary>
    [Kind("meetings.skip-speaker")]
    public sealed record SkipSpeaker(int Speaker) : MeetingCommand;

    /// <summary>How long each speaks from now on.</summary>
    [Kind("meetings.limit-speeches")]
    public sealed record LimitSpeeches(int Seconds) : MeetingCommand;

    [Kind("meetings.take-off-list")]
    public sealed record TakeOffList(int Speaker) : MeetingCommand;

    /// <summary>Gives the floor for some seconds; who spoke before is done.</summary>
    [Kind("meetings.recognise")]
    public sealed record Recognise(int Speaker, int Seconds) : MeetingCommand;

    [Kind("meetings.extend-time")]
    public sealed record ExtendTime(int Seconds) : MeetingCommand;

    [Kind("meetings.end-speech")]
    public sealed record EndSpeech : MeetingCommand;

    [Kind("meetings.close-list")]
    public sealed record CloseList : MeetingCommand;

    [Kind("meetings.open-list")]
    public sealed record OpenList : MeetingCommand;

    /// <summary>Moves, by one's own seat or (clerk and chair) by a member's who spoke it.</summary>
    [Kind("meetings.make-motion")]
    public sealed record MakeMotion(MemberId Seat, MotionKind Kind, MotionWords Words) : MeetingCommand
    {
        /// <summary>Who seconded it in the same breath, where chair or clerk enter what was spoken.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MemberId? SecondedBy { get; init; }

        /// <summary>The body that a motion to refer names.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public GroupId? RefersTo { get; init; }

        /// <summary>The later meeting that a motion to postpone names.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MeetingId? PostponesTo { get; init; }

        /// <summary>Other items that a main motion decides in the same words: like bills, or several sets of minutes.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<int>? AlsoOn { get; init; }
    }

    [Kind("meetings.second-motion")]
    public sealed record SecondMotion(int Motion, MemberId Seat) : MeetingCommand;

    /// <summary>The chair takes it up without a second, or says that it has none and is off the floor.</summary>
    [Kind("meetings.settle-second")]
    public sealed record SettleSecond(int Motion, bool GoesOn) : MeetingCommand;

    /// <summary>
    /// The chair rules that a move is in order now, against the rules of order; it is recorded as a ruling, and may be appealed.
    /// </summary>
    [Kind("meetings.rule-in-order")]
    public sealed record RuleInOrder(Move Move, string Reason) : MeetingCommand;

    /// <summary>Begins the election of one officer under the item that is up, or takes more nominations for it.</summary>
    [Kind("meetings.open-nominations")]
    public sealed record OpenNominations(ElectiveOffice Office) : MeetingCommand;

    /// <summary>Seat nominates Member. Chair or clerk can enter the second and the nominee's answer with it.</summary>
    [Kind("meetings.nominate")]
    public sealed record Nominate(MemberId Seat, MemberId Member) : MeetingCommand
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MemberId? SecondedBy { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public bool? Accepts { get; init; }
    }

    [Kind("meetings.second-nomination")]
    public sealed record SecondNomination(MemberId Member, MemberId Seat) : MeetingCommand;

    /// <summary>The nominee accepts, or else declines or withdraws.</summary>
    [Kind("meetings.answer-nomination")]
    public sealed record AnswerNomination(MemberId Member, bool Accepts) : MeetingCommand;

    /// <summary>The chair closes nominations when nobody has one more name; a body that wants to close them before moves it.</summary>
    [Kind("meetings.close-nominations")]
    public sealed record CloseNominations : MeetingCommand;

    /// <summary>Makes the election of the next candidate the pending motion.</summary>
    [Kind("meetings.put-candidate")]
    public sealed record PutCandidate(MemberId Member) : MeetingCommand;

    /// <summary>Those who were elected take office now, and not at the adjournment. The hub sends it at midnight.</summary>
    [Kind("meetings.hand-over-offices")]
    public sealed record HandOverOffices : MeetingCommand;

    [Kind("meetings.withdraw-motion")]
    public sealed record WithdrawMotion(int Motion) : MeetingCommand;

    /// <summary>Other words by consent of mover and seconder, without a vote.</summary>
    [Kind("meetings.amend-friendly")]
    public sealed record AmendFriendly(int Motion, MotionWords Words) : MeetingCommand;

    [Kind("meetings.raise-point")]
    public sealed record RaisePoint(MemberId Seat, string Words) : MeetingCommand;

    [Kind("meetings.rule-on-point")]
    public sealed record RuleOnPoint(bool IsWellTaken, string Reason) : MeetingCommand;

    [Kind("meetings.open-vote")]
    public sealed record OpenVote(int Motion, VoteMethod Method) : MeetingCommand
    {
        /// <summary>The number of the last vote that whoever asks has seen the result of (0: none yet); null where nobody looked.</summary>
        public int? After { get; init; }

        /// <summary>
        /// What this motion needs, where the bylaws ask more for it than for others (two thirds of the directors present for a position
        /// on a ballot measure); null: the body's rule.
        /// </summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Threshold? Needs { get; init; }

        /// <summary>The roll was called on paper then, the hub being away: chair or clerk enter it from the sheet.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateTimeOffset? TakenOnPaper { get; init; }
    }

    /// <summary>A seat's ballot. The clerk's page sends <see cref="EnterBallot"/>. Wording: the version of the motion's text.</summary>
    [Kind("meetings.cast")]
    public sealed record Cast(int Vote, MemberId Seat, Choice Choice, int Wording) : MeetingCommand
    {
        /// <summary>Set by the hub for a press in a browser, which may arrive after a later one (<see cref="BallotRules"/>).</summary>
        [JsonIgnore]
        public PressKnowledge? KnownAtPress { get; init; }

        /// <summary>It was pressed as the sender's own. Not even a clerk's is then entered for whoever has her seat by now.</summary>
        [JsonIgnore]
        public bool IsOwn { get; init; }
    }

    /// <summary>Objects to unanimous consent or to a voice vote: the roll is called.</summary>
    [Kind("meetings.object")]
    public sealed record Object(int Vote, MemberId Seat) : MeetingCommand
    {
        /// <inheritdoc cref="Cast.IsOwn"/>
        [JsonIgnore]
        public bool IsOwn { get; init; }
    }

    /// <summary>Asks for more time before unanimous consent: the window for objections waits until the chair lets it run on.</summary>
    [Kind("meetings.ask-more-time")]
    public sealed record AskMoreTime(int Vote, MemberId Seat) : MeetingCommand;

    /// <summary>The window for objections runs on, for what was left of it.</summary>
    [Kind("meetings.let-window-run")]
    public sealed record LetWindowRun(int Vote) : MeetingCommand;

    /// <summary>Sets a clock beside an open roll call, or gives it more time: it reminds, and closes nothing.</summary>
    [Kind("meetings.remind-in")]
    public sealed record RemindIn(int Vote, int Seconds) : MeetingCommand;

    /// <summary>
    /// What was entered for a seat by mistake goes: what the member had cast before it counts again, or they are called again. Entered:
    /// the ballot as who takes it out knows it.
    /// </summary>
    [Kind("meetings.take-out-ballot")]
    public sealed record TakeOutBallot(int Vote, MemberId Seat, Choice Entered) : MeetingCommand;

    /// <summary>Who sits there was called and did not answer: they are called again after the others.</summary>
    [Kind("meetings.call-again")]
    public sealed record CallAgain(int Vote, MemberId Seat) : MeetingCommand;

    /// <summary>
    /// Says of a seat that is present and has no ballot why; from paper, also in place of one. Not voting: they did not answer the second
    /// call either.
    /// </summary>
    [Kind("meetings.mark-silent")]
    public sealed record MarkSilent(int Vote, MemberId Seat, Silence Silence) : MeetingCommand;

    /// <summary>All of these seats are not voting: none answered. Who has voted meanwhile is left out.</summary>
    [Kind("meetings.mark-all-silent")]
    public sealed record MarkAllSilent(int Vote, ImmutableArray<MemberId> Seats) : MeetingCommand;

    /// <summary>What was noted last of a seat without a ballot was a mistake.</summary>
    [Kind("meetings.take-back-silence")]
    public sealed record TakeBackSilence(int Vote, MemberId Seat) : MeetingCommand;

    /// <summary>Hands raised, as counted and entered by the clerk.</summary>
    [Kind("meetings.enter-hands")]
    public sealed record EnterHands(int Vote, int Yes, int No, int Abstain) : MeetingCommand;

    /// <summary>Closes and announces in one act.</summary>
    [Kind("meetings.close-vote")]
    public sealed record CloseVote(int Vote) : MeetingCommand;

    [Kind("meetings.void-vote")]
    public sealed record VoidVote(int Vote, string Reason) : MeetingCommand;

    /// <summary>The quorum was lost during the open vote: in one act it is voided, and the meeting recessed or adjourned.</summary>
    [Kind("meetings.abandon-vote")]
    public sealed record AbandonVote(int Vote, bool Adjourns) : MeetingCommand;

    [Kind("meetings.finish-item")]
    public sealed record FinishItem : MeetingCommand
    {
        /// <summary>Which one; null: whichever is up.</summary>
        public int? Item { get; init; }

        /// <summary>How it ends without a decision. Without this, an item for action waits for the next meeting.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ItemEnding? Ending { get; init; }

        /// <summary>What the body agreed on, if it ends by consensus.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Direction { get; init; }
    }

    [Kind("meetings.recess")]
    public sealed record Recess : MeetingCommand
    {
        /// <summary>The body goes into closed session on this subject, as it was announced. The hub records nothing of that.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? ClosedSessionOn { get; init; }
    }

    [Kind("meetings.resume")]
    public sealed record Resume : MeetingCommand
    {
        /// <summary>What is reported from a closed session, which can't end without that.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Report { get; init; }
    }

    [Kind("meetings.call-to-order")]
    public sealed record CallToOrder : MeetingCommand
    {
        /// <summary>Whom the clerk enters it for. Null: whoever sends it, or from the clerk the first officer who is present.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MemberId? Officer { get; init; }
    }

    /// <summary>The chair or vice chair presides from now on.</summary>
    [Kind("meetings.take-the-chair")]
    public sealed record TakeTheChair : MeetingCommand
    {
        /// <inheritdoc cref="CallToOrder.Officer" />
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MemberId? Officer { get; init; }
    }

    /// <summary>Gives a seat's vote to its holder or an alternate. From: who had it as the desk saw, or null for nobody.</summary>
    [Kind("meetings.hand-over")]
    public sealed record HandOver(MemberId Seat, MemberId? From, MemberId To) : MeetingCommand, ICommand
    {
        ImmutableArray<StreamId> ICommand.Needs => [.. NeedsOf(To)];
    }

    /// <summary>Puts into the minutes who is here to vote, as the roll has it now.</summary>
    [Kind("meetings.report-credentials")]
    public sealed record ReportCredentials : MeetingCommand;

    /// <summary>A step or the result of an election by ballot that is held in this meeting. By the hub's rule alone.</summary>
    [Kind("meetings.report-election")]
    public sealed record ReportElection(string Words) : MeetingCommand
    {
        /// <inheritdoc cref="MeetingEvent.Reported.Winners" />
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<OfficeWinner>? Winners { get; init; }
    }

    /// <summary>Gives the floor to a member, whether or not they asked for it on a device. Whoever spoke before is done.</summary>
    [Kind("meetings.recognize-member")]
    public sealed record RecognizeMember(MemberId Seat) : MeetingCommand;

    /// <summary>The chair has read to the body what members dispute in the minutes that it is to approve.</summary>
    [Kind("meetings.announce-disputes")]
    public sealed record AnnounceDisputes(MeetingId Of, ImmutableArray<long> Disputes) : MeetingCommand;

    /// <summary>
    /// The clerk enters a vote that a member called out. Unlike <see cref="Cast"/>, it never replaces a ballot that the member cast on a
    /// device. Replaces: it may replace one that was entered.
    /// </summary>
    [Kind("meetings.enter-ballot")]
    public sealed record EnterBallot(int Vote, MemberId Seat, Choice Choice, int Wording, bool Replaces) : MeetingCommand
    {
        /// <inheritdoc cref="Cast.KnownAtPress"/>
        [JsonIgnore]
        public PressKnowledge? KnownAtPress { get; init; }
    }

    /// <summary>The chair announces which side had it in the open voice vote, and that closes it.</summary>
    [Kind("meetings.declare-voice-vote")]
    public sealed record DeclareVoiceVote(int Vote, bool AyesHaveIt) : MeetingCommand;

    /// <summary>The chair turns the open voice vote into a roll call: the result is in doubt, or a member asked for one aloud.</summary>
    [Kind("meetings.order-roll-call")]
    public sealed record OrderRollCall(int Vote) : MeetingCommand;

    /// <summary>Tells the conference again what stands on the resolution of this vote; only the hub's own rule asks so.</summary>
    [Kind("meetings.restate-resolution")]
    public sealed record RestateResolution(int Vote) : MeetingCommand;
}
