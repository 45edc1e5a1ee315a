using System.Text;
using CalCities.Collab.Briefings.Credits;
using CalCities.Collab.Briefings.Emails;
using CalCities.Collab.Briefings.Attendees;
using CalCities.Collab.Briefings.Room;
using CalCities.Collab.Calendars;
using CalCities.Collab.Mail;
using CalCities.Collab.Security;
using CalCities.Collab.Settings;

namespace CalCities.Collab.Briefings;

/// <summary>Who may ask for briefings' addresses. What they get there, the briefing's own rights decide.</summary>
internal sealed class BriefingAddresses : IRights
{
    public static ImmutableArray<Right> Rows { get; } =
    [
        new("any", Relations.Anyone, WebRefusals.NotFound,
            "page /briefings", "page /briefings/{Id}", "GET /briefings/{id}/pass/{secret}", "GET /briefings/{id}/calendar.ics",
            "page /briefings/{Id}/live", "GET /briefings/{id}/events", "POST /briefings/{id}/acts", "GET /briefings/{id}/video",
            "page /briefings/{Id}/certificate", "GET /briefings/{id}/certificate.pdf", "page /certificates",
            "GET /briefings/{id}/cover/{hash}.webp"),
        new("any", ActorKinds.Staff, BriefingRefusals.OnlyStaff,
            "page /admin/briefings", "page /admin/briefings/{Id}", "GET /admin/briefings/{id}/people.csv",
            "page /admin/briefings/{Id}/list"),
    ];
}

internal static class BriefingHosting
{
    public static void AddBriefings(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<GuestPasses>().AddSingleton<Reception>().AddSingleton<Certificates>();
        builder.Services.AddSingleton<IMailSource, BriefingMailSource>().AddSingleton<IMailWriter, BriefingMailWriter>();
        builder.Services.AddSingleton<LinkLimits>().AddHostedService<SuspendedRegistrations>();
        builder.Services.AddSingleton<RoomAttendance>().AddHostedService(services => services.GetRequiredService<RoomAttendance>());
    }

    public static void MapBriefings(this WebApplication app)
    {
        app.MapGet("/briefings/{id}/pass/{secret}", TakePass);
        app.MapGet("/briefings/{id}/calendar.ics", Calendar);
        app.MapRooms();
        app.MapBriefingFiles();
    }

    /// <summary>It changes nothing but a cookie: mail filters open every link.</summary>
    private static async Task<IResult> TakePass(
        HttpContext http, string id, string secret, string? to, GuestPasses passes, Reception reception)
    {
        if (passes.Read(new(id), secret) is not { } pass || !await reception.Admits(pass))
            return Results.LocalRedirect($"/briefings/{Uri.EscapeDataString(id)}?to=ask-again");
        http.Response.Cookies.Append(GuestPasses.Cookie, secret, GuestPasses.For(http.Request, new(id)));
        return Results.LocalRedirect($"/briefings/{id}{(to == "cancel" ? "?to=cancel" : "")}");
    }

    private static async Task<IResult> Calendar(HttpContext http, string id, Reception reception, Demonstration demo)
    {
        var who = await reception.WhoIs(http, new(id));
        var briefing = await reception.Look(new(id), who);
        if (briefing.Of(who) is not { } own)
            return Results.NotFound();
        var origin = $"{http.Request.Scheme}://{http.Request.Host}";
        var text = CalendarText.Of(null, [BriefingWords.EntryOf(new(id), briefing, own, origin).Labeled(demo)], origin);
        return Results.File(Encoding.UTF8.GetBytes(text), "text/calendar; charset=utf-8", $"{id}.ics");
    }
}
