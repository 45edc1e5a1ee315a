using CalCities.Collab.Meetings.Floor;

namespace CalCities.Collab.Meetings.Preparing;

/// <summary>How a meeting counts for the holder of a seat. The attendance index stores it by number.</summary>
public enum Turnout
{
    Absent = 0,
    Excused = 1,
    ByAlternate = 2,
    Attended = 3,
}

/// <summary>Who attended a meeting and who was excused. A check-in counts more than an excuse, however short the stay.</summary>
public static class Turnouts
{
    /// <summary>The seat's holder was excused and has not come. An alternate may sit for them.</summary>
    public static bool IsExcused(this MeetingView view, MemberId seat) =>
        view.Plan?.Absences.Excused.Contains(seat) == true && !view.HasAttended(seat);

    public static bool HasAttended(this MeetingView view, MemberId member) => view.Attendance.Any(seat => seat.Occupant == member);

    /// <summary>Each holder on the roll, and those who lost their seat during a meeting that they or their alternate attended.</summary>
    public static IEnumerable<(MemberId Holder, Turnout Turnout)> Of(MeetingView view) =>
        from seats in view.Attendance.GroupBy(seat => seat.Holder)
        select (seats.Key, seats.Max(seat => Of(seat, view.Plan!.Absences)));

    private static Turnout Of(MeetingSeat seat, Absences absences)
    {
        if (seat.Occupant is { } occupant)
            return occupant == seat.Holder ? Turnout.Attended : Turnout.ByAlternate;
        return absences.Excused.Contains(seat.Holder) ? Turnout.Excused : Turnout.Absent;
    }
}
