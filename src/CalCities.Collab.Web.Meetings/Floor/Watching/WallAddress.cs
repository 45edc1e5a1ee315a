namespace CalCities.Collab.Meetings.Floor.Watching;

internal static class WallAddress
{
    /// <summary>Where "Show in the room" leads: to the choice of screens for those who run a meeting, and otherwise to the wall.</summary>
    public static string For(Room room)
    {
        var mayMakeLink = !room.View.Meeting.IsPractice && (room.Role.CanPrepare || room.Role.CanKeepRoll);
        return $"/meetings/{room.View.Meeting}/{(mayMakeLink ? "wall" : "screen")}";
    }
}
