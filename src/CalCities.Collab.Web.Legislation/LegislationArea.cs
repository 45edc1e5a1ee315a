using CalCities.Collab.Bills;
using CalCities.Collab.Bills.Analyses;
using CalCities.Collab.Changes;
using CalCities.Collab.Extracts;
using CalCities.Collab.Hearings.ResultNews;
using CalCities.Collab.Hearings.Watching;
using CalCities.Collab.Hearings.Week;
using CalCities.Collab.Legislators;
using CalCities.Collab.Legislators.Importing;
using CalCities.Collab.Positions;
using CalCities.Collab.Positions.Import;
using CalCities.Collab.SavedSearches;

namespace CalCities.Collab;

/// <summary>The Legislature's bills, hearings and members, and the league's positions on bills.</summary>
public static class LegislationArea
{
    public static void AddLegislation(this WebApplicationBuilder builder)
    {
        builder.AddExtracts();
        builder.Services.AddSingleton<PrintDesk>().AddSingleton<AnalysisReader>().AddSingleton<HearingBackgrounds>();
        builder.Services.AddSingleton<VotingRecords>().AddSingleton<OpenStatesDownload>();
        builder.Services.AddSingleton<LeagueBills>().AddSingleton<PositionPreviews>();
        builder.Services.AddWeekOfHearings().AddSingleton<Inbox.INoticeEmails, ResultEmails>();
        builder.Services.AddHostedService<SavedSearchChecker>();
        foreach (var type in BillEmails.SubjectTypes)
            builder.Services.AddSingleton<Inbox.INoticeEmails>(all => ActivatorUtilities.CreateInstance<BillEmails>(all, type));
    }

    public static void MapLegislation(this WebApplication app)
    {
        app.MapExtracts();
        app.MapMeasures();
        app.MapWatchingHearings();
        app.MapWeekOfHearings();
        app.MapLegislators();
        app.MapCouncilReports();
    }
}
