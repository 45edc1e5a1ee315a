using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Live;
using CalCities.Collab.Positions;
using CalCities.Collab.Sessions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Threads.Posts;

/// <summary>Where a bill's number in a post leads. A row is shared HTML, so the browser asks here for the league's position.</summary>
internal static class BillNumberLinks
{
    public static string AddressOf(SpelledBill bill, string year) => $"/bill-number/{bill.Name.Replace(' ', '-')}?{year}";

    public static void MapBillNumbers(this WebApplication app) => app.MapGet("/bill-number/{number}", Find).ExcludeFromDescription();

    /// <param name="by">The latest session that had begun by this year.</param>
    /// <param name="of">Only this year's session.</param>
    private static async Task<IResult> Find(HttpContext http, string number, int? by, int? of, BillQueries bills, LiveTopics topics)
    {
        var bill = (await bills.Numbered(number, http.RequestAborted))
            .FirstOrDefault(row => row.Id.Number!.FirstYear() is var first && (first <= by || of - first is 0 or 1));
        if (!http.Request.Query.ContainsKey("position"))
            return Results.Redirect(bill is null ? SearchFor(number, of ?? by) : $"/bills/{bill.Id}");
        if (bill is null)
            return Results.Json(new { title = "", position = "" });
        var view = (await topics.Read(PositionId.Of(bill.Id), await http.Viewer(), http.RequestAborted)).View;
        return Results.Json(new
        {
            title = BillChoice.Of(bill),
            position = view is { IsDeclined: false, InForce.Words.Position: { } held } ? $"League: {MotionText.Of(held)}" : "",
        });
    }

    /// <summary>With its year, so that the page says that the hub lacks this bill, and shows no later one of that number.</summary>
    private static string SearchFor(string number, int? year)
    {
        var name = number.Replace('-', ' ');
        return $"/bills?q={Uri.EscapeDataString(year is null ? name : $"{name} ({year})")}";
    }
}
