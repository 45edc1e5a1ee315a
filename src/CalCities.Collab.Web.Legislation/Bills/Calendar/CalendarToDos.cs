using CalCities.Collab.ToDos;

namespace CalCities.Collab.Bills.Calendar;

/// <summary>Reminds league staff of a year for which the calendar has no dates.</summary>
internal sealed class CalendarToDos(TimeProvider clock) : IToDoSource
{
    public async IAsyncEnumerable<ToDo> For(Viewer viewer, IWatching page)
    {
        var year = LegislativeCalendar.YearOn(California.Day(clock.GetUtcNow()));
        if (viewer.Profile.Duty != Duty.Staff || (await page.View(CalendarId.Legislature))?.Of(year) is [_, ..])
            yield break;
        yield return new($"calendar/{year}", $"The Legislature’s deadlines for {year}",
            "Until they are entered, no bill shows its next deadline", "Enter dates", $"/deadlines?year={year}");
    }
}
