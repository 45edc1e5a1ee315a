using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Record;

namespace CalCities.Collab.Meetings;

public closed partial record MeetingCommand
{
    /// <summary>Takes back one's own last step, while nobody has acted on it. Line: the version of its first event.</summary>
    [Kind("meetings.undo")]
    public sealed record Undo(long Line) : MeetingCommand;

    /// <summary>Asks a second officer to confirm a correction. Nothing changes until then.</summary>
    [Kind("meetings.propose-correction")]
    public sealed record ProposeCorrection([property: JsonConverter(typeof(KindJson<RecordCorrection>))] RecordCorrection Fact,
        string Reason)
        : MeetingCommand;

    /// <summary>
    /// Proposal: the version of the event that proposed it. Results: how many results it was shown to change; it is refused if that is no
    /// longer so.
    /// </summary>
    [Kind("meetings.confirm-correction")]
    public sealed record ConfirmCorrection(long Proposal, int Results) : MeetingCommand;

    /// <summary>Withdraws or declines a proposed correction.</summary>
    [Kind("meetings.drop-correction")]
    public sealed record DropCorrection(long Proposal) : MeetingCommand
    {
        /// <summary>Why the entry stands. It is needed only to decline a member's dispute.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Reason { get; init; }
    }

    /// <summary>The result that brought an item here has changed; only the hub's own rule says so.</summary>
    [Kind("meetings.note-changed-source")]
    public sealed record NoteChangedSource(string Source, BillId? Bill, string Title) : MeetingCommand;

    /// <summary>Proposes a correction of an entry in one's own statement. Words: more about it, needed only for "something else".</summary>
    [Kind("meetings.dispute-entry")]
    public sealed record DisputeEntry(string Entry, MemberSays Says, string? Words) : MeetingCommand;

    /// <summary>Nobody has adjourned the meeting; only the hub's own rule says so.</summary>
    [Kind("meetings.send-statements")]
    public sealed record SendStatements : MeetingCommand;

    /// <summary>The clerk begins a record from paper, or changes its times or who presided.</summary>
    [Kind("meetings.begin-late-record")]
    public sealed record BeginLateRecord(DateTimeOffset Began, DateTimeOffset Ended, MemberId Officer) : MeetingCommand;

    /// <summary>Lists up to 64 seats as present and any as absent. The others stay as they are.</summary>
    [Kind("meetings.list-late-attendance")]
    public sealed record ListLateAttendance(ImmutableArray<LateAttendee> Present, ImmutableArray<MemberId> Absent) : MeetingCommand;

    /// <summary>Adds an item or a vote to the record. It is refused if the body's rules would have refused it in the room.</summary>
    [Kind("meetings.enter-late-item")]
    public sealed record EnterLateItem(LateItem Entry) : MeetingCommand;

    /// <summary>Entry: the version of the event that entered it.</summary>
    [Kind("meetings.remove-late-item")]
    public sealed record RemoveLateItem(long Entry) : MeetingCommand;

    /// <summary>Seen: the version of the record's last change, as whoever asks has read it.</summary>
    [Kind("meetings.discard-late-record")]
    public sealed record DiscardLateRecord(long Seen) : MeetingCommand;

    /// <summary>The clerk asks the chair to confirm the record.</summary>
    [Kind("meetings.submit-late-record")]
    public sealed record SubmitLateRecord(long Seen) : MeetingCommand;

    /// <summary>The chair confirms the record: all of it takes effect at once, and the meeting is adjourned.</summary>
    [Kind("meetings.confirm-late-record")]
    public sealed record ConfirmLateRecord(long Seen) : MeetingCommand;

    /// <summary>The clerk adds a paragraph to the minutes, after the heading or paragraph that Line and Part name.</summary>
    [Kind("meetings.add-paragraph")]
    public sealed record AddParagraph(long Line, int Part, string Words) : MeetingCommand;

    /// <summary>
    /// The clerk rewords a paragraph, or brings back one that was removed. Revision: how many changes of it they had seen. The reason may
    /// be empty.
    /// </summary>
    [Kind("meetings.edit-paragraph")]
    public sealed record EditParagraph(long Line, int Part, int Revision, string Words, string Reason) : MeetingCommand;

    /// <summary>The clerk takes a paragraph out. Its words stay in the list of changes.</summary>
    [Kind("meetings.remove-paragraph")]
    public sealed record RemoveParagraph(long Line, int Part, int Revision, string Reason) : MeetingCommand;

    /// <summary>Names the staff who attend, as the minutes are to list them. Empty removes the list.</summary>
    [Kind("meetings.list-staff")]
    public sealed record ListStaff(string Names) : MeetingCommand
    {
        /// <summary>The list that its writer saw. Null replaces whatever is there.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Replaces { get; init; }
    }

    /// <summary>
    /// Replaces the notes on an item, or on <see cref="MinutesNotes.Opening"/> or <see cref="MinutesNotes.Closing"/>. Each line becomes a
    /// paragraph of the minutes. Was: the notes that the writer had seen.
    /// </summary>
    [Kind("meetings.take-notes")]
    public sealed record TakeNotes(int Item, string Was, string Text) : MeetingCommand;

    /// <summary>A later meeting of the group has adopted these minutes by a vote.</summary>
    [Kind("meetings.approve-minutes")]
    public sealed record ApproveMinutes(MeetingId In, int Vote, GroupId Group, string Title, DateTimeOffset Adopted) : MeetingCommand
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool AsCorrected { get; init; }
    }

    /// <summary>That vote stands no more.</summary>
    [Kind("meetings.undo-approval")]
    public sealed record UndoApproval(MeetingId In, int Vote) : MeetingCommand;

    /// <summary>The clerk has entered all that the body meant when it approved these minutes as corrected.</summary>
    [Kind("meetings.finish-corrections")]
    public sealed record FinishCorrections : MeetingCommand;

    /// <summary>Lets anyone read the minutes once they are final, or already as a draft.</summary>
    [Kind("meetings.publish-minutes")]
    public sealed record PublishMinutes(bool IncludesDraft) : MeetingCommand;

    /// <summary>The minutes are for members only again.</summary>
    [Kind("meetings.withdraw-minutes")]
    public sealed record WithdrawMinutes : MeetingCommand;

    /// <summary>The hub stores the text of final minutes. Line: the version of the event that made them final.</summary>
    [Kind("meetings.store-minutes")]
    public sealed record StoreMinutes(long Line) : MeetingCommand;
}
