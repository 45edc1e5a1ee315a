using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using static CalCities.Collab.Meetings.MeetingEvent;
using static CalCities.Collab.Meetings.Record.MinutesWords;

namespace CalCities.Collab.Meetings.Record;

/// <summary>Who was present, excused and absent, and who came or went after the call to order.</summary>
/// <param name="officers">The roll that says who held which office; null for the last one.</param>
internal sealed class AttendanceMinutes(MeetingView view, MinutesNames names, Roll? officers, bool namesHolders)
{
    /// <summary>The part of the paragraph on arrivals and departures, which follows the lists.</summary>
    public const int LastPart = 5;

    /// <summary>Line: the version that names these paragraphs.</summary>
    public IEnumerable<MinutesBlock> Lists(long line)
    {
        var seats = view.Attendance.ToList();
        var present = seats.Where(seat => seat.Name is not null).DistinctBy(seat => seat.Occupant).ToList();
        var away = seats.Select(seat => seat.Holder).Distinct().Where(holder => !view.HasAttended(holder));
        if (view.Session!.Roll.IsByCity)
            away = away.Except(seats.Where(seat => seat.Name is not null).Select(seat => seat.Holder));
        var absent = away.OrderBy(names.CityOf, SearchText.Alphabetical).ToLookup(holder => view.IsExcused(holder), names.Full);

        yield return List(1, "Present", Named(present.Where(seat => !seat.IsRemote)));
        if (present.Exists(seat => seat.IsRemote))
            yield return List(2, "Present remotely", Named(present.Where(seat => seat.IsRemote)));
        if (absent.Contains(true))
            yield return List(3, "Excused", [.. absent[true]]);
        yield return List(4, "Absent", [.. absent[false]]);
        var clerk = ActionMinutes.ClerkInTheRoom(view) is ({ Duty: Duty.Clerk } or { Role: Role.Clerk }) and var one ? one : null;
        if ((view.Plan!.Minutes.Staff is { Length: > 0 } listed ? listed : clerk?.DisplayName) is { } staff)
            yield return new(new(line, 6), MinutesBlockKind.Paragraph, Labeled("Staff present:", Ended(staff)));

        MinutesBlock List(int part, string label, List<string> people) => new(new(line, part), MinutesBlockKind.Paragraph,
            people.Count == 0 ? Labeled($"{label}:", "None.") : Labeled($"{label} ({people.Count}):", Ended(MinutesNames.List(people))));
    }

    /// <summary>A sentence for each person, or null where nobody came late or left.</summary>
    public string? ComingAndGoing(Proceeding call)
    {
        var moves = view.Proceedings.Where(step => step.Version > call.Version && !step.IsLate)
            .SelectMany(step => Moves(step, Time(step.At, call.At)));
        var sentences = moves.GroupBy(move => move.Seat.Occupant)
            .Select(own => Ended($"{MinutesNames.AsSubject(own.First().Seat.Called!)} {And([.. own.Select(move => move.Words)])}"));
        return string.Join(' ', sentences) is { Length: > 0 } text ? text : null;
    }

    private static IEnumerable<(MeetingSeat Seat, string Words)> Moves(Proceeding step, string time) => (step.Event, step.Seat) switch
    {
        (CheckedIn e, { } seat) when seat.Occupant != e.Occupant => Handover(seat, e, time),
        (CheckedIn e, { IsPresent: true } seat) => [(seat, e.IsRemote ? $"attended remotely from {time}" : $"came to the room at {time}")],
        (CheckedIn or Returned, { } seat) => [(seat, $"returned at {time}")],
        (SteppedOut, { } seat) => [(seat, $"stepped out at {time}")],
        (Left { WasMistaken: true }, { } seat) => [(seat, "was marked present by mistake")],
        (Left, { } seat) => [(seat, $"left at {time}")],
        _ => [],
    };

    private static IEnumerable<(MeetingSeat Seat, string Words)> Handover(MeetingSeat seat, CheckedIn e, string time)
    {
        if (seat.IsOccupied)
            yield return (seat, $"gave up the seat at {time}");
        var words = seat.Occupant is null ? $"arrived at {time}" : $"took the seat at {time}";
        yield return (seat with { Occupant = e.Occupant, Name = e.Name }, words);
    }

    /// <summary>The officers first, then by city.</summary>
    private List<string> Named(IEnumerable<MeetingSeat> seats) =>
    [
        .. seats.OrderBy(seat => OfficeOf(seat) is not (" (Chair)" or " (Vice Chair)"))
            .ThenBy(seat => OfficeOf(seat) != " (Chair)")
            .ThenBy(seat => seat.Name!.City ?? "", SearchText.Alphabetical).ThenBy(seat => seat.Called, SearchText.Alphabetical)
            .Select(seat => seat.Called + OfficeOf(seat)),
    ];

    private string OfficeOf(MeetingSeat seat) => (officers?.Find(seat.Holder) ?? seat) switch
    {
        _ when view.Session!.Roll.IsByCity => "",
        _ when seat.Occupant != seat.Holder => namesHolders ? $" (alternate for {names.Full(seat.Holder)})" : " (alternate)",
        { Seat.Role: Role.Chair } => " (Chair)",
        { Seat.Role: Role.ViceChair } => " (Vice Chair)",
        { Seat.IsSecretary: true } => " (Secretary)",
        _ => "",
    };
}
