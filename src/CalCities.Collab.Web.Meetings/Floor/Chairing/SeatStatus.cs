using System.Diagnostics.CodeAnalysis;
using CalCities.Collab.Design.Seats;
using CalCities.Collab.Meetings.Floor.Panels;
using CalCities.Collab.Meetings.Floor.RollTaking;
using CalCities.Collab.Threads;

namespace CalCities.Collab.Meetings.Floor.Chairing;

/// <summary>What the chair sees of one member beside her name, outside a roll call.</summary>
/// <param name="Mark">Her seat in the panel's chart. Null if she isn't taking part.</param>
/// <param name="MarkInWords">What the mark says, if it is a vote or a stance.</param>
/// <param name="Note">A word or two below her name.</param>
/// <param name="Look">A CSS class: "away", "on" for someone who wants attention, "navy" for the speaker, or empty.</param>
public sealed record SeatStatus(SeatKind? Mark, string MarkInWords, string Note, string Look)
{
    public string InWords => string.Join(", ", new[] { MarkInWords, Note }.Where(part => part != ""));

    internal static SeatStatus Of(Room room, MeetingSeat seat)
    {
        var session = room.Session!;
        if (!session.TakesPart(seat))
        {
            // Until the meeting begins, most are absent.
            var where = SharedRoll.Where(seat, room);
            var isExpected = session.Phase == Phase.RollOpen && where == "absent";
            return isExpected ? new(SeatKind.Empty, "", Note: "", Look: "") : new(Mark: null, "", where, "away");
        }

        if (session.Phase == Phase.RollOpen)
            return new(SeatKind.Voted, "", seat.IsRemote ? "remote" : "here", Look: "");

        var held = StanceOf(room, seat);
        var (note, look) = NoteOn(room, seat, held);
        if (BallotOf(room, seat) is { } choice)
            return new(RoomSeats.ToSeat(choice), MeetingWords.Of(choice), look == "" ? "" : note, look);

        var mark = held?.Stance.ToSeat() ?? SeatKind.Empty;
        return new(mark, mark == SeatKind.Empty ? "" : StanceWords.Name(held!.Stance), note, look);
    }

    /// <summary>The stance of whoever sits in an occupied seat, in the discussion of the item that is up.</summary>
    internal static MemberStance? StanceOf(Room room, MeetingSeat seat) =>
        room.Discussion?.Stances.GetValueOrDefault(seat.Occupant!.Value.Value);

    /// <summary>A question is no stance, so going from one to a side is no change.</summary>
    internal static bool HasChanged([NotNullWhen(true)] MemberStance? held) => held is not null && held.First != held.Stance
        && CommonGround.Sides.Contains(held.First) && CommonGround.Sides.Contains(held.Stance);

    /// <summary>Her ballot in the vote that has just decided the item.</summary>
    private static Choice? BallotOf(Room room, MeetingSeat seat) => room is { Session.Top: null, CurrentResult: { Stands: true } done }
        ? room.View.BallotOf(done.Vote.Vote, seat.Holder)?.Choice
        : null;

    private static (string Note, string Look) NoteOn(Room room, MeetingSeat seat, MemberStance? held)
    {
        var session = room.Session!;
        if (session.Speakers.Speech?.Speaker.Seat == seat.Holder)
            return ("speaking", "navy");
        if (session.Speakers.Waiting.Any(speaker => speaker.Seat == seat.Holder))
            return ("hand up", "on");
        if (session.Speakers.Unheard.Contains(seat.Holder))
            return ("no audio", "on");
        if (session.Top?.Mover == seat.Holder)
            return ("moved", "");
        if (session.Top?.Second == seat.Holder)
            return ("seconded", "");
        if (HasChanged(held))
            return ($"was {StanceWords.Name(held.First)}", "");
        if (seat.Occupant == room.Me)
            return ("you", "");
        if (!seat.IsRemote)
            return ("", "");
        return (room.IsConnected(seat) ? "remote" : "offline", "");
    }
}
