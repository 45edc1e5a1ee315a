using System.Text;
using CalCities.Collab.Accounts;
using CalCities.Collab.Desks;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel;
using CalCities.Collab.Members;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Shell;
using CalCities.Collab.SignIn;
using CalCities.Collab.Spreadsheets;
using Microsoft.AspNetCore.Mvc;

namespace CalCities.Collab.Rosters;

/// <summary>The forms of the page of rosters: look at a file, answer for it, apply it, take it back, and the files to take out.</summary>
public static class RosterEndpoints
{
    /// <summary>Rosters in and out; after accounts, whose addresses they need.</summary>
    public static void AddRosters(this IHostApplicationBuilder builder)
    {
        if (builder.Services.All(service => service.ServiceType != typeof(IAccountBook)))
            builder.AddAccounts();
        builder.Services.AddSingleton<RosterPreviews>();
        builder.Services.AddSingleton<RosterAddresses>();
        builder.Services.AddSingleton<RosterImport>();
        builder.Services.AddHostedService<RosterResume>();
    }

    public static void MapRosters(this WebApplication app)
    {
        app.MapPost("/admin/rosters/preview", Upload).WithMetadata(new RequestSizeLimitAttribute(Uploads.MaxSent));
        app.MapPost("/admin/rosters/table", Table).AddEndpointFilter(DeskPlace.Keep);
        app.MapPost("/admin/rosters/answer", Answer).AddEndpointFilter(DeskPlace.Keep);
        app.MapPost("/admin/rosters/columns", MatchColumns).AddEndpointFilter(DeskPlace.Keep);
        app.MapPost("/admin/rosters/apply", Apply).AddEndpointFilter(DeskPlace.Keep);
        app.MapPost("/admin/rosters/undo", Undo).AddEndpointFilter(DeskPlace.Keep);
        app.MapGet("/admin/rosters/export", Export);
        app.MapGet("/admin/rosters/template", () => Results.File(RosterTemplate.Workbook(), RosterTemplate.ContentType, "roster.xlsx"));
    }

    /// <summary>Who asks, with their present standing; null for someone who has none.</summary>
    internal static async Task<Viewer?> Viewer(HttpContext http, IGrainFactory grains)
    {
        var member = http.User.Caller().Member;
        var told = await grains.GetGrain<ITellingGrain>(GrainId.Create(member.Stream.Type, member.Stream.Key)).Tell();
        return told.Fact is MemberFact fact ? new Viewer(member, fact.Standing) : null;
    }

    /// <summary>The preview of a draft for who asks; null where its file is not here.</summary>
    internal static async Task<RosterPreview?> Preview(HttpContext http, RosterDraft draft)
    {
        var (services, cancel) = (http.RequestServices, http.RequestAborted);
        var texts = services.GetRequiredService<RosterQueries>();
        if (await texts.File(draft.File, cancel) is not { } file || await Viewer(http, services.GetRequiredService<IGrainFactory>()) is not { } by)
            return null;
        return await services.GetRequiredService<RosterPreviews>().Of(file, draft.Whole, await draft.AnswersIn(texts, cancel), by, cancel);
    }

    private static async Task<IResult> Upload(RosterQueries texts, IFormFile? file, [FromForm] string? whole, CancellationToken cancel)
    {
        if (file is null)
            return Back(RosterFileRefusals.NoFile);
        if (file.Length > RosterFile.MaxBytes)
            return Back(RosterFileRefusals.TooLarge);
        using var read = new MemoryStream();
        await file.CopyToAsync(read, cancel);
        var content = read.ToArray();
        if (content.Length == 0 || Sheets.Of(content).IsEmpty)
            return Back(RosterFileRefusals.Unreadable);
        return Results.LocalRedirect(new RosterDraft(await texts.Keep(content, cancel), whole is not null).Address);
    }

    /// <summary>Rows that were typed: one person's ("only"), or all of a group's.</summary>
    private static async Task<IResult> Table(IFormCollection form, RosterQueries texts, CancellationToken cancel)
    {
        var (columns, isOne) = (RosterFile.OfOneGroup, form.ContainsKey("only"));
        var rows = from row in Enumerable.Range(0, Math.Min(form[columns[0]].Count, RosterFile.MaxRows))
                   let fields = columns.ToDictionary(one => one, one => form[one].ElementAtOrDefault(row)?.Trim() ?? "", StringComparer.Ordinal)
                   where fields["email"].Length > 0 || fields["member"].Length > 0
                   select new Dictionary<string, string>(fields, StringComparer.Ordinal) { ["group"] = form["group"].ToString() };
        return Results.LocalRedirect(new RosterDraft(await texts.Keep(RosterFile.Write(rows), cancel), Whole: !isOne, IsForm: isOne).Address);
    }

