using System.Text.Json.Serialization;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Meetings;

public closed partial record MeetingEvent
{
    /// <summary>NoticeHours: how long before the start the body's rule wants the agenda posted.</summary>
    [Kind("meetings.scheduled.v1")]
    public sealed record Scheduled(GroupId Group, string GroupName, string Title, bool IsSpecial, DateTimeOffset Starts, Place Place,
        int NoticeHours, Byline By) : OfPreparing;

    [Kind("meetings.rearranged.v1")]
    public sealed record Rearranged(string Title, DateTimeOffset Starts, Place Place, Byline By) : OfPreparing
    {
        /// <summary>Whose meeting it is; not told before 2026-11-24.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public GroupId? Group { get; init; }

        /// <summary>Null unless the start changed, and the meeting belongs to a conference.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ConferenceMove? Move { get; init; }
    }

    [Kind("meetings.cancelled.v1")]
    public sealed record Cancelled(string Reason, Byline By) : OfPreparing
    {
        /// <inheritdoc cref="Rearranged.Group" />
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public GroupId? Group { get; init; }

        /// <inheritdoc cref="Adjourned.Unfinished" />
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<AgendaItem>? Unfinished { get; init; }
    }

    [Kind("meetings.item-added.v1")]
    public sealed record ItemAdded(AgendaItem Item, Byline By) : OfPreparing;

    [Kind("meetings.item-changed.v1")]
    public sealed record ItemChanged(AgendaItem Item, Byline By) : OfPreparing;

    [Kind("meetings.item-moved.v1")]
    public sealed record ItemMoved(int Item, int Place) : OfPreparing;

    [Kind("meetings.item-removed.v1")]
    public sealed record ItemRemoved(int Item) : OfPreparing
    {
        /// <summary>It went back to the meeting that had postponed it, and may come again.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsHandedBack { get; init; }
    }

    /// <summary>Left this agenda for that of a later meeting, as that one was named then.</summary>
    [Kind("meetings.item-tabled.v1")]
    public sealed record ItemTabled(AgendaItem Item, MeetingId To, string ToTitle, DateTimeOffset ToStarts, Byline By) : OfPreparing
    {
        /// <summary>Whose meeting it is. Older logs have it only for what came from the body's docket.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public GroupId? Group { get; init; }
    }

    /// <summary>Came from the agenda of an earlier meeting, where it had another number.</summary>
    [Kind("meetings.item-taken-over.v1")]
    public sealed record ItemTakenOver(AgendaItem Item, MeetingId From, int FromItem, Byline By) : OfPreparing
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool IsPostponed { get; init; }
    }

    /// <summary>It was sent to this meeting after the meeting had ended or was canceled, and goes to the body's docket.</summary>
    [Kind("meetings.item-returned.v1")]
    public sealed record ItemReturned(AgendaItem Item, GroupId Group) : OfPreparing;

    /// <summary>The item that was just removed came from the docket or an earlier meeting, and waits for another agenda.</summary>
    [Kind("meetings.item-deferred.v1")]
    public sealed record ItemDeferred(string Source, GroupId Group) : OfPreparing;

    /// <summary>
    /// The agenda as it was published, for good. InTime: before the notice hours of the meeting's start, by this revision or an earlier
    /// one with no other start.
    /// </summary>
    [Kind("meetings.agenda-posted.v1")]
    public sealed record AgendaPosted(int Revision, ImmutableArray<AgendaItem> Items, bool InTime, Byline By) : OfPreparing
    {
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public Letterhead? Letterhead { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<Byline>? Officers { get; init; }

        /// <inheritdoc cref="Rearranged.Group" />
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public GroupId? Group { get; init; }
    }

    [Kind("meetings.file-attached.v1")]
    public sealed record FileAttached(int Item, ItemFile File, Byline By) : OfPreparing;

    /// <summary>Renamed, marked as a report or an attachment, or made public.</summary>
    [Kind("meetings.file-changed.v1")]
    public sealed record FileChanged(int Item, ItemFile File, Byline By) : OfPreparing;

    /// <summary>Hash is that of the old file.</summary>
    [Kind("meetings.file-replaced.v1")]
    public sealed record FileReplaced(int Item, string Hash, ItemFile File, Byline By) : OfPreparing;

    /// <summary>Before is the hash of the file that now follows it; empty if none does.</summary>
    [Kind("meetings.file-moved.v1")]
    public sealed record FileMoved(int Item, string Hash, string Before, Byline By) : OfPreparing;

    /// <summary>AlsoIn: the meetings that items came from or went to, which withdraw it too.</summary>
    [Kind("meetings.file-withdrawn.v1")]
    public sealed record FileWithdrawn(string Hash, ImmutableArray<MeetingId> AlsoIn, Byline By) : OfPreparing;

    [Kind("meetings.file-removed.v1")]
    public sealed record FileRemoved(int Item, string Hash, Byline By) : OfPreparing;

    /// <summary>It counts for as long as the meeting starts then.</summary>
    [Kind("meetings.invitation-accepted.v1")]
    public sealed record InvitationAccepted(MemberId Seat, DateTimeOffset Starts) : OfPreparing;

    [Kind("meetings.acceptance-taken-back.v1")]
    public sealed record AcceptanceTakenBack(MemberId Seat) : OfPreparing;

    /// <summary>Those who haven't answered were asked to.</summary>
    [Kind("meetings.answers-requested.v1")]
    public sealed record AnswersRequested : OfPreparing;

    /// <summary>It doesn't say who lacks a stance, since more people read a meeting than its discussions.</summary>
    [Kind("meetings.stances-requested.v1")]
    public sealed record StancesRequested(ImmutableArray<Threads.ThreadId> Discussions, bool IsReminder) : OfPreparing;

    /// <summary>The meeting is near, and its members are reminded of it.</summary>
    [Kind("meetings.reminder-sent.v1")]
    public sealed record ReminderSent : OfPreparing;

    /// <summary>Name is what the seat's holder was called then.</summary>
    [Kind("meetings.excused.v1")]
    public sealed record Excused(MemberId Seat, string Name, Byline By) : OfPreparing;

    /// <inheritdoc cref="Excused" />
    [Kind("meetings.excuse-undone.v1")]
    public sealed record ExcuseUndone(MemberId Seat, string Name, Byline By) : OfPreparing;

    [Kind("meetings.regrets-sent.v1")]
    public sealed record RegretsSent(MemberId Seat, Byline By) : OfPreparing;

    [Kind("meetings.regrets-taken-back.v1")]
    public sealed record RegretsTakenBack(MemberId Seat) : OfPreparing;
}
