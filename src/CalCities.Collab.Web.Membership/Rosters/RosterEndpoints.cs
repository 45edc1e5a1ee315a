using System.Text;
using CalCities.Collab.Accounts;
using CalCities.Collab.Groups;
using CalCities.Collab.Rosters.Planning;
using CalCities.Collab.Settings;
using CalCities.Collab.Spreadsheets;

namespace CalCities.Collab.Rosters;

/// <summary>Sets up rosters, and serves their export and template.</summary>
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
        builder.Services.AddSingleton<OldUploads>().AddHostedService<OldUploadsJob>();
    }

    public static void MapRosters(this WebApplication app)
    {
        app.MapGet("/admin/rosters/export", Export);
        app.MapGet("/admin/rosters/template", () => Results.File(RosterTemplate.Workbook(), WorkbookWriter.ContentType, "roster.xlsx"));
    }

    private static async Task<IResult> Export(RosterImport import, Demonstration demo, string? group, CancellationToken cancel)
    {
        var rows = await import.Rows(group is { Length: > 0 } ? new GroupId(group) : null, cancel);
        var name = group is { Length: > 0 } && StreamId.TryParse($"group/{group}", out _) ? $"roster-{group}.csv" : "rosters.csv";
        return Results.File(Encoding.UTF8.GetBytes(RosterFile.Write(rows, demo)), "text/csv; charset=utf-8", name);
    }
}
