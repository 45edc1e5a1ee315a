using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings;

/// <summary>The parts of a meeting, each of which has its own fold to apply events.</summary>
[Flags]
internal enum Parts
{
    None = 0,
    Agenda = 1,
    Roll = 2,

    /// <summary>What is before the meeting: its current item, motions, points of order and nominations.</summary>
    Business = 4,
    Speakers = 8,
    Votes = 16,
    Minutes = 32,

    /// <summary>The stage of the meeting as a whole, such as scheduled, in session or adjourned.</summary>
    Lifecycle = 64,
    Absences = 128,

    /// <summary>The record of a meeting that was held without the hub and is entered afterward.</summary>
    LateRecord = 256,

    /// <summary>These four parts make up a <see cref="Meetings.Session"/>.</summary>
    Session = Roll | Business | Speakers | Votes,
}

/// <summary>Says which parts of a meeting each event changes.</summary>
internal static class MeetingParts
{
    public static bool HasAny(this Parts parts, Parts wanted) => (parts & wanted) != Parts.None;

    public static Parts ChangedBy(MeetingEvent meetingEvent) => meetingEvent switch
    {
        OfPreparing e => ChangedByPreparing(e),
        OfFloor e => ChangedOnFloor(e),
        OfRecord e => ChangedByRecord(e),
    };

    private static Parts ChangedByPreparing(OfPreparing meetingEvent) => meetingEvent switch
    {
        Scheduled or Cancelled => Parts.Lifecycle,
        Rearranged => Parts.Agenda | Parts.Absences,
        ItemAdded or ItemChanged or ItemMoved or ItemRemoved or ItemTabled or ItemTakenOver or AgendaPosted => Parts.Agenda,
        FileAttached or FileChanged or FileReplaced or FileMoved or FileWithdrawn or FileRemoved => Parts.Agenda,
        DiscussionSet or BillsPut or BillsTakenBack => Parts.Agenda,
        Excused or ExcuseUndone or RegretsSent or RegretsTakenBack => Parts.Absences,
        InvitationAccepted or AcceptanceTakenBack or AnswersRequested or StancesRequested => Parts.Absences,

        // These events change none of the parts above.
        ItemReturned or ItemDeferred or ReminderSent => Parts.None,
    };

    private static Parts ChangedOnFloor(OfFloor meetingEvent) => meetingEvent switch
    {
        RollOpened or RollClosed => Parts.Lifecycle,
        Adjourned => Parts.Business | Parts.Speakers | Parts.Lifecycle,
        ItemPulled => Parts.Agenda | Parts.Business,
        Returned or ChairTaken or ProTemNamed => Parts.Roll,
        CalledToOrder => Parts.Roll | Parts.Business,
        SteppedOut or Left => Parts.Roll | Parts.Speakers,
        CheckedIn or RecusalTakenBack => Parts.Roll | Parts.Votes,
        Recused or RollRevised => Parts.Roll | Parts.Speakers | Parts.Votes,
        ItemCalled or ItemFinished or CallToOrderUndone => Parts.Roll | Parts.Business | Parts.Speakers,
        Resumed or StageOpened or Excepted or OfficesHandedOver or DisputesAnnounced => Parts.Business,
        NominationsOpened or Nominated or NominationSeconded or NominationAnswered or NominationsClosed or CandidatePut => Parts.Business,
        Moved or Seconded or TakenUpWithoutSecond or DiedForWantOfSecond or MotionWithdrawn or AmendedByConsent => Parts.Business,
        PointRaised or RuledInOrder or ActRuledInOrder => Parts.Business,
        Recessed or AskedToSpeak or Recognised => Parts.Business | Parts.Speakers,
        SpeakerSkipped or SpeechesLimited or TakenOffList or TimeExtended or SpeechEnded or ListClosed or ListOpened => Parts.Speakers,
        AudioReported => Parts.Speakers,
        VoteOpened => Parts.Business | Parts.Speakers | Parts.Votes,
        PointRuledOn or VoteClosed or VoteVoided => Parts.Business | Parts.Votes,
        Voted or BallotTakenOut or HandsEntered or DidNotAnswer or MarkedSilent or AllMarkedSilent or SilenceTakenBack => Parts.Votes,
        Objected or RollCallDemanded or MoreTimeAsked or WindowRanOn or ReminderSet or BallotRepeated => Parts.Votes,
        VoidProposed => Parts.Votes,
        BusinessReopened => Parts.Business,

        // These events change none of the parts above.
        OfficesSettled or ResolutionDecided or PolicyDecided => Parts.None,

        // MeetingFold applies a report itself.
        Reported => Parts.None,

        // These events are recorded only so that policies can pass them on to other streams.
        Resolved or AdviceChanged or MinutesAdopted or AdoptionUndone or ItemSent or ItemRecalled => Parts.None,
    };

    private static Parts ChangedByRecord(OfRecord meetingEvent) => meetingEvent switch
    {
        BallotCorrected or VoteCorrected => Parts.Votes,
        CorrectionProposed or CorrectionDropped or RecordCorrected => Parts.Minutes,
        LineCorrected or MinutesApproved or CorrectionsFinished or ApprovalUndone => Parts.Minutes,
        MinutesAmended or AmendmentUndone or ApprovalRedated or NotesTaken => Parts.Minutes,
        ParagraphAdded or ParagraphEdited or ParagraphRemoved or StaffListed or MinutesPublished or MinutesWithdrawn => Parts.Minutes,
        LateRecordBegun or LateAttendanceListed or LateItemEntered or LateItemRemoved => Parts.LateRecord,
        LateRecordDiscarded or LateRecordSubmitted => Parts.LateRecord,
        LateRecordConfirmed => Parts.LateRecord | Parts.Lifecycle,
        LateRecordEnded => Parts.Lifecycle,

        // These events change none of the parts above.
        ResultRetracted or BusinessRestated or SourceChanged or MinutesStored or StatementsDue => Parts.None,
    };
}
