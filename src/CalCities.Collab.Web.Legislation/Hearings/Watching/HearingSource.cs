namespace CalCities.Collab.Hearings.Watching;

/// <summary>Says who is reporting from a hearing, if anyone, and when its official results are expected.</summary>
internal static class HearingSource
{
    /// <summary>One bill can take longer, but the reporter may as well have left.</summary>
    private static readonly TimeSpan Quiet = TimeSpan.FromMinutes(45);

    public static string Of(HearingId hearing, HearingView view, WatchedHearing watched, DateTimeOffset now)
    {
        if (view.IsCancelled || view.Bills.IsEmpty)
            return "";
        var days = California.Day(now).DayNumber - hearing.Day.DayNumber;
        if (view.Bills.Any(bill => bill.HasOfficialResult) && !watched.IsLive)
            return "Results marked official are from the Legislature’s own record.";
        var official = days switch
        {
            < 0 => "Official results are expected that night or the next.",
            0 => "Official results are expected late tonight or tomorrow.",
            1 => "Official results are expected by late tonight.",
            _ => "This page has no official results; see each bill’s history.",
        };
        return $"{Room(view, watched, days, now)} {official}";
    }

    private static string Room(HearingView view, WatchedHearing watched, int days, DateTimeOffset now)
    {
        if (watched.Latest?.Heard.LastReport is not { } last)
        {
            if (days > 0)
                return "Nobody reported from the room.";
            if (!view.Reporters.IsEmpty)
                return "League staff plan to report from the room. There is no report yet.";
            return days < 0 ? "Nobody has signed up to report from the room." : "Nobody is reporting from the room.";
        }

        if (!watched.IsLive)
            return watched.IsOver || days > 0 ? "Reported from the room." : "Nobody is reporting from the room now.";
        if (now - last.At > Quiet)
            return $"There has been no report since {California.Time(last.At)}";
        return $"{(last.By.Duty == Members.Duty.Staff ? "League staff are" : "A member is")} reporting, last at {California.Time(last.At)}";
    }
}
