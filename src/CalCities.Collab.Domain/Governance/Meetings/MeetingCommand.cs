using System.Text.Json.Serialization;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;

namespace CalCities.Collab.Meetings;

/// <summary>
/// Everything that can be asked of a meeting. Items, speakers, motions and votes are numbered by the meeting from 1 in the order in which
/// they came. A seat is named by its holder: who acts for themselves names their seat, the clerk names whose entry it is.
/// </summary>
public closed partial record MeetingCommand : ICommand
{
    /// <summary>What it was pressed on: it is refused if that has moved on. Null where nobody looked.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Scene? On { get; init; }

    ImmutableArray<StreamId> ICommand.Needs => this switch
    {
        Schedule c => [c.Group.Stream],
        OpenRoll c => [c.Group.Stream, LetterheadId.League.Stream],
        PostAgenda c => [LetterheadId.League.Stream, .. (c.Officers ?? []).SelectMany(officer => NeedsOf(officer))],
        CallToOrder { Officer: { } officer } => [.. NeedsOf(officer)],
        TakeTheChair { Officer: { } officer } => [.. NeedsOf(officer)],
        BeginLateRecord c => [.. NeedsOf(c.Officer)],
        ListLateAttendance { Present.IsDefault: false } c => [.. c.Present.SelectMany(one => NeedsOf(one?.Occupant ?? default))],
        ReviseRoll c => [c.Group.Stream],
        AddItem c => AgendaRules.NeedsOf(c.Item),
        AddItems c => AgendaRules.NeedsOf([.. c.All().Take(MeetingLimits.MaxItems)]),
        PutBills { Bills.IsDefault: false } c => AgendaRules.NeedsOf([.. c.Bills.Select(bill => bill.Item).Take(MeetingLimits.MaxItems)]),
        SetDiscussion c when c.Thread.Stream.IsWellFormed() => [c.Thread.Stream],
        Excuse c => [.. NeedsOf(c.Seat)],
        UndoExcuse c => [.. NeedsOf(c.Seat)],
        ChangeItem c => AgendaRules.NeedsOf(c.To),
        ReviseItem c => AgendaRules.NeedsOf(c.To),
        TableItem { To.IsAcceptable: true } c => [c.To.Stream],
        AnnounceDisputes { Of.IsAcceptable: true } c => [c.Of.Stream],
        Nominate c => [.. NeedsOf(c.Member)],
        AnswerNomination c => [.. NeedsOf(c.Member)],
        PutCandidate c => [.. NeedsOf(c.Member)],
        MakeMotion c => [.. ReferralRules.NeedsOf(c)],
        CheckIn c => [.. NeedsOf(c.Seat), .. NeedsOf(c.Occupant)],
        ProposeCorrection c => [.. CorrectionRules.NeedsOf(c.Fact)],
        _ => [],
    };

    bool ICommand.NeedsParents => this is ListLateAttendance or BeginLateRecord or EnterLateItem or SubmitLateRecord or ConfirmLateRecord
        or DisputeEntry or ProposeCorrection or ConfirmCorrection or OpenVote or PublishMinutes or PostAgenda
        or OpenNominations or PutCandidate;

    /// <summary>
    /// What is said in a noticed meeting is said in public; in one that was not noticed it is one conversation with all that is said of
    /// its subject (Gov. Code 54952.2).
    /// </summary>
    ConversationTopic? ICommand.ConversationTopicIn(StreamId to, Fact? told) =>
        this is AskToSpeak or MakeMotion or SecondMotion or RaisePoint && told is MeetingFact { IsNoticed: false } meeting
            ? new ConversationTopic(meeting.Group, meeting.Subject ?? to.Key) : null;

    private static StreamId[] NeedsOf(MemberId member) => member.Stream.IsWellFormed() ? [member.Stream] : [];
}
