using System.Globalization;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Hosting;
using CalCities.Collab.LeagueYears;
using CalCities.Collab.Meetings;
using CalCities.Collab.Sessions;
using Microsoft.AspNetCore.Http.Features;

namespace CalCities.Collab.Records;

/// <summary>Downloads of the record: one's own, a city's for its clerk, and a year's for the league's clerk.</summary>
public static class RecordEndpoints
{
    /// <summary>Each reads the log: more at once would take its readers from the pages.</summary>
    private const int AtOnce = 2;

    private static readonly Actor.Program Itself = new("records");

    public static void MapRecords(this WebApplication app)
    {
        var slots = new SemaphoreSlim(AtOnce, AtOnce);
        // The form is what carries the antiforgery token; a GET would let another site make the hub work.
        app.MapPost("/me/record/download", async (HttpContext http, IFormCollection form, IGrainFactory grains) =>
        {
            var member = http.User.Caller().Member;
            return await Presence.ProfileOf(grains, member) is { } profile
                ? await DownloadRecord(http, slots, form, profile, "my-record", "own record",
                    () => Task.FromResult<RecordOf?>(RecordOf.Person(new Viewer(member, profile))))
                : Refused(KernelRefusals.NoStanding, StatusCodes.Status403Forbidden);
        });
        app.MapPost("/cities/{slug}/record/download", async (HttpContext http, IFormCollection form, IGrainFactory grains, RecordQueries records, string slug) =>
        {
            var names = await records.Names(http.RequestAborted);
            var city = names.Find(slug);
            if (await Presence.ProfileOf(grains, http.User.Caller().Member) is not { } profile)
                return Refused(KernelRefusals.NoStanding, StatusCodes.Status403Forbidden);
            if (RecordRights.ValidateCity(profile, OwnOf(profile, names), city) is { } refusal)
                return Refused(refusal, StatusCodes.Status403Forbidden);
            return await DownloadRecord(http, slots, form, profile, $"record-{city}", $"record of {city}",
                () => Announce(http, profile, city, names, asksForCaucuses: form["caucuses"] == "true"));
        });
        app.MapPost("/admin/year/download", (HttpContext http, IFormCollection form, YearReader years) =>
            DownloadYear(http, slots, form, years));
    }

    /// <summary>The city that someone is of, whatever it was called when that was noted; found by its name where no city has that id.</summary>
    internal static CityId? OwnOf(Profile profile, CityNames names) => profile.Home is { } home ? names.Find(home.Value) : null;

    /// <summary>Tells a city's officials of the download. Null if that can't be recorded now, and then nothing is handed out.</summary>
    private static async Task<RecordOf?> Announce(HttpContext http, Profile clerk, CityId city, CityNames names, bool asksForCaucuses)
    {
        var (services, cancel) = (http.RequestServices, http.RequestAborted);
        var records = services.GetRequiredService<RecordQueries>();
        var people = await records.PeopleOf(city, cancel);
        var withCaucuses = asksForCaucuses && RecordRights.MayReadCaucuses(clerk);
        var told = people.Union(await records.WhoActedFor(city, cancel)).Remove(http.User.Caller().Member);
        var note = new CityRecordCommand.NoteDownload(clerk.DisplayName, names.NamesOf(city).FirstOrDefault() ?? city.Value, withCaucuses,
            [.. told.OrderBy(member => member.Value, StringComparer.Ordinal)]);
        if (!told.IsEmpty && await services.GetRequiredService<ICommandDispatcher>().Execute<CityRecordCommand, CityRecordEvent>(
            Itself, CityRecordId.Of(city), new(Guid.NewGuid().ToString("N")), note, cancel) is not Outcome.Recorded)
            return null;
        var omitted = withCaucuses ? null : await CaucusActs.Read(services.GetRequiredService<GroupQueries>());
        return RecordOf.City(city, names, people, RecordRights.MayReadDrafts(clerk, OwnOf(clerk, names), city), omitted);
    }