    /// <summary>An empty answer opens its question again.</summary>
    private static async Task<IResult> Answer(IFormCollection form, RosterQueries texts, CancellationToken cancel)
    {
        var given = form["question"].Zip(form["answer"], (question, answer) => KeyValuePair.Create(question ?? "", answer ?? ""));
        return Results.LocalRedirect((await DraftOf(form).With([.. given], texts, cancel)).Address);
    }

    private static async Task<IResult> MatchColumns(IFormCollection form, RosterQueries texts, IGrainFactory grains, CancellationToken cancel)
    {
        var draft = DraftOf(form);
        var kinds = string.Join(',', form["column"].Take(Sheets.MaxColumns).Select(kind => draft.Known.IsKind(kind ?? "") ? kind : ""));
        if (form["headings"].ToString() is { Length: 64 } key && key.All(char.IsAsciiHexDigitLower))
            await grains.GetGrain<IRosterColumnsGrain>(key).Remember(kinds);
        return Results.LocalRedirect((await draft.With([new(ListReader.ColumnsKey, kinds)], texts, cancel)).Address);
    }

    private static async Task<IResult> Apply(HttpContext http, IFormCollection form, RosterImport import)
    {
        var (roster, draft) = (new RosterId(form["id"].ToString()), DraftOf(form));
        if (!StreamId.TryParse(roster.Stream.ToString(), out _))
            return Back(RosterFileRefusals.Gone);
        var preview = await Preview(http, draft);
        // Asked after the preview: what the first of two presses has changed meanwhile is no change behind anyone's back.
        if (await import.HasBegun(roster))
            return await Done(http, "done=begun");
        if (preview is null)
            return Back(RosterFileRefusals.Gone);
        // The first release's form names no plan.
        if (form.TryGetValue("plan", out var seen) && seen != preview.Plan.Fingerprint())
            return Results.LocalRedirect($"{draft.Address}&problem={RosterFileRefusals.ChangedSince.Code}");
        if (preview.Plan.IsEmpty)
            return Results.LocalRedirect(draft.Address);
        // Whoever closes the page doesn't stop an import half-way.
        return await import.Begin(roster, draft.File, preview.Plan, http.User.Caller(), CancellationToken.None) switch
        {
            Outcome.Recorded => await Done(http, "done=begun"),
            Outcome.Refused refused => Back(refused.Refusal),
            _ => Back(RosterFileRefusals.NotKnown),
        };
    }

    private static async Task<IResult> Undo(
        HttpContext http, RosterImport import, RosterQueries imports, IGrainFactory grains, [FromForm] string id, CancellationToken cancel)
    {
        if ((await imports.Last(cancel)).FirstOrDefault(one => one.Id.Value == id) is not { } row || await Viewer(http, grains) is not { } by)
            return Back(RosterFileRefusals.NoSuchImport);
        var isUndone = await import.Undo(row, by, http.User.Caller(), CancellationToken.None) is null;
        return await Done(http, isUndone ? "done=undone" : $"problem={RosterFileRefusals.NotUndone.Code}&import={row.Id}");
    }

    private static async Task<IResult> Export(RosterImport import, string? group, CancellationToken cancel)
    {
        var rows = await import.Rows(group is { Length: > 0 } ? new GroupId(group) : null, cancel);
        var name = group is { Length: > 0 } && StreamId.TryParse($"group/{group}", out _) ? $"roster-{group}.csv" : "rosters.csv";
        return Results.File(Encoding.UTF8.GetBytes(RosterFile.Write(rows)), "text/csv; charset=utf-8", name);
    }

    private static RosterDraft DraftOf(IFormCollection form) => RosterDraft.Of(name => form[name].ToString());

    /// <summary>Gives the lists some seconds to show what was done, so that the page doesn't contradict its own answer.</summary>
    private static async Task<IResult> Done(HttpContext http, string answer)
    {
        var head = await http.RequestServices.GetRequiredService<Records.RecordQueries>().Head(http.RequestAborted);
        await http.RequestServices.GetRequiredService<IGrainFactory>().GetGrain<IFeedRunner>(IFeedRunner.Key).WaitFor(head);
        return Results.LocalRedirect($"/admin/rosters?{answer}");
    }

    private static IResult Back(Refusal refusal) => Results.LocalRedirect($"/admin/rosters?problem={refusal.Code}");
}
