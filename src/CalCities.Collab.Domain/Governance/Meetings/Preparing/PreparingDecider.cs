namespace CalCities.Collab.Meetings.Preparing;

/// <summary>Decides what happens before a meeting: its time, agenda, packet and invitations.</summary>
internal static class PreparingDecider
{
    /// <summary>Null for a command of another slice.</summary>
    public static Decision<MeetingEvent>? Decide(MeetingContext context, MeetingCommand command) => command switch
    {
        MeetingCommand.TakeOver or MeetingCommand.HandBack => MeetingRefusals.OnlyByTabling,
        MeetingCommand.WithdrawFile c => FileRules.Withdraw(context, c),
        MeetingCommand.RemoveFile c => FileRules.Remove(context, c),
        MeetingCommand.ReviseItem or MeetingCommand.RemovePlacedItem or MeetingCommand.RestateResolution
            or MeetingCommand.FollowMeasure => MeetingRefusals.OnlyByDocket,
        MeetingCommand.Excuse c => AbsenceRules.Excuse(context, c),
        MeetingCommand.UndoExcuse c => AbsenceRules.UndoExcuse(context, c),
        MeetingCommand.AnswerInvitation c => InvitationRules.Answer(context, c),
        _ when context.Meeting.HasEnded => MeetingRefusals.HasEnded,
        MeetingCommand.Rearrange c => ScheduleRules.Rearrange(context, c),
        MeetingCommand.SendReminder c => InvitationRules.RequestAnswers(context, c),
        MeetingCommand.AskForStances c => InvitationRules.AskForStances(context, c),
        MeetingCommand.SetDiscussion c => DiscussionRules.Set(context, c),
        MeetingCommand.FindDiscussions or MeetingCommand.NoteDiscussion => DiscussionRefusals.OnlyTheHubRecords,
        MeetingCommand.PutBills c => PutOnAgendaRules.Put(context, c),
        MeetingCommand.TakeBackBills c => PutOnAgendaRules.TakeBack(context, c),
        MeetingCommand.Cancel c => ScheduleRules.Cancel(context, c),
        MeetingCommand.AddItem c => AgendaRules.AddItem(context, c),
        MeetingCommand.AddItems c => RecurringItemRules.AddItems(context, c),
        MeetingCommand.ChangeItem c => AgendaRules.ChangeItem(context, c),
        MeetingCommand.MoveItem c => AgendaRules.MoveItem(context, c),
        MeetingCommand.RemoveItem c => AgendaRules.RemoveItem(context, c),
        MeetingCommand.RestoreItem c => AgendaRules.RestoreItem(context, c),
        MeetingCommand.AttachFile c => FileRules.Attach(context, c),
        MeetingCommand.ChangeFile c => FileRules.Change(context, c),
        MeetingCommand.ReplaceFile c => FileRules.Replace(context, c),
        MeetingCommand.MoveFile c => FileRules.Move(context, c),
        MeetingCommand.MakeFilePublic c => FileRules.MakePublic(context, c),
        MeetingCommand.PostAgenda c => AgendaRules.PostAgenda(context, c),
        MeetingCommand.TableItem c => TablingRules.TableItem(context, c),
        _ => null,
    };
}
