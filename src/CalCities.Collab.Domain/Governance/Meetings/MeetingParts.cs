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

    /// <summary>
    /// Whether the meeting is scheduled, has a session, is adjourned or is canceled. Opening the roll starts the session.
    /// </summary>
    Lifecycle = 64,

    /// <summary>Who has accepted the invitation, sent regrets or been excused, and what members were asked beforehand.</summary>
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

    /// <summary>Each event belongs to one of three slices: preparing the meeting, its floor, or its record.</summary>
    public static Parts ChangedBy(MeetingEvent meetingEvent) => meetingEvent switch
    {
        OfPreparing e => ChangedByPreparing(e),
        OfFloor e => ChangedOnFloor(e),
        OfRecord e => ChangedByRecord(e),
    };

    private static Parts ChangedByPreparing(OfPreparing meetingEvent) => meetingEvent switch
    {
        Scheduled or Cancelled => Parts.Lifecycle,

        // The meeting's time, place or title changes.
        Rearranged => Parts.Agenda | Parts.Absences,

        // An item is "taken over" from a meeting that postponed it, and bills are "put" on the agenda several at a time.
        ItemAdded or ItemChanged or ItemMoved or ItemRemoved or ItemTabled or ItemTakenOver or AgendaPosted => Parts.Agenda,
        FileAttached or FileChanged or FileReplaced or FileMoved or FileWithdrawn or FileRemoved => Parts.Agenda,
        DiscussionSet or BillsPut or BillsTakenBack => Parts.Agenda,

        Excused or ExcuseUndone or RegretsSent or RegretsTakenBack => Parts.Absences,
        InvitationAccepted or AcceptanceTakenBack or AnswersRequested or StancesRequested => Parts.Absences,

        // These only tell policies to move an item to another meeting, or to send reminders.
        ItemReturned or ItemDeferred or ReminderSent => Parts.None,
    };

    private static Parts ChangedOnFloor(OfFloor meetingEvent) => meetingEvent switch
    {
        // The meeting begins, pauses or ends.
        RollOpened or RollClosed => Parts.Lifecycle,
        CalledToOrder => Parts.Roll | Parts.Business,
        CallToOrderUndone => Parts.Roll | Parts.Business | Parts.Speakers,
        Recessed => Parts.Business | Parts.Speakers,
        Resumed => Parts.Business,
        Adjourned => Parts.Business | Parts.Speakers | Parts.Lifecycle,

        // A member arrives, leaves, comes back, or takes the chair.
        Returned or ChairTaken or ProTemNamed => Parts.Roll,
        SteppedOut or Left => Parts.Roll | Parts.Speakers,
        CheckedIn or RecusalTakenBack => Parts.Roll | Parts.Votes,
        Recused or RollRevised => Parts.Roll | Parts.Speakers | Parts.Votes,

        // The meeting goes through its agenda. An item has stages, such as staff's report, public comment and debate.
        ItemCalled or ItemFinished => Parts.Roll | Parts.Business | Parts.Speakers,
        StageOpened or BusinessReopened or OfficesHandedOver or DisputesAnnounced => Parts.Business,

        // An item is pulled from the consent calendar, or a member has her own vote on it recorded as an exception.
        ItemPulled => Parts.Agenda | Parts.Business,
        Excepted => Parts.Business,

        // Candidates are nominated and put to a vote, motions are made, and points of order are raised.
        NominationsOpened or Nominated or NominationSeconded or NominationAnswered or NominationsClosed or CandidatePut => Parts.Business,
        Moved or Seconded or TakenUpWithoutSecond or DiedForWantOfSecond or MotionWithdrawn or AmendedByConsent => Parts.Business,
        PointRaised or RuledInOrder or ActRuledInOrder => Parts.Business,
        PointRuledOn => Parts.Business | Parts.Votes,

        // The list of speakers changes.
        AskedToSpeak or Recognised => Parts.Business | Parts.Speakers,
        SpeakerSkipped or SpeechesLimited or TakenOffList or TimeExtended or SpeechEnded or ListClosed or ListOpened => Parts.Speakers,
        AudioReported => Parts.Speakers,

        // A vote opens, closes or is set aside.
        VoteOpened => Parts.Business | Parts.Speakers | Parts.Votes,
        VoteClosed or VoteVoided => Parts.Business | Parts.Votes,
        VoidProposed or Objected or RollCallDemanded => Parts.Votes,

        // A seat votes, or is marked as silent, which means not voting.
        Voted or BallotRepeated or BallotTakenOut or HandsEntered => Parts.Votes,
        DidNotAnswer or MarkedSilent or AllMarkedSilent or SilenceTakenBack => Parts.Votes,

        // A vote's window, which is the time for answering, is extended, runs on after a pause, or gets a reminder.
        MoreTimeAsked or WindowRanOn or ReminderSet => Parts.Votes,

        // A report to the meeting, such as an election's result, is applied by MeetingFold directly.
        Reported => Parts.None,

        // These events are recorded only so that policies can pass them on to other streams.
        OfficesSettled or ResolutionDecided or PolicyDecided => Parts.None,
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

        // These are for policies, notices and stored papers. No rule of the meeting reads them.
        ResultRetracted or BusinessRestated or SourceChanged or MinutesStored or StatementsDue => Parts.None,
    };
}
