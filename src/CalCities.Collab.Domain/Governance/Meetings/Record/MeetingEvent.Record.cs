using System.Text.Json.Serialization;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

public closed partial record MeetingEvent
{
    [Kind("meetings.correction-proposed.v1")]
    public sealed record CorrectionProposed(ProposedCorrection Proposal, string What) : OfRecord;

    [Kind("meetings.correction-dropped.v1")]
    public sealed record CorrectionDropped(long Proposal, Byline By) : OfRecord
    {
        /// <summary>Set where an officer declined a member's dispute.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Reason { get; init; }

        /// <summary>Another correction changed the entry that a member disputed.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsSettled { get; init; }
    }

    /// <summary>
    /// The meeting's steps read otherwise from now on. The earlier events stay in the log. The rest of this command's events tell what
    /// follows for votes and for other streams.
    /// </summary>
    /// <param name="What">The correction in a sentence.</param>
    /// <param name="Results">A sentence for each result that changed.</param>
    [Kind("meetings.record-corrected.v1")]
    public sealed record RecordCorrected(
        ImmutableArray<JournalChange> Changes, string What, ImmutableArray<string> Results, Byline By, MeetingStatus Status) : OfRecord
    {
        /// <summary>Null where the operator undid her last step.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Confirmation? Confirmed { get; init; }

        /// <summary>Those whose attendance, motion or ballot it changes.</summary>
        public ImmutableArray<MemberId> Members { get; init; } = [];

        /// <summary>Later votes that rested on a wrong result, and stand as they were taken.</summary>
        public ImmutableArray<int> Rested { get; init; } = [];

        /// <summary>The meeting was held so many days later than recorded.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public int DaysMoved { get; init; }
    }

    /// <summary>A closed vote's count as it stands after a correction. IsNewResult: it decides something else than was announced.</summary>
    [Kind("meetings.vote-corrected.v1")]
    public sealed record VoteCorrected(int Vote, VoteResult Why, ImmutableArray<ItemOutcome> Apart, bool IsNewResult) : OfRecord;

    /// <summary>A correction took this vote's close out of the record.</summary>
    [Kind("meetings.result-retracted.v1")]
    public sealed record ResultRetracted(int Vote, string What) : OfRecord;

    /// <summary>
    /// News for the docket: the adjourned meeting left other business than it had said, or it sits again. WasLeft: the sources of what it
    /// had sent there.
    /// </summary>
    [Kind("meetings.business-restated.v1")]
    public sealed record BusinessRestated(GroupId Group, ImmutableArray<AgendaItem> Unfinished, ImmutableArray<string> WasLeft,
        ImmutableArray<BillDecision> Adopted, bool IsResumed) : OfRecord;

    /// <summary>The result that brought an item here changed after these votes on it. Final minutes don't mention it.</summary>
    [Kind("meetings.source-changed.v1")]
    public sealed record SourceChanged(string Source, string Title, ImmutableArray<int> Votes, bool AreMinutesFinal) : OfRecord;

    /// <summary>
    /// A ballot of a closed vote was entered wrongly. Why and Apart replace those of the close. If the result changed, the vote was voided
    /// just before this event.
    /// </summary>
    [Kind("meetings.ballot-corrected.v1")]
    public sealed record BallotCorrected(int Vote, MemberId Seat, Choice Was, Choice Choice, string Reason, VoteResult Why,
        ImmutableArray<ItemOutcome> Apart, Byline By) : OfRecord;

    /// <summary>A line of the minutes, named by its event's version, reads otherwise from now on.</summary>
    [Kind("meetings.line-corrected.v1")]
    public sealed record LineCorrected(long Line, string Was, string Words, string Reason, Byline By) : OfRecord;

    /// <summary>The meeting was left open, so its members get their statements without an adjournment.</summary>
    [Kind("meetings.statements-due.v1")]
    public sealed record StatementsDue : OfRecord;

    [Kind("meetings.late-record-begun.v1")]
    public sealed record LateRecordBegun(DateTimeOffset Began, DateTimeOffset Ended, MemberId Officer, Byline OfficersName, Byline By)
        : OfRecord;

    [Kind("meetings.late-attendance-listed.v1")]
    public sealed record LateAttendanceListed(ImmutableArray<NamedAttendee> Present, ImmutableArray<MemberId> Absent) : OfRecord;

    [Kind("meetings.late-item-entered.v1")]
    public sealed record LateItemEntered(LateItem Entry) : OfRecord;

    [Kind("meetings.late-item-removed.v1")]
    public sealed record LateItemRemoved(long Entry) : OfRecord;

    [Kind("meetings.late-record-discarded.v1")]
    public sealed record LateRecordDiscarded : OfRecord;

    [Kind("meetings.late-record-submitted.v1")]
    public sealed record LateRecordSubmitted(Byline By) : OfRecord
    {
        /// <summary>The group's secretary then, who is asked to confirm it with the chairs.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MemberId? Secretary { get; init; }
    }

    /// <summary>The rest of this command's events are what the record says. By: the officer who confirmed it.</summary>
    [Kind("meetings.late-record-confirmed.v1")]
    public sealed record LateRecordConfirmed(DateTimeOffset Began, DateTimeOffset Ended, Byline Clerk, Byline By) : OfRecord;

    /// <summary>
    /// Ends such a record in a meeting that was adjourned already. Adopted: what it adopted on bills. Settled: the items that the
    /// adjournment had sent to the docket, and that the record shows were dealt with.
    /// </summary>
    [Kind("meetings.late-record-ended.v1")]
    public sealed record LateRecordEnded(GroupId Group, ImmutableArray<BillDecision> Adopted, ImmutableArray<AgendaItem> Settled)
        : OfRecord;

    /// <summary>Line and Part name what it follows. The new paragraph is named by this event's version and part 0.</summary>
    [Kind("meetings.paragraph-added.v1")]
    public sealed record ParagraphAdded(long Line, int Part, string Words, Byline By) : OfRecord;

    [Kind("meetings.paragraph-edited.v1")]
    public sealed record ParagraphEdited(long Line, int Part, string Words, string Reason, Byline By) : OfRecord;

    [Kind("meetings.paragraph-removed.v1")]
    public sealed record ParagraphRemoved(long Line, int Part, string Reason, Byline By) : OfRecord;

    [Kind("meetings.staff-listed.v1")]
    public sealed record StaffListed(string Names, Byline By) : OfRecord;

    [Kind("meetings.notes-taken.v1")]
    public sealed record NotesTaken(int Item, string Text, Byline By) : OfRecord;

    /// <summary>A later meeting approved these minutes, with so many corrections.</summary>
    [Kind("meetings.minutes-approved.v1")]
    public sealed record MinutesApproved(MeetingId In, int Vote, string Title, DateTimeOffset Adopted, int Corrections) : OfRecord
    {
        /// <summary>The motion said "as corrected": the clerk may still enter the corrections.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool AsCorrected { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public MinutesForm Form { get; init; }
    }

    /// <summary>A later meeting voted to amend these approved minutes. The clerk enters the amendment as she does corrections.</summary>
    [Kind("meetings.minutes-amended.v1")]
    public sealed record MinutesAmended(MeetingId In, int Vote, string Title, DateTimeOffset Adopted) : OfRecord;

    /// <summary>That vote no longer stands. The minutes stay open, so that the clerk can take the amendment out again.</summary>
    [Kind("meetings.amendment-undone.v1")]
    public sealed record AmendmentUndone(MeetingId In, int Vote) : OfRecord;

    /// <summary>The vote that approved or amended these minutes was on another day than first recorded.</summary>
    [Kind("meetings.approval-redated.v1")]
    public sealed record ApprovalRedated(MeetingId In, int Vote, DateTimeOffset Adopted) : OfRecord;

    /// <summary>That approval stands no more: they are a draft again.</summary>
    [Kind("meetings.approval-undone.v1")]
    public sealed record ApprovalUndone(MeetingId In, int Vote) : OfRecord;

    [Kind("meetings.corrections-finished.v1")]
    public sealed record CorrectionsFinished(Byline By) : OfRecord;

    /// <summary>Without the draft, they are public only while they are final.</summary>
    [Kind("meetings.minutes-published.v1")]
    public sealed record MinutesPublished(bool IncludesDraft, Byline By) : OfRecord;

    [Kind("meetings.minutes-withdrawn.v1")]
    public sealed record MinutesWithdrawn(Byline By) : OfRecord;

    /// <summary>The text of the final minutes. They read so until a vote amends them or their approval is undone.</summary>
    [Kind("meetings.minutes-stored.v1")]
    public sealed record MinutesStored(MinutesDocument Document) : OfRecord;
}

