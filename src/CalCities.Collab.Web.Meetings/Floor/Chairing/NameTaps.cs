using CalCities.Collab.Meetings.Floor.Actions;
using CalCities.Collab.Meetings.Floor.RollTaking;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings.Floor.Chairing;

/// <summary>What a tap on a name does on the stage. During a roll call, <see cref="CallingRoll"/> has the names.</summary>
public enum TapMeans
{
    CheckIn,
    Move,
    Second,
    Speak,

    /// <summary>It opens what can be entered for that seat.</summary>
    Attendance,
}

/// <summary>A name on the stage. Equal tiles are not drawn again.</summary>
/// <param name="Label">What a tap does, for a screen reader.</param>
/// <param name="Command">What a tap sends, with the scene that it was drawn in. Null where it opens a dialog.</param>
public sealed record NameTile(MemberId Seat, string Name, string Label, TapMeans Means, MeetingCommand? Command, SeatStatus Status);

internal static class NameTaps
{
    public static TapMeans MeaningOf(Room room)
    {
        var session = room.Session!;
        if (session.Phase == Phase.RollOpen)
            return TapMeans.CheckIn;
        if (!room.Role.CanTakeChairsSteps || session is not { Phase: Phase.InSession, Vote: null, Business.Point: null })
            return TapMeans.Attendance;
        if (room.Actions.Unmoved is not null)
            return TapMeans.Move;
        if (session.Top is { IsTakenUp: false })
            return TapMeans.Second;
        if (!MayMove(room))
            return TapMeans.Speak;
        return room.Actions.ChosenTap ?? (ChairScript.For(room)?.AsksForMotion == true ? TapMeans.Move : TapMeans.Speak);
    }

    /// <summary>A main motion is in order, so the chair can switch between giving the floor and entering it.</summary>
    public static bool MayMove(Room room) => room.Role.CanTakeChairsSteps && room.Session!.Business.Election is null
        && Parliamentarian.VotesOn(room.Session!, MotionKind.Main)
        && MotionActions.Make(room, MotionKind.Main).Against is null;

    public static string Prompt(Room room) => MeaningOf(room) switch
    {
        TapMeans.CheckIn when room.Session!.Roll.Vacancies is > 0 and var vacant =>
            $"Tap each member who is here. Not listed: {Plural.Of(vacant, "vacant seat")}.",
        TapMeans.CheckIn => "Tap each member who is here.",
        TapMeans.Move when room.Actions.Unmoved?.Kind == MotionKind.Amend => "Tap who moves the amendment.",
        TapMeans.Move => "Tap who moves it.",
        TapMeans.Second => "Tap who seconds.",
        TapMeans.Speak => "Tap a name to give the floor.",
        _ => "Tap a name to change attendance.",
    };

    /// <summary>
    /// The motion that a tap would make: the one just entered, or else the item's own. Null for a bill that recommends nothing, whose
    /// position the hub must not guess.
    /// </summary>
    public static MeetingCommand.MakeMotion? ShownMotion(Room room)
    {
        if (room.Actions.Unmoved is { } entered)
            return entered;
        if (MotionActions.Ready(room, MotionKind.Main).FirstOrDefault() is not { Panel: null, Command: MeetingCommand.MakeMotion first })
            return null;
        var text = room.Item!.Text;
        var isPrepared = first.Words == (text.Recommends ?? room.Debates.AdviceOn(room.Plan, room.Item))
            || text.Motions().Any(motion => motion.Words == first.Words);
        return first.Words.Position is null || isPrepared ? first : null;
    }

    /// <summary>Every seat that the search finds, as the roll is called.</summary>
    public static IEnumerable<NameTile> Tiles(Room room, string search = "")
    {
        var (means, words) = (MeaningOf(room), SearchText.Words(TypedName.Sought(search)));
        var motion = means == TapMeans.Move ? ShownMotion(room) : null;
        return SharedRoll.Of(room).Seats
            .Where(seat => words.Length == 0 || room.PeopleOf(seat).Any(name => SearchText.Holds(name, words)))
            .Select(seat => TileOf(room, seat, means, motion));
    }

    /// <summary>What a tile without a command opens.</summary>
    public static MeetingAction DialogOf(Room room, NameTile tile) => tile.Means == TapMeans.Move
        ? MotionActions.Make(room, MotionKind.Main, tile.Seat) with { Name = $"Motion by {tile.Name}" }
        : SeatActions.Menu(room, tile.Seat);

    private static NameTile TileOf(Room room, MeetingSeat seat, TapMeans means, MeetingCommand.MakeMotion? motion)
    {
        var (session, holder, name) = (room.Session!, seat.Holder, room.NameOf(seat));
        if (means == TapMeans.CheckIn ? seat.IsOccupied : !session.TakesPart(seat))
            means = TapMeans.Attendance;

        (string Label, MeetingCommand? Command) tap = means switch
        {
            TapMeans.CheckIn => ($"Check in {name}", new MeetingCommand.CheckIn(holder, holder, IsRemote: false)),
            TapMeans.Move => ($"{name} moves", motion is null ? null : motion with { Seat = holder }),
            TapMeans.Second => ($"{name} seconds", new MeetingCommand.SecondMotion(session.Top!.Motion, holder)),
            TapMeans.Speak => ($"Recognize {name}", new MeetingCommand.RecognizeMember(holder)),
            _ => ($"Change {name}", null),
        };
        var command = tap.Command is null ? null : tap.Command with { On = tap.Command.On ?? Scene.For(tap.Command, session) };
        return new(holder, name, tap.Label, means, command, SeatStatus.Of(room, seat));
    }
}
