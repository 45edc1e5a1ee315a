using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings;

/// <summary>Hands each command to its slice, and says which parts of a meeting an event changes.</summary>
public sealed class MeetingDecider : IDecider<Meeting, MeetingCommand, MeetingEvent>
{
    public static Meeting Initial => new Meeting.Unscheduled();

    public static Fact? GetFact(Meeting state) => state is Meeting.Unscheduled ? null : MeetingFact.Of(state);

    /// <summary>A correction changes earlier steps, so the meeting is folded again from before the first that changes.</summary>
    public static Meeting Fold(Meeting state, Recorded<MeetingEvent> recorded)
    {
        // No rule reads the text, so the state does without it.
        if (recorded.Event is MinutesStored)
            return state;
        var journal = state.Journal.After(recorded);
        if (recorded.Event is RecordCorrected e)
        {
            var (corrected, checkpoints) = state.Journal.FoldCorrected(e, journal.Steps.RemoveAt(journal.Steps.Count - 1));
            return FoldStep(corrected, journal.Steps[^1]) with { Journal = journal with { Checkpoints = checkpoints } };
        }

        var meeting = FoldStep(state, recorded);
        return meeting with { Journal = journal with { Checkpoints = journal.Checkpoints.After(recorded, journal.Steps.Count, meeting) } };
    }

    internal static Meeting FoldStep(Meeting state, Recorded<MeetingEvent> step) => MeetingFold.After(state, step, PartsOf(step.Event));

    /// <summary>It happened in the room, between the opening of the roll and the adjournment.</summary>
    internal static bool IsOfTheSession(MeetingEvent happened) => happened is not (Scheduled or Cancelled)
        && (PartsOf(happened) & (Parts.Roll | Parts.Business | Parts.Speakers | Parts.Votes | Parts.Whole)) != Parts.None;

    public static Decision<MeetingEvent> Decide(Meeting state, MeetingCommand command, DecisionContext context) =>
        (context.Actor, command) switch
        {
            (_, MeetingCommand.ApproveMinutes c) => MinutesRules.ApproveMinutes(state, c, context),
            (_, MeetingCommand.StoreMinutes c) => MinutesRules.StoreMinutes(state, c, context),
            (var actor, MeetingCommand.DropErasedFile c) => FileRules.DropErased(state, c.File, actor),
            (_, MeetingCommand.UndoApproval c) => MinutesRules.UndoApproval(state, c, context),
            (var actor, MeetingCommand.ReportElection c) =>
                Takeover.WithNews(state, CredentialRules.ReportElection(state, c, actor), context),
            (Actor.Person person, _) => WithAllThatFollows(new MeetingContext(state, person, context), command),
            (Actor.Policy, MeetingCommand.TakeOver c) => TablingRules.TakeOver(state, c),
            (Actor.Policy, MeetingCommand.HandBack c) => TablingRules.HandBack(state, c),
            (Actor.Policy, MeetingCommand.WithdrawFile c) => FileRules.Withdraw(state, c.Hash, DocketItemRules.ByTheHub),
            (Actor.Policy, MeetingCommand.AddItem c) => DocketItemRules.PlaceItem(state, c, context),
            (Actor.Policy, MeetingCommand.ReviseItem c) => DocketItemRules.ReviseItem(state, c),
            (Actor.Policy, MeetingCommand.FollowMeasure c) => MeasureItemRules.FollowMeasure(state, c),
            (Actor.Policy, MeetingCommand.RemovePlacedItem c) => DocketItemRules.RemovePlacedItem(state, c.Source),
            (Actor.Policy, MeetingCommand.FindDiscussions c) => DiscussionRules.Find(state, c, context),
            (Actor.Policy, MeetingCommand.NoteDiscussion c) => DiscussionRules.Note(state, c),
            (Actor.Policy, MeetingCommand.RestateResolution c) => ResolutionMotionRules.Restate(state, c.Vote),
            (Actor.Policy, MeetingCommand.NoteChangedSource c) => CorrectionRules.NoteChangedSource(state, c),
            (Actor.Policy, MeetingCommand.ReviseRoll) => RollRules.ReviseRoll(state, context),
            (Actor.Policy, MeetingCommand.SendReminder c) => InvitationRules.Remind(state, c, context.Time),
            (Actor.Policy, MeetingCommand.SendStatements) => DisputeRules.SendStatements(state, context),
            (Actor.Policy, MeetingCommand.HandOverOffices) => Takeover.WithNews(state, Takeover.AtMidnight(state), context),
            _ => MeetingRefusals.OnlyPeople,
        };

