using System.Globalization;
using CalCities.Collab.Cities;
using CalCities.Collab.Kernel;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;
using CalCities.Collab.SignIn;
using Microsoft.AspNetCore.Http.Features;

namespace CalCities.Collab.Records;

/// <summary>Downloads of the record: one's own, and a city's for its clerk.</summary>
public static class RecordEndpoints
{
    /// <summary>Each reads the log: more at once would take its readers from the pages.</summary>
    private const int AtOnce = 2;

    public static void MapRecords(this WebApplication app)
    {
        var slots = new SemaphoreSlim(AtOnce, AtOnce);
        // The form is what carries the antiforgery token; a GET would let another site make the hub work.
        app.MapPost("/me/record/download", async (HttpContext http, IFormCollection form, IGrainFactory grains) =>
        {
            var member = http.User.Caller().Member;
            return await Presence.StandingOf(grains, member) is { } standing
                ? await Download(http, slots, form, RecordOf.Person(new Viewer(member, standing)), "my-record", "own record")
                : Refused(KernelRefusals.NoStanding, StatusCodes.Status403Forbidden);
        });
        app.MapPost("/cities/{slug}/record/download", async (HttpContext http, IFormCollection form, IGrainFactory grains, RecordQueries records, string slug) =>
        {
            var names = await records.Names(http.RequestAborted);
            var city = names.Find(slug);
            if (await Presence.StandingOf(grains, http.User.Caller().Member) is not { } standing)
                return Refused(KernelRefusals.NoStanding, StatusCodes.Status403Forbidden);
            if (RecordRights.AgainstCity(standing, OwnOf(standing, names), city) is { } refusal)
                return Refused(refusal, StatusCodes.Status403Forbidden);
            var people = await records.PeopleOf(city, http.RequestAborted);
            var whose = RecordOf.City(city, names, people, RecordRights.MayReadDrafts(standing, OwnOf(standing, names), city));
            return await Download(http, slots, form, whose, $"record-{city}", $"record of {city}");
        });
    }

    /// <summary>The city that someone is of, whatever it was called when that was noted; found by its name where no city has that id.</summary>
    internal static CityId? OwnOf(Standing standing, CityNames names) => standing.Home is { } home ? names.Find(home.Value) : null;

    private static async Task<IResult> Download(
        HttpContext http, SemaphoreSlim slots, IFormCollection form, RecordOf whose, string name, string noted)
    {
        var services = http.RequestServices;
        if (RecordLimits.Read(form["from"], form["to"], form["subject"]) is not { } limits)
            return Refused(RecordRefusals.BadLimits, StatusCodes.Status400BadRequest);
        // The lists tell in which meetings a vote is open whose ballots are hidden: they must know the log as far as it is read.
        var head = await services.GetRequiredService<RecordQueries>().Head(http.RequestAborted);
        var feed = services.GetRequiredService<IGrainFactory>().GetGrain<IFeedRunner>(IFeedRunner.Key);
        async Task<bool> IsCurrent(string index) => (await feed.WaitForIndex(index, head)).Of(index) >= head;
        if (!await IsCurrent(MeetingQueries.Index) || !await IsCurrent(RecordQueries.Index)
            || !await slots.WaitAsync(TimeSpan.Zero, http.RequestAborted))
        {
            http.Response.Headers.RetryAfter = "60";
            return Refused(RecordRefusals.Busy, StatusCodes.Status503ServiceUnavailable);
        }

        try
        {
            await services.GetRequiredService<IAudit>().Note(
                http.User.Caller().Member.Value, AuditActions.Exported, $"Downloaded the {noted}. {limits.InWords()}".TrimEnd());
            name += limits.InWords() is null ? "" : "-limited";
            var day = California.Day(services.GetRequiredService<TimeProvider>().GetUtcNow());
            http.Response.ContentType = "application/zip";
            http.Response.Headers.ContentDisposition = string.Create(CultureInfo.InvariantCulture, $"attachment; filename=\"{name}-{day:yyyy-MM-dd}.zip\"");
            // It is as long as it is; a client that falls asleep is the server's usual limit to end.
            http.Features.Get<IHttpResponseBodyFeature>()?.DisableBuffering();
            await services.GetRequiredService<RecordExport>().Write(http.Response.Body, whose, limits, head, http.RequestAborted);
            return Results.Empty;
        }
        finally
        {
            slots.Release();
        }
    }

    private static IResult Refused(Refusal refusal, int status) => Results.Text(refusal.Sentence, statusCode: status);
}
