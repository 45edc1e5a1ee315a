using System.Globalization;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Groups;
using CalCities.Collab.Hosting;
using CalCities.Collab.Inbox;
using CalCities.Collab.Papers;
using CalCities.Collab.Sessions;
using CalCities.Collab.Shell;

namespace CalCities.Collab.Hearings.Week;

/// <summary>A week of hearings as Word and PDF.</summary>
internal static class WeekPaper
{
    public const string NoSuchScope = "There is no such choice of bills. Open Hearings, choose whose bills to show, and download again.";

    public static void MapWeekOfHearings(this WebApplication app)
    {
        Map(".docx", FileFormat.Word, (paper, press) => press.WriteWord(paper));
        Map(".pdf", FileFormat.Pdf, (paper, press) => press.Print(paper));

        void Map(string ending, FileFormat format, Func<Paper, PaperPress, byte[]> write) => app.MapGet($"/hearings/week{ending}",
            async (HttpContext http, string? bills, string? week, WeekReader reader, GroupQueries groups, PaperPress press) =>
            {
                var now = http.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow();
                var asked = WeekRequest.Of(bills, week, day: null, California.Day(now));
                var named = (await NamedScope.All(groups, asked.Scope)).FirstOrDefault(one => one.Scope == asked.Scope);
                if (named is null || await http.Viewer() is not { } viewer)
                    return new RefusalResult(NoSuchScope, StatusCodes.Status404NotFound);
                var found = await reader.Read(named.Scope, asked.Monday, viewer, http.RequestAborted);
                var positions = await reader.Positions([.. found.Hearings, .. found.LettersDue], viewer, http.RequestAborted);
                var bytes = write(Of(found, named.Name, positions, now), press);
                return Results.File(bytes, FileFormats.ContentType(format), $"hearings-{asked.Monday:o}{ending}");
            });
    }

    private static Paper Of(HearingWeek week, string scope, IReadOnlyDictionary<BillId, string> positions, DateTimeOffset now)
    {
        List<PaperPart> parts = [PaperPart.Plain($"As of {California.Appointment(now)}. Positions are the league’s.")];
        if (week.Hearings.IsEmpty)
            parts.Add(PaperPart.Plain("None of these bills has a hearing this week."));
        foreach (var day in week.Hearings.GroupBy(row => row.Hearing.Day))
        {
            parts.Add(new PaperPart.Heading(1, day.Key.ToString("dddd, MMMM d", CultureInfo.InvariantCulture)));
            parts.AddRange(day.SelectMany(row => Hearing(row, row.Committee)));
        }

        if (!week.LettersDue.IsEmpty)
            parts.Add(new PaperPart.Heading(1, HearingWords.LaterHearings));
        parts.AddRange(week.LettersDue.SelectMany(row => Hearing(row, HearingWords.WithDay(row))));
        return new($"Hearings for the week of {California.LongDate(week.Monday)}: {scope}", [.. parts]);

        PaperPart[] Hearing(HearingRow row, string title) =>
        [
            new PaperPart.Heading(2, title),
            PaperPart.Plain(HearingWords.Details(row, now)),
            new PaperPart.Table(title, ["Bill", "Subject", "Author", "Position"], [3, 9, 4, 4], [.. row.Bills.Select(Cells)]),
        ];

        ImmutableArray<string> Cells(HearingBillRow bill) =>
        [
            bill.Number,
            HearingWords.Of(bill.Standing, bill.MovedTo) is { Length: > 0 } off ? $"{off}. {bill.Subject}" : bill.Subject,
            bill.Authors,
            positions.GetValueOrDefault(bill.Bill, "None"),
        ];
    }
}
