using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Papers;
using CalCities.Collab.Shell;
using CalCities.Collab.SignIn;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Briefings;

/// <summary>A briefing as files: an attendee's certificate, and the organizer's list of everyone.</summary>
internal static class BriefingFiles
{
    public static void MapBriefingFiles(this WebApplication app)
    {
        app.MapGet("/briefings/{id}/certificate.pdf", OwnCertificate);
        app.MapGet("/admin/briefings/{id}/people.csv", People);
    }

    /// <summary>The division of the city that someone named as their organization.</summary>
    public static async Task<Func<Registration, string>> Divisions(CityQueries cities, GroupQueries groups)
    {
        var known = from city in await cities.All()
                    join division in await groups.All(withEnded: true) on city.Division equals division.Group
                    select (City: Particulars.PlaceIn(city.Name), division.Name);
        var byCity = known.ToLookup(one => one.City, one => one.Name, StringComparer.Ordinal);
        return one => byCity[Particulars.PlaceIn(one.Particulars.Organization)].FirstOrDefault("Not a city");
    }

    private static async Task<IResult> OwnCertificate(
        HttpContext http, string id, Reception reception, PaperPress press, TimeProvider clock)
    {
        var who = await reception.WhoIs(http, new(id));
        var briefing = await reception.Look(new(id), who);
        return Certificate.Of(briefing, briefing.Of(who), clock.GetUtcNow()) is { } paper && press.Print(paper) is { } file
            ? Results.File(file, "application/pdf", $"certificate-{id}.pdf")
            : Results.NotFound();
    }

    private static async Task<IResult> People(
        HttpContext http, string id, Reception reception, CityQueries cities, GroupQueries groups, IAudit audit)
    {
        if (await reception.Look(new(id), await reception.WhoIs(http, new(id))) is not { Plan: { } plan } briefing)
            return Results.NotFound();
        var people = briefing.People.Values.OrderBy(one => one.Registered.Version).ToList();
        var asked = plan.Admission.Questions
            .Union(people.SelectMany(one => one.Particulars.Replies).Select(reply => reply.Question), StringComparer.Ordinal).ToList();
        var divisionOf = await Divisions(cities, groups);
        List<string?[]> rows =
        [
            [
                "Name", "Organization", "Division", "Email", "Partner", "Status", "Registered", "Needs", "License", "Minutes", "Polls",
                .. plan.Credits.Select(BriefingWords.Of), .. asked,
            ],
        ];
        foreach (var one in people)
        {
            var who = one.Particulars;
            rows.Add(
            [
                who.Name, who.Organization, divisionOf(one), await reception.AddressOf(one.Attendee), who.Partner, one.Booking.ToString(),
                Pacific.DateAndTime(one.Registered.At), BriefingWords.Needs(who), who.License, $"{one.Minutes}", $"{one.PollAnswers.Count}",
                .. plan.Credits.Select(credit => one.HasPlace && credit.IsEarnedBy(one) ? "Earned" : ""),
                .. asked.Select(question => who.Replies.FirstOrDefault(reply => reply.Question == question)?.Answer),
            ]);
        }
        await audit.Note(http.User.Caller().Member.Value, AuditActions.Exported, $"Downloaded the people of the briefing {id}.");
        return Results.File(Spreadsheet.Csv(rows), "text/csv; charset=utf-8", $"people-{id}.csv");
    }
}
