using System.Text.RegularExpressions;

namespace CalCities.Collab.Hearings;

/// <summary>Reads a row of the Legislature's agenda table. Real rows leave the room's columns empty and name it in a remark.</summary>
public static partial class AgendaLines
{
    /// <summary>Without a room from the columns, the first line that names a place is the room. The other lines are the note.</summary>
    public static Sitting Read(string time, string room, IReadOnlyList<string> lines)
    {
        if (room.Length == 0)
            room = lines.FirstOrDefault(line => Place().IsMatch(line)) ?? "";
        return new(time, room, string.Join(' ', lines.Where(line => line.Length > 0 && line != room)));
    }

    [GeneratedRegex(@"\b(?:room|rm|capitol|chambers?|hall|building|center|auditorium|university|college|street|avenue|boulevard|blvd)\b",
        RegexOptions.CultureInvariant | RegexOptions.IgnoreCase, Timeout.Infinite)]
    private static partial Regex Place();
}
