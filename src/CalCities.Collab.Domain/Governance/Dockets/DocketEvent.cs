using System.Text.Json.Serialization;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;

namespace CalCities.Collab.Dockets;

/// <summary>Everything that can have happened to a docket. Kinds are added, never changed: the log keeps them for ever.</summary>
[GenerateSerializer, Alias("dockets.event")]
public abstract record DocketEvent
{
    private DocketEvent() { }

    [GenerateSerializer, Immutable, Alias("dockets.entered.v1")]
    public sealed record Entered(int Entry, string Source, ItemText Item) : DocketEvent
    {
        /// <inheritdoc cref="DocketCommand.Enter.From" />
        [Id(3), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public GroupId? From { get; init; }

        /// <summary>The meeting to which it was put off, and which has it already; null if it waits.</summary>
        [Id(4), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MeetingId? Meeting { get; init; }

        /// <summary>When it first came, if it comes back. Any vote since then can settle it.</summary>
        [Id(5), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateTimeOffset? Since { get; init; }
    }

    /// <summary>It waits no longer: it was on no agenda, or its meeting has decided it. By: null when what brought it here went, or a later one took its place.</summary>
    [GenerateSerializer, Immutable, Alias("dockets.struck.v1")]
    public sealed record Struck(int Entry, Byline? By) : DocketEvent
    {
        /// <summary>The body that had sent what a person took off, which is told.</summary>
        [Id(2), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public GroupId? From { get; init; }

        [Id(3), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Title { get; init; }

        /// <summary>The meeting that settled it by what it adopted on the bill.</summary>
        [Id(4), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public MeetingId? SettledIn { get; init; }
    }

    [GenerateSerializer, Immutable, Alias("dockets.agenda-opened.v1")]
    public sealed record AgendaOpened(MeetingId Meeting, DateTimeOffset Starts) : DocketEvent;

    /// <summary>That meeting is over (until 2026-12-17: its agenda was posted), or is not held: then what was placed on it waits again.</summary>
    [GenerateSerializer, Immutable, Alias("dockets.agenda-closed.v1")]
    public sealed record AgendaClosed(MeetingId Meeting, bool IsCancelled) : DocketEvent;

    /// <summary>That agenda takes no more; what was placed on it is kept in sight until the meeting is over.</summary>
    [GenerateSerializer, Immutable, Alias("dockets.agenda-posted.v1")]
    public sealed record AgendaPosted(MeetingId Meeting) : DocketEvent
    {
        /// <summary>Its new start, where the meeting of a posted agenda was moved.</summary>
        [Id(1), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public DateTimeOffset? Starts { get; init; }
    }

    /// <summary>It goes on this meeting's agenda, or reads so on it from now on.</summary>
    [GenerateSerializer, Immutable, Alias("dockets.placed.v1")]
    public sealed record Placed(int Entry, MeetingId Meeting, ItemText Item) : DocketEvent
    {
        /// <summary>What brought it to the docket; not told before 2026-12-17.</summary>
        [Id(3), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        public string? Source { get; init; }
    }

    /// <summary>Its keepers put it off to this later meeting.</summary>
    [GenerateSerializer, Immutable, Alias("dockets.moved.v1")]
    public sealed record Moved(int Entry, MeetingId Meeting) : DocketEvent;

    /// <summary>What brought it here stands no more, and it is on this meeting's agenda: there it reads so from now on.</summary>
    [GenerateSerializer, Immutable, Alias("dockets.withdrawn.v1")]
    public sealed record Withdrawn(int Entry, string Source, MeetingId Meeting, ItemText Item) : DocketEvent;

    /// <summary>It was removed from this meeting's agenda and waits again. The docket won't put it there by itself.</summary>
    [GenerateSerializer, Immutable, Alias("dockets.deferred.v1")]
    public sealed record Deferred(int Entry, MeetingId From) : DocketEvent;

    /// <summary>What brought it here changed after this meeting had dealt with it. IsResult: that was the result of a vote.</summary>
    [GenerateSerializer, Immutable, Alias("dockets.outdated.v1")]
    public sealed record Outdated(string Source, MeetingId Meeting, ItemText Item, bool IsResult) : DocketEvent;

    /// <summary>This meeting ended what another body had sent, without a vote.</summary>
    [GenerateSerializer, Immutable, Alias("dockets.ended-without-vote.v1")]
    public sealed record EndedWithoutVote(GroupId From, MeetingId Meeting, string Title) : DocketEvent;

    /// <summary>It leaves this meeting's agenda for another.</summary>
    [GenerateSerializer, Immutable, Alias("dockets.taken-off.v1")]
    public sealed record TakenOff(int Entry, string Source, MeetingId Meeting) : DocketEvent;
}
