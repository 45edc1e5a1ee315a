using System.Text.Json.Serialization;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Record;

/// <summary>
/// What a body did while the hub wasn't used, as the clerk enters it from paper. It has no effect until the chair confirms it.
/// Began counts only for a meeting that the hub has no call to order of.
/// </summary>
public sealed record LateRecord(DateTimeOffset Began, DateTimeOffset Ended, MemberId Officer, Byline OfficersName, Byline Clerk)
{
    /// <summary>Those that one command may name: each needs a member's fact.</summary>
    public const int MaxListedAtOnce = ICommand.MaxNeeds;

    /// <summary>By their seats' holders.</summary>
    public ImmutableSortedDictionary<string, NamedAttendee> Present { get; init; } = ByMember<NamedAttendee>.None;

    /// <summary>In the order in which they were taken up, by the version of the event that entered each.</summary>
    public ImmutableSortedDictionary<long, LateItem> Items { get; init; } = ImmutableSortedDictionary<long, LateItem>.Empty;

    /// <summary>The version of its last change. Whoever submits or confirms it names the one that they read.</summary>
    public long Version { get; init; }

    /// <summary>The clerk has asked the chair to confirm it, and changed nothing since.</summary>
    public bool IsSubmitted { get; init; }

    /// <summary>Everyone who began, changed or submitted it. None of them confirms it.</summary>
    public ImmutableArray<MemberId> Authors { get; init; } = [];

    /// <summary>Begins a sentence: "The clerk", or the name of a member who does that work.</summary>
    public string EnteredBy() => Clerk is { Duty: Duty.Clerk } or { Role: Role.Clerk } ? "The clerk" : Clerk.DisplayName;
}

/// <summary>Occupant: the seat's holder, or an alternate named for them.</summary>
public sealed record LateAttendee(MemberId Seat, MemberId Occupant, bool IsRemote);

public sealed record NamedAttendee(MemberId Seat, MemberId Occupant, bool IsRemote, Byline Name);

/// <summary>An item that was taken up, with one vote on it or none. An item of the consent calendar stands for the whole of it.</summary>
public sealed record LateItem(int Item, LateVote? Vote)
{
    /// <summary>Who pulled it from the consent calendar, so that it was taken up by itself.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public MemberId? PulledBy { get; init; }
}

/// <summary>A main motion in the words that were voted on. Ballots has everyone present; Interest is why some were recused.</summary>
public sealed record LateVote(
    DateTimeOffset At, MotionWords Words, MemberId Mover, MemberId? Seconder, ImmutableArray<LateBallot> Ballots, string Interest);

/// <summary>Absent: they attended, but were out of the room for this vote.</summary>
public sealed record LateBallot(MemberId Seat, SeatVote Vote);
