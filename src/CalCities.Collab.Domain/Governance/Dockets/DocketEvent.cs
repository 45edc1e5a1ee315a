using System.Text.Json.Serialization;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Dockets;

/// <summary>Everything that can have happened to a docket. Kinds are added, never changed: the log keeps them for ever.</summary>
public closed record DocketEvent
{
    [Kind("dockets.entered.v1")]
    public sealed record Entered(int Entry, string Source, ItemText Item) : DocketEvent
    {
        /// <inheritdoc cref="DocketCommand.Enter.From" />
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public GroupId? From { get; init; }

        /// <summary>The meeting to which it was put off, and which has it already; null if it waits.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MeetingId? Meeting { get; init; }

        /// <summary>When it first came, if it comes back. Any vote since then can settle it.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateTimeOffset? Since { get; init; }
    }

    /// <summary>It waits no longer: it was on no agenda, or its meeting has decided it. By: null when what brought it here went, or a later one took its place.</summary>
    [Kind("dockets.struck.v1")]
    public sealed record Struck(int Entry, Byline? By) : DocketEvent
    {
        /// <summary>The body that had sent what a person took off, which is told.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public GroupId? From { get; init; }

        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Title { get; init; }

        /// <summary>The meeting that settled it by what it adopted on the bill.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MeetingId? SettledIn { get; init; }
    }

    [Kind("dockets.agenda-opened.v1")]
    public sealed record AgendaOpened(MeetingId Meeting, DateTimeOffset Starts) : DocketEvent;

    /// <summary>That meeting is over (until 2026-12-17: its agenda was posted), or is not held: then what was placed on it waits again.</summary>
    [Kind("dockets.agenda-closed.v1")]
    public sealed record AgendaClosed(MeetingId Meeting, bool IsCancelled) : DocketEvent;

    /// <summary>That agenda takes no more; what was placed on it is kept in sight until the meeting is over.</summary>
    [Kind("dockets.agenda-posted.v1")]
    public sealed record AgendaPosted(MeetingId Meeting) : DocketEvent
    {
        /// <summary>Its new start, where the meeting of a posted agenda was moved.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateTimeOffset? Starts { get; init; }
    }

    /// <summary>It goes on this meeting's agenda, or reads so on it from now on.</summary>
    [Kind("dockets.placed.v1")]
    public sealed record Placed(int Entry, MeetingId Meeting, ItemText Item) : DocketEvent
    {
        /// <summary>What brought it to the docket; not told before 2026-12-17.</summary>
        [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Source { get; init; }
    }

    /// <summary>Its keepers put it off to this later meeting.</summary>
    [Kind("dockets.moved.v1")]
    public sealed record Moved(int Entry, MeetingId Meeting) : DocketEvent;

    /// <summary>What brought it here stands no more, and it is on this meeting's agenda: there it reads so from now on.</summary>
    [Kind("dockets.withdrawn.v1")]
    public sealed record Withdrawn(int Entry, string Source, MeetingId Meeting, ItemText Item) : DocketEvent;

    /// <summary>It was removed from this meeting's agenda and waits again. The docket won't put it there by itself.</summary>
    [Kind("dockets.deferred.v1")]
    public sealed record Deferred(int Entry, MeetingId From) : DocketEvent;

    /// <summary>What brought it here changed after this meeting had dealt with it. IsResult: that was the result of a vote.</summary>
    [Kind("dockets.outdated.v1")]
    public sealed record Outdated(string Source, MeetingId Meeting, ItemText Item, bool IsResult) : DocketEvent;

    /// <summary>This meeting ended what another body had sent, without a vote.</summary>
    [Kind("dockets.ended-without-vote.v1")]
    public sealed record EndedWithoutVote(GroupId From, MeetingId Meeting, string Title) : DocketEvent;

    /// <summary>It leaves this meeting's agenda for another.</summary>
    [Kind("dockets.taken-off.v1")]
    public sealed record TakenOff(int Entry, string Source, MeetingId Meeting) : DocketEvent;
}