    private static Decision<MeetingEvent> WithAllThatFollows(MeetingContext context, MeetingCommand command)
    {
        var decision = CandidateRules.UnlessRunByCandidate(context, Decide(context, command));
        decision = DiscussionRules.WithChangedBill(context.Meeting, decision);
        decision = SpeakingRules.ClosingComment(context.Meeting, decision, context.Time);
        decision = Takeover.WithNews(context.Meeting, decision, context.Decision);
        return DisputeRules.WithSettled(context, decision);
    }

    private static Decision<MeetingEvent> Decide(MeetingContext context, MeetingCommand command) => command switch
    {
        _ when Scene.WasJustTaken(context, command) => Decision<MeetingEvent>.Accept(),
        _ when Scene.Validate(context, command) is { } movedOn => movedOn,
        MeetingCommand.Schedule c => ScheduleRules.Schedule(context, c),

        _ when context.Meeting is Meeting.Unscheduled => MeetingRefusals.NoSuchMeeting,
        MeetingCommand.ReviseRoll => MeetingRefusals.OnlyByRoster,
        _ => RecordDecider.Decide(context, command) ?? PreparingDecider.Decide(context, command) ?? FloorDecider.Decide(context, command),
    };

    private static Parts PartsOf(MeetingEvent happened) => happened switch
    {
        Scheduled or Cancelled or RollOpened or RollClosed => Parts.Whole,
        Adjourned => Parts.Business | Parts.Speakers | Parts.Whole,
        Rearranged => Parts.Agenda | Parts.Absences,
        ItemAdded or ItemChanged or ItemMoved or ItemRemoved or ItemTabled or ItemTakenOver or AgendaPosted => Parts.Agenda,
        FileAttached or FileChanged or FileReplaced or FileMoved or FileWithdrawn or FileRemoved => Parts.Agenda,
        DiscussionSet or BillsPut or BillsTakenBack => Parts.Agenda,
        ItemPulled => Parts.Agenda | Parts.Business,
        Excused or ExcuseUndone or RegretsSent or RegretsTakenBack => Parts.Absences,
        InvitationAccepted or AcceptanceTakenBack or AnswersRequested or StancesRequested => Parts.Absences,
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
        BallotCorrected or VoteCorrected or VoidProposed => Parts.Votes,
        CorrectionProposed or CorrectionDropped or RecordCorrected => Parts.Minutes,
        BusinessReopened => Parts.Business,
        LineCorrected or MinutesApproved or CorrectionsFinished or ApprovalUndone => Parts.Minutes,
        MinutesAmended or AmendmentUndone or ApprovalRedated or NotesTaken => Parts.Minutes,
        ParagraphAdded or ParagraphEdited or ParagraphRemoved or StaffListed or MinutesPublished or MinutesWithdrawn => Parts.Minutes,
        LateRecordBegun or LateAttendanceListed or LateItemEntered or LateItemRemoved => Parts.LateRecord,
        LateRecordDiscarded or LateRecordSubmitted => Parts.LateRecord,
        LateRecordConfirmed => Parts.LateRecord | Parts.Whole,
        LateRecordEnded => Parts.Whole,
        ResultRetracted or BusinessRestated or SourceChanged or MinutesStored or StatementsDue or OfficesSettled => Parts.None,
        Reported or ResolutionDecided or PolicyDecided or ItemReturned or ItemDeferred or ReminderSent => Parts.None,
        Resolved or AdviceChanged or MinutesAdopted or AdoptionUndone or ItemSent or ItemRecalled => Parts.None,   // news for other streams
    };
}
