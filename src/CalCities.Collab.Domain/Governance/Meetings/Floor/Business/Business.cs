using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor;

/// <summary>What is before the body: the item, the motions on it, a point of order, and what is done.</summary>
public sealed record Business
{
    public Phase Phase { get; init; }

    public CalledItem? Up { get; init; }

    public Stage Stage { get; init; }

    /// <summary>An item was called and the chair asks first who has an interest in it; until they go on, a recusal is not late.</summary>
    public bool AsksRecusals { get; init; }

    /// <summary>Those that are pending: the last one made is last, and is taken first.</summary>
    public ImmutableArray<StatedMotion> Motions { get; init; } = [];

    public int LastMotion { get; init; }

    public RaisedPoint? Point { get; init; }

    public ChairsRuling? Ruling { get; init; }

    public Leeway Leeway { get; init; } = Leeway.None;

    /// <summary>The names that an older log has nominated for no office, in order.</summary>
    public ImmutableArray<string> Nominees { get; init; } = [];

    /// <summary>One for each office, the one whose nominations were opened last at the end.</summary>
    public ImmutableArray<FloorElection> Elections { get; init; } = [];

    /// <inheritdoc cref="MeetingEvent.OfficesHandedOver" />
    public bool HasHandedOver { get; init; }

    /// <summary>The election under the item that is up: the one that is being voted on, or else the last one.</summary>
    public FloorElection? Election => Motions is [{ Elects.Office: var office }, ..]
        ? Elections.First(one => one.Office == office)
        : Elections.LastOrDefault(one => one.Item == Up?.Item);

    /// <summary>What voiding the last vote goes back to; null once other business has begun.</summary>
    public BeforeVote? BeforeVote { get; init; }

    public ImmutableSortedSet<int> Finished { get; init; } = [];

    /// <summary>Items that were up, as they were left: called again, they go on from there.</summary>
    public ImmutableDictionary<int, CalledItem> Earlier { get; init; } = [];

    /// <summary>Items that the chair finished because recusals had taken their quorum.</summary>
    public ImmutableSortedSet<int> WithoutQuorum { get; init; } = [];

    /// <summary>By item of the consent calendar: the seats that are recorded otherwise on it than on the rest.</summary>
    public ImmutableDictionary<int, ImmutableSortedDictionary<string, Choice>> Exceptions { get; init; } = [];

    /// <summary>Items that wait to be voted on again, each with the void vote whose motions come back when it is called.</summary>
    public ImmutableDictionary<int, int> Reopened { get; init; } = [];

    /// <summary>When it was called to order, if that was more than <see cref="MeetingPlan.MayBeginEarlyBy" /> before its start.</summary>
    public DateTimeOffset? BeganEarly { get; init; }

    /// <summary>How the items ended of which that was stated. An election ends its item too.</summary>
    public ImmutableDictionary<int, ItemEnding> Endings { get; init; } = [];

    /// <summary>The subject of the closed session that is under way.</summary>
    public string? ClosedSessionOn { get; init; }

    public ImmutableArray<MeetingEvent.DisputesAnnounced> HeardDisputes { get; init; } = [];

    public StatedMotion? Top => Motions.LastOrDefault();

    /// <summary>The consent calendar is up as a whole, by whichever of its items it was called.</summary>
    public bool IsOnCalendar => Up?.Kind == ItemKind.Consent;

    public bool IsForAction => Up?.Kind is ItemKind.Action or ItemKind.Consent;

    /// <summary>The body was told of this dispute in an earlier meeting's minutes.</summary>
    public bool HasHeard(MeetingId minutes, long dispute) =>
        HeardDisputes.Any(heard => heard.Of == minutes && heard.Disputes.Contains(dispute));

    public bool IsFinished(int item) => Finished.Contains(item);

    /// <summary>It is up, done with, moved with its calendar, or reopened: its place on the agenda is fixed.</summary>
    public bool HasTakenUp(int item) =>
        Up?.Item == item || IsFinished(item) || Motions.Any(motion => motion.Items.Contains(item)) || Reopened.ContainsKey(item);

    /// <summary>How a seat is recorded on one item of the consent calendar; Yes: as on the rest.</summary>
    public Choice ExceptionOf(int item, MemberId seat) => ExceptionsOn(item).GetValueOrDefault(seat.Value, Choice.Yes);

    internal ImmutableSortedDictionary<string, Choice> ExceptionsOn(int item) => Exceptions.GetValueOrDefault(item, ByMember<Choice>.None);

    internal StatedMotion? MotionCovering(int item) => Motions.FirstOrDefault(motion => motion.Covers.Contains(item));

    internal bool IsPending(MotionKind kind) => Motions.Any(motion => motion.Kind == kind);

    /// <summary>Other business has begun: no appeal from the last ruling any more, and the last vote stands.</summary>
    internal Business MovedOn() => this with { Leeway = Leeway with { MayAppeal = false }, BeforeVote = null };

    /// <summary>What a ruling had put in order was so for this once.</summary>
    internal Business Spent(Move move) => this with { Leeway = Leeway with { RuledInOrder = Leeway.RuledInOrder.Remove(move) } };

    /// <summary>Without all that ends with an item.</summary>
    internal Business Cleared() => this with { Motions = [], Leeway = Leeway.None, BeforeVote = null };

    internal Business WithItemEnded(ItemEnding ending) => Up is { } up ? this with { Endings = Endings.SetItem(up.Item, ending) } : this;

    internal Business WithoutTop() => this with { Motions = Motions[..^1] };

    internal Business WithTop(Func<StatedMotion, StatedMotion> change) =>
        Top is { } top ? this with { Motions = [.. Motions[..^1], change(top)] } : this;

    internal Business WithElection(Func<FloorElection, FloorElection> change) =>
        this with { Elections = Elections.Replace(Election!, change(Election!)) };

    internal Business WithItem(Func<CalledItem, CalledItem> change) => Up is null ? this : this with { Up = change(Up) };
}

/// <summary>An item before the body. IsPosted: on the agenda in time. IsFound: the body found that it must act all the same.</summary>
public sealed record CalledItem(
    int Item, ItemKind Kind, bool IsPosted = false, bool IsFound = false, bool IsDebated = false, bool IsCommentHeard = false);

/// <summary>
/// What is in order only for the moment. RuledInOrder: moves that the chair's ruling lets pass against the rules of order.
/// </summary>
public sealed record Leeway(bool MayAppeal, bool TakesNominations, bool AreRulesSuspended, ImmutableArray<Move> RuledInOrder)
{
    public static Leeway None { get; } = new(false, false, false, []);
}

/// <summary>Item and leeway when a vote was put; the motions of then are kept with its result.</summary>
public sealed record BeforeVote(CalledItem? Up, Leeway Leeway);

public enum Phase
{
    /// <summary>Members check in; nothing is decided.</summary>
    RollOpen = 0,
    InSession = 1,
    InRecess = 2,
}

/// <summary>The stages of an action item.</summary>
public enum Stage
{
    Report = 0,
    Questions = 1,
    PublicComment = 2,
    Motion = 3,
    Debate = 4,
    Vote = 5,
}

public sealed record RaisedPoint(MemberId Seat, string Words)
{
    public EnteredBy Entered { get; init; }
}

/// <summary>The chair's last ruling, which may be appealed until other business.</summary>
public sealed record ChairsRuling(string Words, bool IsWellTaken, string Reason)
{
    /// <summary>What it put in order, if it did: reversed, it is not any more.</summary>
    public Move? PutInOrder { get; init; }
}
