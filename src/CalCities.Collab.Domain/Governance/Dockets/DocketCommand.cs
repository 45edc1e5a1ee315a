using System.Text.Json.Serialization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Dockets;

/// <summary>Everything that can be asked of a docket.</summary>
public closed record DocketCommand : ICommand
{
    /// <summary>A drafted item for the next agenda. Source: what brought it here; a later item of the same source takes its place while it waits.</summary>
    [Kind("dockets.enter")]
    public sealed record Enter(string Source, ItemText Item) : DocketCommand
    {
        /// <summary>The committee whose recommendation it is: its later one on the same bill takes this one's place.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public GroupId? From { get; init; }

        /// <summary>It was sent before, and doesn't come back if the body is done with it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
        public bool StandsAgain { get; init; }
    }

    /// <summary>What brought it here stands no more, or is answered. OnAgenda: how it reads on the agenda of a meeting that it went to already.</summary>
    [Kind("dockets.withdraw")]
    public sealed record Withdraw(string Source, ItemText OnAgenda) : DocketCommand
    {
        /// <summary>The meeting that answered it: there it is done, and only forgotten here, so that it may be asked anew.</summary>
        public MeetingId? DecidedIn { get; init; }
    }

    /// <summary>Whoever keeps the body's agendas takes it off while it waits.</summary>
    [Kind("dockets.strike")]
    public sealed record Strike(int Entry) : DocketCommand;

    /// <summary>The body has a meeting at this time, whose agenda is open.</summary>
    [Kind("dockets.open-agenda")]
    public sealed record OpenAgenda(MeetingId Meeting, DateTimeOffset Starts) : DocketCommand;

    /// <summary>A meeting is held at another time; one whose agenda was posted stays closed.</summary>
    [Kind("dockets.move-agenda")]
    public sealed record MoveAgenda(MeetingId Meeting, DateTimeOffset Starts) : DocketCommand;

    /// <summary>That agenda is posted: it takes no more.</summary>
    [Kind("dockets.close-agenda")]
    public sealed record CloseAgenda(MeetingId Meeting) : DocketCommand;

    /// <summary>Its keepers put an item off to the agenda of a later meeting.</summary>
    [Kind("dockets.move-item")]
    public sealed record MoveItem(string Source, MeetingId To) : DocketCommand
    {
        /// <summary>How it reads, for an item that the docket doesn't have yet.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ItemText? Item { get; init; }
    }

    /// <summary>
    /// The vote that postponed an item to a later meeting (From) is void. To: the meeting that has it again; null if the item came to the
    /// docket only by that vote.
    /// </summary>
    [Kind("dockets.recall-item")]
    public sealed record RecallItem(string Source, MeetingId From, MeetingId? To) : DocketCommand;

    /// <summary>The keepers removed it from this meeting's agenda, so it waits for another.</summary>
    [Kind("dockets.defer")]
    public sealed record Defer(string Source, MeetingId From) : DocketCommand;

    /// <summary>Adds an entry to a posted agenda that it missed. That agenda must then be posted again.</summary>
    [Kind("dockets.add-to-agenda")]
    public sealed record AddToAgenda(int Entry, MeetingId Meeting) : DocketCommand;

    /// <summary>The meeting has ended, or is not held: what it didn't deal with (Left, as it reads there) waits again.</summary>
    [Kind("dockets.end-meeting")]
    public sealed record EndMeeting(MeetingId Meeting, bool IsCancelled, ImmutableArray<AgendaItem> Left) : DocketCommand
    {
        /// <summary>What it adopted on bills. The proposed motions that this settles wait no longer.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<AdoptedWords>? Adopted { get; init; }

        /// <inheritdoc cref="MeetingEvent.Adjourned.WithoutVote" />
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public ImmutableArray<string>? WithoutVote { get; init; }
    }

    /// <summary>
    /// A meeting's record was corrected after it had ended. Left: what it leaves undone now, or all that it has if it sits again.
    /// WasLeft: the sources of what it had left.
    /// </summary>
    [Kind("dockets.correct-meeting")]
    public sealed record CorrectMeeting(MeetingId Meeting, ImmutableArray<AgendaItem> Left, ImmutableArray<string> WasLeft,
        ImmutableArray<AdoptedWords> Adopted, bool IsResumed) : DocketCommand;
}

/// <summary>Words that the docket's body adopted on a bill, and when.</summary>
public sealed record AdoptedWords(BillId Bill, MotionWords Words, DateTimeOffset At);