    /// <param name="begin">Called once the download is sure to start, and the lists know the log as far as it will be read.</param>
    private static async Task<IResult> DownloadRecord(
        HttpContext http, SemaphoreSlim slots, IFormCollection form, Profile reader, string name, string noted,
        Func<Task<RecordOf?>> begin)
    {
        var (services, cancel) = (http.RequestServices, http.RequestAborted);
        if (RecordLimits.Read(form["from"], form["to"], form["subject"]) is not { } limits)
            return BadLimits(http.Request, form);
        // The lists tell in which meetings a vote is open whose ballots are hidden: they must know the log as far as it is read.
        var head = await services.GetRequiredService<RecordQueries>().Head(cancel);
        string[] indexes = [MeetingQueries.Index, RecordQueries.Index, GroupQueries.Index];
        if (!await services.GetRequiredService<IGrainFactory>().HaveReached(indexes, head))
            return Busy(http);
        return await InTurn(http, slots, async () =>
        {
            if (await begin() is not { } whose)
                return Busy(http);
            return await Send(http, limits.InWords() is null ? name : $"{name}-limited", $"Downloaded the {noted}. {limits.InWords()}",
                zip => services.GetRequiredService<RecordExport>().Write(zip, whose, reader, limits, head, cancel));
        });
    }

    /// <summary>A browser gets its form again, as it was filled in. RecordLimitFields says what is wrong.</summary>
    private static IResult BadLimits(HttpRequest request, IFormCollection form)
    {
        if (!WaitingPage.WantsPage(request))
            return Refused(RecordRefusals.BadLimits, StatusCodes.Status400BadRequest);
        var typed = from name in (string[])["from", "to", "subject"]
                    select KeyValuePair.Create(name, (string?)string.Concat($"{form[name]}".Take(RecordLimits.MaxSubjectLength + 1)));
        var page = request.Path.ToUriComponent().TrimEnd('/')[..^"/download".Length];
        return Results.LocalRedirect(page + QueryString.Create(typed));
    }

    private static async Task<IResult> DownloadYear(HttpContext http, SemaphoreSlim slots, IFormCollection form, YearReader years)
    {
        if (await http.Viewer() is not { } reader || !RecordRights.MayDownloadYear(reader.Profile))
            return Refused(RecordRefusals.OnlyLeagueClerk, StatusCodes.Status403Forbidden);
        if (!int.TryParse(form["year"], CultureInfo.InvariantCulture, out var year)
            || !(await years.Years(http.RequestAborted)).Contains(year))
            return Refused(RecordRefusals.NoSuchYear, StatusCodes.Status400BadRequest);
        return await InTurn(http, slots, async () =>
        {
            if (await years.Read(year, http.RequestAborted) is not { } figures)
                return Busy(http);
            var name = year.ToString(CultureInfo.InvariantCulture);
            return await Send(http, $"league-{name}-as-of", $"Downloaded the archive of {name}.",
                zip => ActivatorUtilities.CreateInstance<YearArchive>(http.RequestServices, http, reader, figures, zip).Write());
        });
    }

    private static async Task<IResult> InTurn(HttpContext http, SemaphoreSlim slots, Func<Task<IResult>> download)
    {
        if (!await slots.WaitAsync(TimeSpan.Zero, http.RequestAborted))
            return Busy(http);
        try
        {
            return await download();
        }
        finally
        {
            slots.Release();
        }
    }

    private static async Task<IResult> Send(HttpContext http, string name, string audited, Func<RecordZip, Task> fill)
    {
        var services = http.RequestServices;
        await services.GetRequiredService<IAudit>().Note(http.User.Caller().Member.Value, AuditActions.Exported, audited.TrimEnd());
        var now = services.GetRequiredService<TimeProvider>().GetUtcNow();
        http.Response.ContentType = "application/zip";
        http.Response.Headers.ContentDisposition =
            string.Create(CultureInfo.InvariantCulture, $"attachment; filename=\"{name}-{California.Day(now):yyyy-MM-dd}.zip\"");
        // It is as long as it is; a client that falls asleep is the server's usual limit to end.
        http.Features.Get<IHttpResponseBodyFeature>()?.DisableBuffering();
        await RecordZip.Write(http.Response.Body, now, fill, http.RequestAborted);
        return Results.Empty;
    }

    private static RefusalResult Busy(HttpContext http)
    {
        http.Response.Headers.RetryAfter = "60";
        return Refused(RecordRefusals.Busy, StatusCodes.Status503ServiceUnavailable);
    }

    private static RefusalResult Refused(Refusal refusal, int status) => new(refusal.Sentence, status);
}
