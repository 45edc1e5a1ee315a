using CalCities.Collab.Design.Seats;
using CalCities.Collab.Threads;
using static System.FormattableString;

namespace CalCities.Collab.Meetings.Floor.Panels;

/// <summary>What the panel's seat chart shows while there are no ballots to show.</summary>
internal static class RoomSeats
{
    /// <summary>Where those who take part stand in the item's discussion. Until one of them has a stance, it is who is present.</summary>
    public static SeatCount InDebate(Room room)
    {
        var session = room.Session!;
        if (room.Discussion is not { } discussion)
            return Present(session);

        var takingPart = room.TakingPartIn(room.Item!.Item);
        var stances = StanceTally.Of(discussion, takingPart);
        return stances.Total == 0 ? Present(session) : stances.ToSeats(takingPart.Length);
    }

    public static SeatCount Present(Session session)
    {
        var present = session.Attending;
        var away = Math.Max(0, session.Roll.Filled - present);
        ImmutableArray<SeatGroup> groups = [new(SeatKind.Voted, present, "here"), new(SeatKind.Empty, away, "away")];
        return new SeatCount(groups, Figure: Invariant($"{present}"), Sentence: Invariant($"{present} here, {away} away."))
        {
            Caption = $"{Plural.Word(present, "is", "are")} here",
        };
    }

    public static SeatKind ToSeat(this Choice? choice) => choice switch
    {
        Choice.Yes => SeatKind.Yes,
        Choice.No => SeatKind.No,
        null => SeatKind.Empty,
        _ => SeatKind.Abstain,
    };
}
