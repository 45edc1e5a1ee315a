using CalCities.Collab.Alerts;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.CityActions;
using CalCities.Collab.Hearings;
using CalCities.Collab.Hosting;
using CalCities.Collab.Legislators;
using CalCities.Collab.Live;
using CalCities.Collab.Positions;
using CalCities.Collab.Sessions;
using CalCities.Collab.Settings;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Counts;

/// <summary>One body's count as a spreadsheet, for staff alone.</summary>
internal static class CountExport
{
    private static readonly string[] Headings =
    [
        "Legislator", "Party", "District", "Role", "Lean", "Set by", "Set on", "Set with the party", "Reason", "Meetings", "Vote",
        "Earlier votes", "Cities that wrote", "Cities that called", "Cities that haven’t acted", "Callers heard",
        "Cities with their own position",
    ];

    /// <summary>What legislators and callers said in confidence is exported only when that is asked for.</summary>
    private static readonly string[] Notes = ["Reason", "Meetings", "Callers heard"];

    public static void MapCounts(this WebApplication app) => app.MapGet("/bills/{id}/count.csv", Download);

    private static async Task<IResult> Download(
        HttpContext http, string id, string? at, string? after, LiveTopics topics, HearingQueries hearings, CityActionQueries actions,
        MemberQueries members, CityQueries cities, IAudit audit, TimeProvider clock, Demonstration demo, bool notes = false)
    {
        var (bill, cancel) = (new BillId(id), http.RequestAborted);
        if (await http.Viewer() is not { } viewer || !CountRights.MaySee(viewer.Profile) || bill.Number is not { Kind: null }
            || (await topics.Read(bill, viewer, cancel)).View is not { } view)
            return Results.NotFound();
        var (known, now) = ((await hearings.Of(bill, cancel)).Rows, clock.GetUtcNow());
        var leans = (await topics.Read(CountId.Of(bill), viewer, cancel)).View ?? CountView.Empty;
        if (Venue.AllOf(view, known, now, leans).FirstOrDefault(one => at is null || one.Location == at) is not { } venue)
            return new RefusalResult("The bill has moved on. Open its count again.", StatusCodes.Status404NotFound);

        var legislature = await topics.Legislature(cancel);
        var alerts = (await topics.Read(AlertId.Of(bill), viewer, cancel)).View?.Alerts ?? [];
        var count = VoteCount.Of(view, venue, legislature, leans, after is not null && after == CountWords.KeyOf(venue.VoteOn(view)));
        var position = (await topics.Read(PositionId.Of(bill), viewer, cancel)).View ?? PositionView.Nothing;
        var league = PositionDecider.GetFact(position) as PositionFact;
        var outreach = new Outreach(await actions.On(bill, cancel), alerts, await members.Everyone(cancel), league);
        var closed = count.Result is null ? CountWords.WhyClosed(venue, view, known, now) : null;
        var table = Table(view, outreach.AddTo(count, view, legislature, await cities.All(cancel), now), closed);
        // Administrators read the audit, and may not know which bills are counted.
        await audit.Note(viewer.Member.Value, AuditActions.Exported, "Downloaded a vote count.");
        var name = Slug.Of($"{view.Number} {venue.InWords}");
        var file = Spreadsheet.Csv(notes ? table : Spreadsheet.Without(table, Notes), demo);
        return Results.File(file, "text/csv; charset=utf-8", $"{name}{(notes ? "-with-notes" : "")}-staff-only.csv");
    }

    /// <summary>The headings come first, so that the rows sort. The last line says what was counted.</summary>
    private static List<string?[]> Table(BillView bill, VoteCount count, string? closed)
    {
        var needed = count.Needs is { } needs ? FormattableString.Invariant($"{needs.Ayes} needed, ") : "";
        var tally = $"{Plural.Of(count.LikelyAyes, "likely aye")}; {needed}{CountWords.RuleOf(count)}";
        var summary = $"For league staff only. {bill.Number}, {count.Venue.InWords}: {tally}. {closed}".TrimEnd();
        return [Headings, .. count.Rows.Select(row => Cells(bill, row)), Line(""), Line($"{summary} {CountWords.Doubts(count)}".TrimEnd())];
    }

    private static string?[] Line(string text) => [text, .. new string?[Headings.Length - 1]];

    private static string?[] Cells(BillView bill, CountRow row)
    {
        var term = row.Person?.TermIn(bill.Number!.Years);
        return
        [
            row.Name, term is null ? null : LegislatorWords.Party(term), term?.District.ToString() ?? CountWords.Missing(row),
            LegislatorWords.Role(row.Role), CountWords.Of(row.Lean), row.Entry?.By.DisplayName,
            row.Entry is { } entry ? California.DateAndTime(entry.At) : null, row.Entry?.IsOfParty == true ? "Yes" : null,
            CountWords.Reason(row),
            string.Join('\n', row.Meetings.Select(one => $"{California.Date(one.Day)}, {one.By.DisplayName}: {one.Note}")),
            row.Voted is { } voted ? CountWords.Of(voted) : null,
            string.Join('\n', row.Earlier.Select(one => CountWords.Earlier(bill, one.RollCall, one.Ballot))),
            Names(city => city.Wrote), Names(city => city.Called), Names(city => !city.HasActed),
            string.Join('\n', row.Reports.Where(CountWords.SaysSomething).Select(one => $"{one.By.DisplayName}: {AlertWords.Of(one)}")),
            CountWords.Disagreeing(row),
        ];

        string Names(Func<CityEffort, bool> fits) => CountWords.Cities(row, fits);
    }
}
