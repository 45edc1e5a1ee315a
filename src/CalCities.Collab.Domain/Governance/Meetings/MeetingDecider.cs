using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;
using static CalCities.Collab.Meetings.MeetingEvent;

namespace CalCities.Collab.Meetings;

/// <summary>Hands each command to its slice, and each event to the fold and to the journal, the list of steps that can be undone.</summary>
public sealed class MeetingDecider : IDecider<Meeting, MeetingCommand, MeetingEvent>
{
    public static Meeting Initial => new Meeting.Unscheduled();

    public static Fact? GetFact(Meeting state) => state is Meeting.Unscheduled ? null : MeetingFact.Of(state);

    public static Decision<MeetingEvent> Decide(Meeting state, MeetingCommand command, DecisionContext context) =>
        (context.Actor, command) switch
        {
            // These rules check for themselves who acts.
            (_, MeetingCommand.ApproveMinutes c) => MinutesRules.ApproveMinutes(state, c, context),
            (_, MeetingCommand.StoreMinutes c) => MinutesRules.StoreMinutes(state, c, context),
            (var actor, MeetingCommand.DropErasedFile c) => FileRules.DropErased(state, c.File, actor),
            (_, MeetingCommand.UndoApproval c) => MinutesRules.UndoApproval(state, c, context),
            (var actor, MeetingCommand.ReportElection c) =>
                OfficerHandover.AddOfficerChanges(state, CredentialRules.ReportElection(state, c, actor), context),

            // Every other command of a person, such as a ballot, goes this way.
            (Actor.Person person, _) => DecideForPerson(new MeetingContext(state, person, context), command),

            // A policy is one of the hub's own rules, which sends a command after an event or at a deadline.
            (Actor.Policy, _) => DecideForPolicy(state, command, context),
            _ => MeetingRefusals.OnlyPeople,
        };

    public static Meeting Fold(Meeting state, Recorded<MeetingEvent> recorded)
    {
        // No rule reads the text of stored minutes, so the state doesn't keep the text.
        if (recorded.Event is MinutesStored)
            return state;
        if (recorded.Event is RecordCorrected correction)
            return FoldCorrection(state, recorded, correction);

        var journal = state.Journal.After(recorded);
        var meeting = FoldStep(state, recorded);

        // A checkpoint is a saved state, from which a correction can fold the later steps again.
        var checkpoints = journal.Checkpoints.After(recorded, journal.Steps.Count, meeting);
        return meeting with { Journal = journal with { Checkpoints = checkpoints } };
    }

    /// <summary>Folds one step into the parts of the meeting that it changes, such as the votes. The journal is left alone.</summary>
    internal static Meeting FoldStep(Meeting state, Recorded<MeetingEvent> step) =>
        MeetingFold.After(state, step, partsToFold: MeetingParts.ChangedBy(step.Event));

    /// <summary>True for an event in the room, between the opening of the roll and the adjournment.</summary>
    internal static bool IsOfTheSession(MeetingEvent happened)
    {
        if (happened is Scheduled or Cancelled)
            return false;
        return MeetingParts.ChangedBy(happened).HasAny(Parts.Session | Parts.Lifecycle);
    }