/// <summary>The steps that a line of the journal has from now on; none if it is struck.</summary>
public sealed record JournalChange(long Line, ImmutableArray<CorrectedStep> Steps);

public sealed record CorrectedStep(
    ActorName By, DateTimeOffset At, [property: JsonConverter(typeof(KindJson<MeetingEvent>))] MeetingEvent Event);

/// <param name="IsByOfficer">The chair or a vice chair proposed it, so the clerk may confirm it.</param>
/// <param name="Name">Of the member whom it adds to the roll, if it adds one.</param>
public sealed record ProposedCorrection([property: JsonConverter(typeof(KindJson<RecordCorrection>))] RecordCorrection Fact, string Reason,
    MemberId Member, Byline By, bool IsByOfficer, Byline? Name)
{
    /// <summary>Where it says that a motion sent its item, if that body or meeting could take it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Destination? To { get; init; }

    /// <summary>Set where a member proposed it from their statement.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Dispute? Dispute { get; init; }
}

public sealed record Confirmation(long Proposal, string Reason, Byline By);

/// <summary>What lists show of a meeting after a correction. Phase is null unless it sits. Seats: those whose occupant changed.</summary>
public sealed record MeetingStatus(
    GroupId Group, Phase? Phase, bool IsAdjourned, bool IsVoting, DateTimeOffset? Began, ImmutableArray<SeatOccupant> Seats);

public sealed record SeatOccupant(MemberId Seat, MemberId? Occupant);
