using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Decides what changes the record: Undo, corrections, disputes, a record from paper, and the minutes.</summary>
internal static class RecordDecider
{
    /// <summary>Null for a command of another slice.</summary>
    public static Decision<MeetingEvent>? Decide(MeetingContext context, MeetingCommand command) => command switch
    {
        MeetingCommand.NoteChangedSource => MeetingRefusals.OnlyByDocket,
        MeetingCommand.FinishCorrections => MinutesRules.FinishCorrections(context),
        MeetingCommand.AddParagraph c => ParagraphRules.AddParagraph(context, c),
        MeetingCommand.EditParagraph c => ParagraphRules.EditParagraph(context, c),
        MeetingCommand.RemoveParagraph c => ParagraphRules.RemoveParagraph(context, c),
        MeetingCommand.ListStaff c => MinutesRules.ListStaff(context, c),
        MeetingCommand.TakeNotes c => MinutesNotes.Take(context, c),
        MeetingCommand.PublishMinutes c => PublicationRules.Publish(context, c),
        MeetingCommand.WithdrawMinutes => PublicationRules.Withdraw(context),
        MeetingCommand.Undo c => UndoRules.Undo(context, c),
        MeetingCommand.ProposeCorrection c => CorrectionRules.Propose(context, c),
        MeetingCommand.ConfirmCorrection c => CorrectionRules.Confirm(context, c),
        MeetingCommand.DropCorrection c => CorrectionRules.Drop(context, c),
        MeetingCommand.DisputeEntry c => DisputeRules.Raise(context, c),
        MeetingCommand.SendStatements => StatementRights.Send.Otherwise,
        MeetingCommand.BeginLateRecord c => ConsentItems.AtBeginning(context, LateRecordRules.Begin(context, c)),
        MeetingCommand.ListLateAttendance c => LateRecordRules.ListAttendance(context, c),
        MeetingCommand.EnterLateItem c => LateRecordRules.EnterItem(context, c),
        MeetingCommand.RemoveLateItem c => LateRecordRules.RemoveItem(context, c),
        MeetingCommand.DiscardLateRecord c => LateRecordRules.Discard(context, c),
        MeetingCommand.SubmitLateRecord c => LateRecordRules.Submit(context, c),
        MeetingCommand.ConfirmLateRecord c => LateRecordRules.Confirm(context, c),
        _ => null,
    };
}