    private static Decision<MeetingEvent> DecideForPolicy(Meeting state, MeetingCommand command, DecisionContext context) => command switch
    {
        // An item that another meeting has postponed arrives here, and goes back if that is undone.
        MeetingCommand.TakeOver c => TablingRules.ReceivePostponedItem(state, c),
        MeetingCommand.HandBack c => TablingRules.HandBack(state, c),

        // Items that the hub puts on the agenda, such as a committee's recommendation, follow their source.
        MeetingCommand.AddItem c => DocketItemRules.PlaceItem(state, c, context),
        MeetingCommand.ReviseItem c => DocketItemRules.ReviseItem(state, c),
        MeetingCommand.RemovePlacedItem c => DocketItemRules.RemovePlacedItem(state, c.Source),
        MeetingCommand.NoteChangedSource c => CorrectionRules.NoteChangedSource(state, c),
        MeetingCommand.WithdrawFile c => FileRules.Withdraw(state, c.Hash, DocketItemRules.HubByline),

        // A ballot measure on the agenda has been given another number.
        MeetingCommand.FollowMeasure c => MeasureItemRules.FollowMeasure(state, c),

        // Agenda items are linked to the discussions of their bills.
        MeetingCommand.FindDiscussions c => DiscussionRules.Find(state, c, context),
        MeetingCommand.NoteDiscussion c => DiscussionRules.Note(state, c),

        // The outcome of a vote on a conference resolution is sent to that resolution again.
        MeetingCommand.RestateResolution c => ResolutionMotionRules.Restate(state, c.Vote),

        // The group's roster has changed during the meeting.
        MeetingCommand.ReviseRoll => RollRules.ReviseRoll(state, context),

        // These are sent at a deadline.
        MeetingCommand.SendReminder c => InvitationRules.Remind(state, c, context.Time),
        MeetingCommand.SendStatements => DisputeRules.SendStatements(state, context),
        MeetingCommand.HandOverOffices =>
            OfficerHandover.AddOfficerChanges(state, OfficerHandover.HandOverOfficesAtMidnight(state), context),
        _ => MeetingRefusals.OnlyPeople,
    };

    /// <summary>The command's own rule decides first. Rules that apply to every command can then refuse it, or add events.</summary>
    private static Decision<MeetingEvent> DecideForPerson(MeetingContext context, MeetingCommand command)
    {
        var meeting = context.Meeting;
        var decisionContext = context.Decision;
        var decision = DecideInSlice(context, command);
        decision = CandidateRules.RefuseIfRunByCandidate(context, decision);
        decision = DiscussionRules.UnlinkDiscussionIfBillChanges(meeting, decision);
        decision = SpeakingRules.EndSpeechIfPublicCommentEnds(meeting, decision, context.Time);

        // The group is told if the decision changes who is to hold an office.
        decision = OfficerHandover.AddOfficerChanges(meeting, decision, decisionContext);
        return DisputeRules.CloseSettledDisputes(context, decision);
    }

    private static Decision<MeetingEvent> DecideInSlice(MeetingContext context, MeetingCommand command)
    {
        // A command carries its "scene": the item, motion and vote that its sender's screen showed. It is refused if the
        // meeting has moved on since, unless that is only because the chair and the clerk both pressed the same button.
        if (Scene.WasJustDoneByOtherOfficer(context, command))
            return Decision<MeetingEvent>.Accept();
        if (Scene.Validate(context, command) is { } outOfDate)
            return outOfDate;

        if (command is MeetingCommand.Schedule schedule)
            return ScheduleRules.Schedule(context, schedule);
        if (context.Meeting is Meeting.Unscheduled)
            return MeetingRefusals.NoSuchMeeting;

        // The roll follows the group's roster, so only the hub revises it.
        if (command is MeetingCommand.ReviseRoll)
            return MeetingRefusals.OnlyByRoster;

        // The first two slices return null for a command that isn't theirs.
        return RecordDecider.Decide(context, command)
            ?? PreparingDecider.Decide(context, command)
            ?? FloorDecider.Decide(context, command);
    }

    /// <summary>A correction changes earlier steps, so the meeting is folded again from before the first changed step.</summary>
    private static Meeting FoldCorrection(Meeting state, Recorded<MeetingEvent> recorded, RecordCorrected correction)
    {
        // Adding a correction to the journal rewrites the steps that it changes, and appends the correction itself.
        var oldJournal = state.Journal;
        var newJournal = oldJournal.After(recorded);
        var correctionStep = newJournal.Steps[^1];
        var rewrittenSteps = newJournal.Steps.RemoveAt(newJournal.Steps.Count - 1);

        // The old journal knows which steps are unchanged, and so which checkpoint to start from.
        var (corrected, checkpoints) = oldJournal.FoldCorrected(correction, rewrittenSteps);
        var meeting = FoldStep(corrected, correctionStep);
        return meeting with { Journal = newJournal with { Checkpoints = checkpoints } };
    }
}
