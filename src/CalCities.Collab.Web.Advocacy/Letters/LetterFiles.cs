using System.Globalization;
using System.IO.Compression;
using CalCities.Collab.BillLists;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Files;
using CalCities.Collab.Hosting;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Legislators;
using CalCities.Collab.Library;
using CalCities.Collab.Live;
using CalCities.Collab.Papers;
using CalCities.Collab.Positions;
using CalCities.Collab.Sessions;
using CalCities.Collab.Settings;
using CalCities.Collab.Spreadsheets;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Letters;

/// <summary>Letters as files: one as PDF or Word, and for staff all that were sent on a bill.</summary>
public static class LetterFiles
{
    public static void MapLetters(this WebApplication app)
    {
        Map("letter.pdf", "application/pdf", (paper, press) => press.Print(paper));
        Map("letter.docx", "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
            (paper, press) => press.WriteWord(paper, hasPageNumbers: false));
        app.MapLetterheads();

        void Map(string file, string type, Func<Paper, PaperPress, byte[]> bytes) =>
            app.MapGet($"/letters/{{bill}}/{{city}}/{{number}}/{file}", async (HttpContext http, LiveTopics topics, PaperPress press, TimeProvider clock, string bill, string city, string number) =>
                await Look(topics, http, CityLettersId.Of(new(city), new(bill)), number, clock) is not { } paper
                    ? new RefusalResult(LetterRefusals.NoSuchLetter.Sentence, StatusCodes.Status404NotFound)
                    : Results.File(bytes(paper, press), type, $"{bill}-{city}-{file}"));

        // The form is what carries the antiforgery token; a GET would let another site make the hub work.
        app.MapPost("/letters/{bill}/record", async (HttpContext http, IFormCollection form, LetterQueries letters, LiveTopics topics, PaperPress press, IAudit audit, TimeProvider clock, string bill) =>
        {
            if (BillNumber.Of(new(bill)) is not { } measure)
                return new RefusalResult(LetterRefusals.NoSuchMeasure.Sentence, StatusCodes.Status404NotFound);
            var sent = (await letters.SentOn(new(bill), http.RequestAborted)).Rows;
            await audit.Note(http.User.Caller().Member.Value, AuditActions.Exported, $"Downloaded the letters on {measure}.");
            http.Response.ContentType = "application/zip";
            http.Response.Headers.ContentDisposition = $"attachment; filename=\"letters-{bill}.zip\"";
            await using var held = new HeldBackStream(http.Response.Body);
            await using (var zip = await ZipArchive.CreateAsync(held, ZipArchiveMode.Create, leaveOpen: true, entryNameEncoding: null, http.RequestAborted))
            {
                await Write(zip, "letters.csv", Table(sent, app.Services.GetRequiredService<Demonstration>()), http.RequestAborted);
                foreach (var row in sent)
                    if (await Look(topics, http, CityLettersId.Of(row.City, row.Bill), row.Letter.ToString(CultureInfo.InvariantCulture), clock) is { } paper)
                        await Write(zip, FileOf(row), press.Print(paper), http.RequestAborted);
            }

            await held.FlushAsync(http.RequestAborted);
            return Results.Empty;
        });
    }

    /// <summary>What a letter cites: as it was finished, or for a draft as it would be now.</summary>
    internal static Citation CitesOf(Letter letter, BillFact bill, Stationery stationery, Legislature legislature) =>
        FinishOf(letter)?.Cites ?? LetterDecider.Cited(bill, letter, stationery, legislature);

    /// <summary>A letter on paper, without its letterhead's picture. Against: what stands against finishing it now.</summary>
    internal static Paper PaperOf(Letter letter, Citation cites, Refusal? against, DateTimeOffset now) =>
        LetterPaper.Of(letter, cites, California.Day(FinishOf(letter)?.At ?? now), letter.Stage is LetterStage.Finished ? against : null);

    private static LetterStage.Finished? FinishOf(Letter letter) =>
        (letter.Stage as LetterStage.Sent)?.Before ?? letter.Stage as LetterStage.Finished;

    /// <summary>A letter as who asks may read it now; null when there is none that they may read.</summary>
    public static async Task<Paper?> Look(LiveTopics topics, HttpContext http, CityLettersId id, string number, TimeProvider clock)
    {
        if (BillNumber.Of(id.Bill) is null || !id.Stream.IsWellFormed() || !int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var letter))
            return null;
        var (viewer, cancel) = (await http.Viewer(), http.RequestAborted);
        var bill = await topics.Read(id.Bill, viewer, cancel);
        var letters = (await topics.Read(id, viewer, cancel)).View;
        var position = (await topics.Read(PositionId.Of(id.Bill), viewer, cancel)).View;
        if (letters?.Find(letter) is not { } found || bill.View is not { } view || BillDecider.GetFact(view) is not BillFact measure)
            return null;
        var against = letters.Validate(found, measure, PositionDecider.GetFact(position ?? PositionView.Nothing) as PositionFact);
        var services = http.RequestServices;
        if (found.Stage is LetterStage.Finished)
            against ??= await OtherPositions.Validate(id, found, viewer, services.GetRequiredService<BillListQueries>(), topics, cancel);
        var stationery = (await topics.Read(StationeryId.Of(id.City), viewer, cancel)).View ?? Stationery.None;
        var cites = CitesOf(found, measure, stationery, await topics.Legislature(cancel));
        var paper = PaperOf(found, cites, against, clock.GetUtcNow()) with
        {
            Letterhead = await services.GetRequiredService<FileStore>().ReadLetterhead(id.City, cites.Heading?.Letterhead, cancel),
        };
        return await services.GetRequiredService<LibraryQueries>().WithCited(paper);
    }

    private static string FileOf(LetterRow row) => string.Create(CultureInfo.InvariantCulture, $"{row.City}-{row.Letter}.pdf");

    private static byte[] Table(ImmutableArray<LetterRow> sent, Demonstration demo)
    {
        string?[] headings = ["city", "county", "division", "bill", "position", "own_position", "to", "sent_on", "marked_by", "file"];
        var rows = sent.Select(row => new string?[]
        {
            row.CityName, row.County, row.Division.Value, row.Number, MotionText.Of(row.Position), row.IsOwn ? "yes" : "no", row.Name,
            SheetCell.OfDay(row.On).Text, row.By, FileOf(row),
        });
        return Spreadsheet.Csv(rows.Prepend(headings), demo);
    }

    private static async Task Write(ZipArchive zip, string name, byte[] bytes, CancellationToken cancel)
    {
        await using var file = await zip.CreateEntry(name, CompressionLevel.Fastest).OpenAsync(cancel);
        await file.WriteAsync(bytes, cancel);
    }
}
