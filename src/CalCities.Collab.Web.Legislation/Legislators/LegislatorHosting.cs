using CalCities.Collab.Hosting;
using CalCities.Collab.Live;
using CalCities.Collab.Papers;
using CalCities.Collab.Sessions;

namespace CalCities.Collab.Legislators;

internal static class LegislatorHosting
{
    public static void MapLegislators(this WebApplication app) => app.MapGet("/legislators/{id}/sheet.pdf", Sheet);

    private static async Task<IResult> Sheet(
        HttpContext http, LiveTopics topics, VotingRecords records, Cities.CityQueries cities, PaperPress press, string id, string? session)
    {
        var (legislature, cancel) = (await topics.Legislature(http.RequestAborted), http.RequestAborted);
        if (await http.Viewer() is null || legislature.Find(new(id)) is not { } person)
            return new RefusalResult(LegislatorRefusals.NoSuchLegislator.Sentence, StatusCodes.Status404NotFound);
        var term = person.TermIn(session);
        var record = (await records.Of(term.Years, legislature, cancel)).GetValueOrDefault(person.Id, VotingRecord.None);
        var pdf = press.Print(VisitSheet.Of(legislature, person, term.Years, record, await cities.All(cancel)));
        return Results.File(pdf, "application/pdf", $"{Kernel.Slug.Of(person.Name)}.pdf");
    }
}
