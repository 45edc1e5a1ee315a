using System.Collections.Frozen;
using CalCities.Collab.Design;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Meetings.Floor.RollTaking;

/// <summary>A seat as the roll shows it. Vote: null where the roll has no such column.</summary>
public sealed record RollRow(MeetingSeat Seat, string Name, string Where, string? Vote)
{
    /// <summary>Where the name's last part begins. That is the city, which stays in sight when a line is too short for the rest.</summary>
    public int CityAt => Name.EndsWith(')') ? 0 : Name.LastIndexOf(',') + 1;

    /// <summary><see cref="Where"/> for a row of one line.</summary>
    public string Brief => Where switch
    {
        "in the room" or "in the room, not connected" => "here",
        "remote, not connected" => "offline",
        _ => Where,
    };
}

/// <summary>A roll in the order and the words that all its pages show, worked out once a host.</summary>
internal sealed class SharedRoll
{
    /// <summary>A hall's page shows one block at first, and only that one is put into words.</summary>
    public const int SeatsInABlock = 16;

    private static readonly Memo<(object Names, object Order, object Divisions), SharedRoll> Rolls = new();
    private static readonly Memo<(Business, Absences, bool, object Connected, MeetingView? Counted), Block<RollRow>> Rows = new();
    private static readonly Memo<ImmutableArray<PresenceSignal>, FrozenSet<string>> Devices = new();

    private readonly ILookup<MemberId, MeetingSeat> byPerson;

    private SharedRoll(Room room, Roll roll)
    {
        var called = roll.Seats.Values.OrderBy(seat => room.Order.GetValueOrDefault(seat.Holder.Value, int.MaxValue))
            .ThenBy(room.NameOf, SearchText.Alphabetical).ToList();
        Blocks = [.. called.Chunk(SeatsInABlock).Select((seats, number) => new Block<MeetingSeat>(number, [.. seats]))];
        byPerson = called.SelectMany(seat => new[] { seat.Holder, seat.Occupant ?? seat.Holder }.Distinct(), (seat, who) => (seat, who))
            .ToLookup(one => one.who, one => one.seat);
        Divisions =
        [
            .. called.GroupBy(seat => room.DivisionOf(seat.Holder), StringComparer.Ordinal)
                .OrderBy(division => division.Key, SearchText.Alphabetical)
                .Select(division => (division.Key, division.Count(seat => seat.IsPresent), division.Count())),
        ];
    }

    /// <summary>Every seat as the roll is called. Nobody who comes or goes changes the order.</summary>
    public ImmutableArray<Block<MeetingSeat>> Blocks { get; }

    public IEnumerable<MeetingSeat> Seats => Blocks.SelectMany(block => block.Rows);

    public ImmutableArray<(string Name, int Present, int Seats)> Divisions { get; }

    /// <summary>Only of a room whose roll was opened.</summary>
    public static SharedRoll Of(Room room) =>
        Rolls.Get(room.Session!.Roll, (room.Names, room.Order, room.Divisions), _ => new(room, room.Session.Roll));

    /// <summary>The occupants of seats whose devices are here: the same set for as long as only guests come and go.</summary>
    public static FrozenSet<string> Connected(Roll roll, ImmutableArray<PresenceSignal> presence) =>
        Devices.GetOrReuse(roll, presence, (_, before) =>
        {
            var now = presence.Where(one => roll.SeatOf(one.Member) is not null).Select(one => one.Member.Value).ToList();
            return before is not null && before.SetEquals(now) ? before : now.ToFrozenSet(StringComparer.Ordinal);
        });

    /// <summary>One of <see cref="Blocks"/> in words.</summary>
    public static Block<RollRow> RowsOf(Block<MeetingSeat> block, Room room) => Rows.Get(
        block, (room.Session!.Business, room.Plan.Absences, room.IsSitting, room.Connected, ShowsVotes(room) ? room.View : null),
        _ => new(block.Number, [.. block.Rows.Select(seat => RowOf(seat, room))]));

    public static bool ShowsVotes(Room room) => room.Session!.Vote is not null && !room.View.IsTallyHidden;

    /// <summary>The seats that this room's viewer holds or sits in. Who looks is connected, though the others may not have heard.</summary>
    public IEnumerable<RollRow> Own(Room room) => byPerson[room.Me].Select(seat =>
        RowOf(seat, room.IsConnected(seat) ? room : room with { Connected = FrozenSet.Create(StringComparer.Ordinal, room.Me.Value) }));

    private static RollRow RowOf(MeetingSeat seat, Room room) => new(
        seat, room.NameOf(seat) + (seat.HasAlternateIn() ? " (alternate)" : ""), Where(seat, room),
        ShowsVotes(room) ? VoteOf(seat, room.View, room.Session!.Vote!) : null);

    public static string Where(MeetingSeat seat, Room room) => seat.Attendance switch
    {
        Attendance.Absent when room.View.IsExcused(seat.Holder) => "excused",
        Attendance.Absent => room.Plan.Absences.Regrets.Contains(seat.Holder) ? "sent regrets" : "absent",
        Attendance.SteppedOut => "stepped out",
        Attendance.Left => "left",
        _ when room.Session!.IsOut(seat) => "recused",
        _ => (seat.IsRemote ? "remote" : "in the room") + (!room.IsSitting || room.IsConnected(seat) ? "" : ", not connected"),
    };

    private static string VoteOf(MeetingSeat seat, MeetingView view, BallotBox vote)
    {
        if (view.BallotOf(vote.Vote, seat.Holder) is { } ballot)
        {
            var noTie = Teller.HasNoTie(view.Session!, vote, seat) ? MeetingWords.NoTie : "";
            var byAnother = ballot.CastBy.Occupant == seat.Occupant ? "" : $", cast by {ballot.Name}";
            return MeetingWords.Of(ballot.Choice) + MeetingWords.EntryOf(ballot) + noTie + byAnother;
        }

        if (!vote.Silent.TryGetValue(seat.Holder.Value, out var silence))
            return "";
        return silence == Silence.NotVoting ? "not voting" : "unreachable";
    }
}
