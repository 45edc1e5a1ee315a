using CalCities.Collab.Bills;
using CalCities.Collab.Dockets;
using CalCities.Collab.Hearings;

namespace CalCities.Collab.Meetings.Preparing.Debates;

/// <summary>Which meeting a motion would reach if it were sent now, and which of its bill's dates pass before that.</summary>
internal sealed record AgendaForecast(string Sentence, IReadOnlyList<string> Missed)
{
    public static AgendaForecast Of(
        DocketView docket, BillView bill, IEnumerable<HearingRow> hearings, LegislativeCalendar calendar, DateTimeOffset now)
    {
        var forecast = Of(docket, BillOutlook.Coming(hearings, now), BillDeadlines.Next(bill, calendar, California.Day(now)), now);
        if (bill.Facts?.CommentsDue is not { } due || due <= now || due >= First(docket.Agendas.Values, now))
            return forecast;
        return forecast with { Missed = [$"{bill.Number!.Rules.WhatIsDue} are due {California.Date(due)}."] };
    }

    /// <param name="deadline">The bill's next one in the Legislature's calendar.</param>
    public static AgendaForecast Of(DocketView docket, IEnumerable<HearingRow> hearings, CalendarEntry? deadline, DateTimeOffset now)
    {
        var reached = First(docket.Agendas.Values, now);
        var posted = First(docket.Posted.Values, now);
        var sentence = reached is { } starts
            ? $"It will go on the agenda of {California.Date(starts)}."
            : "No meeting’s agenda is open, so it will wait until one is scheduled.";
        if (posted is { } earlier && (reached is null || earlier < reached))
            sentence += $" The agenda of {California.Date(earlier)} is already posted. To add it there, revise that agenda after sending.";
        return new(sentence, [.. DatesBefore(reached ?? DateTimeOffset.MaxValue.AddDays(-1), hearings, deadline, now)]);
    }

    private static DateTimeOffset? First(IEnumerable<DateTimeOffset> starts, DateTimeOffset now) =>
        starts.Where(one => one > now).Cast<DateTimeOffset?>().Min();

    private static IEnumerable<string> DatesBefore(
        DateTimeOffset meeting, IEnumerable<HearingRow> hearings, CalendarEntry? deadline, DateTimeOffset now)
    {
        var (today, day) = (California.Day(now), California.Day(meeting));
        foreach (var hearing in hearings.Where(one => !one.IsCancelled && one.Hearing.Day >= today).OrderBy(one => one.Hearing.Day))
        {
            if (hearing.LettersDue > now && hearing.LettersDue < meeting)
                yield return $"Letters to {hearing.Committee} are due {California.Date(hearing.LettersDue)}{hearing.DueMark}.";
            if (hearing.Hearing.Day < day)
                yield return $"{hearing.Committee} hears the bill on {California.Date(hearing.Hearing.Day)}.";
        }

        if (deadline is { Day: var last, Date: var kind } && last < day)
            yield return $"The Legislature’s deadline is {California.Date(last)}: {CalendarDates.NameOf(kind).ToLowerInvariant()}.";
    }
}
