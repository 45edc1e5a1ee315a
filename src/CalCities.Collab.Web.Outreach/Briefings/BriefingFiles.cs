using CalCities.Collab.Briefings.Credits;
using CalCities.Collab.Briefings.Attendees;
using CalCities.Collab.Cities;
using CalCities.Collab.Files;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Papers;
using CalCities.Collab.Sessions;
using CalCities.Collab.Settings;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Briefings;

/// <summary>A briefing as files: its cover, an attendee's certificate, and the organizer's list of everyone.</summary>
internal static class BriefingFiles
{
    public static void MapBriefingFiles(this WebApplication app)
    {
        app.MapGet("/briefings/{id}/cover/{hash}.webp", Cover);
        app.MapGet("/briefings/{id}/certificate.pdf", PrintCertificate);
        app.MapGet("/admin/briefings/{id}/people.csv", People);
    }

    public static string AddressOfCover(BriefingId briefing, string hash) => $"/briefings/{briefing}/cover/{hash}.webp";

    /// <summary>The division of the city that someone named as their organization.</summary>
    public static async Task<Func<Registration, string>> Divisions(CityQueries cities, GroupQueries groups)
    {
        var known = from city in await cities.All()
                    join division in await groups.All(withEnded: true) on city.Division equals division.Group
                    select (City: Particulars.PlaceIn(city.Name), division.Name);
        var byCity = known.ToLookup(one => one.City, one => one.Name, StringComparer.Ordinal);
        return one => byCity[Particulars.PlaceIn(one.Particulars.Organization)].FirstOrDefault("Not a city");
    }

    private static async Task<IResult> Cover(HttpContext http, string id, string hash, Reception reception, FileStore files)
    {
        if ((await reception.Look(new(id), who: null)).Plan?.Cover != hash)
            return Results.NotFound();
        if (await files.Read(Pictures.Kind, hash, http.RequestAborted) is not { } content || !Pictures.IsOne(content))
            return await Pictures.InPlaceOf(files, Pictures.Kind, hash, http.RequestAborted);
        http.Response.Headers.CacheControl = "public, max-age=3600";
        return Results.File(content, "image/webp");
    }

    private static async Task<IResult> PrintCertificate(
        HttpContext http, string id, string? of, Reception reception, Certificates certificates, PaperPress press, Demonstration demo)
    {
        var certificate = await certificates.Open(new(id), await reception.WhoIs(http, new(id)), of ?? "", http.RequestAborted);
        if (certificate is null)
            return Results.NotFound();
        var file = CertificatePdf.Of(certificate, http.Request.Host.ToString(), demo.IsOn, press.Fonts);
        return Results.File(file, "application/pdf", $"certificate-{id}.pdf");
    }

    /// <summary>Someone's needs can reveal a disability, so they are exported only when that is asked for.</summary>
    private static async Task<IResult> People(
        HttpContext http, string id, Reception reception, CityQueries cities, GroupQueries groups, IAudit audit,
        Demonstration demo, bool needs = false)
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
                SheetCell.OfTime(one.Registered.At).Text, BriefingWords.Needs(who), who.License,
                $"{one.Minutes}", $"{one.PollsAnswered}",
                .. plan.Credits.Select(credit => one.HasPlace && credit.IsEarnedBy(one) ? "Earned" : ""),
                .. asked.Select(question => who.Replies.FirstOrDefault(reply => reply.Question == question)?.Answer),
            ]);
        }
        await audit.Note(http.User.Caller().Member.Value, AuditActions.Exported, $"Downloaded the people of the briefing {id}.");
        var file = Spreadsheet.Csv(needs ? rows : Spreadsheet.Without(rows, "Needs"), demo);
        return Results.File(file, "text/csv; charset=utf-8", $"people-{id}{(needs ? "-with-needs" : "")}.csv");
    }
}
