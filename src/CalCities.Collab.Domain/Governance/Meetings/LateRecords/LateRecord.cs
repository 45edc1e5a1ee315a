using System.Collections.Immutable;
using System.Text.Json.Serialization;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>
/// What a body did while the hub wasn't used, as the clerk enters it from paper. It has no effect until the chair confirms it.
/// Began counts only for a meeting that the hub has no call to order of.
/// </summary>
[GenerateSerializer, Immutable, Alias("meetings.state.late-record")]
public sealed record LateRecord(DateTimeOffset Began, DateTimeOffset Ended, MemberId Officer, Byline OfficersName, Byline Clerk)
{
    /// <summary>Those that one command may name: each needs a member's fact.</summary>
    public const int MaxListedAtOnce = ICommand.MaxNeeds;

    /// <summary>By their seats' holders.</summary>
    [Id(5)]
    public ImmutableSortedDictionary<string, NamedAttendee> Present { get; init; } = ByMember<NamedAttendee>.None;

    /// <summary>In the order in which they were taken up, by the version of the event that entered each.</summary>
    [Id(6)]
    public ImmutableSortedDictionary<long, LateItem> Items { get; init; } = ImmutableSortedDictionary<long, LateItem>.Empty;

    /// <summary>The version of its last change. Whoever submits or confirms it names the one that they read.</summary>
    [Id(7)]
    public long Version { get; init; }

    /// <summary>The clerk has asked the chair to confirm it, and changed nothing since.</summary>
    [Id(8)]
    public bool IsSubmitted { get; init; }

    /// <summary>Everyone who began, changed or submitted it. None of them confirms it.</summary>
    [Id(9)]
    public ImmutableArray<MemberId> Authors { get; init; } = [];

    /// <summary>Begins a sentence: "The clerk", or the name of a member who does that work.</summary>
    public string EnteredBy() => Clerk is { Duty: Duty.Clerk } or { Role: Role.Clerk } ? "The clerk" : Clerk.DisplayName;
}

/// <summary>Occupant: the seat's holder, or an alternate named for them.</summary>
[GenerateSerializer, Immutable, Alias("meetings.late-attendee")]
public sealed record LateAttendee(MemberId Seat, MemberId Occupant, bool IsRemote);

[GenerateSerializer, Immutable, Alias("meetings.named-attendee")]
public sealed record NamedAttendee(MemberId Seat, MemberId Occupant, bool IsRemote, Byline Name);

/// <summary>An item that was taken up, with one vote on it or none. An item of the consent calendar stands for the whole of it.</summary>
[GenerateSerializer, Immutable, Alias("meetings.late-item")]
public sealed record LateItem(int Item, LateVote? Vote)
{
    /// <summary>Who pulled it from the consent calendar, so that it was taken up by itself.</summary>
    [Id(2), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public MemberId? PulledBy { get; init; }
}

/// <summary>A main motion in the words that were voted on. Ballots has everyone present; Interest is why some were recused.</summary>
[GenerateSerializer, Immutable, Alias("meetings.late-vote")]
public sealed record LateVote(
    DateTimeOffset At, MotionWords Words, MemberId Mover, MemberId? Seconder, ImmutableArray<LateBallot> Ballots, string Interest);

/// <summary>Absent: they attended, but were out of the room for this vote.</summary>
[GenerateSerializer, Immutable, Alias("meetings.late-ballot")]
public sealed record LateBallot(MemberId Seat, SeatVote Vote);
