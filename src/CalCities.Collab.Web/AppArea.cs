using CalCities.Collab.Admin;
using CalCities.Collab.Api;
using CalCities.Collab.Api.V1;
using CalCities.Collab.Demo;
using CalCities.Collab.Demo.FirstPage;
using CalCities.Collab.Feeds;
using CalCities.Collab.Help;
using CalCities.Collab.Hosting;
using CalCities.Collab.Inbox;
using CalCities.Collab.LeagueYears;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Mail;
using CalCities.Collab.Meetings.Preparing.Invitations;
using CalCities.Collab.Records;
using CalCities.Collab.Search;
using CalCities.Collab.Telemetry;

namespace CalCities.Collab;

/// <summary>What combines the areas: the pages' frame, the API, feeds, search, exports and administration.</summary>
internal static class AppArea
{
    public static void AddApp(this WebApplicationBuilder builder)
    {
        builder.AddLiveHub();   // for programs: /hubs/live
        builder.AddApi();       // for programs: /api/v1 and their tokens
        builder.AddAdmin();     // backups, and denials noted in the audit
        builder.Services.AddSingleton<RecordExport>().AddSingleton<YearReader>().AddSingleton<FeedKeys>();
        builder.Services.AddSingleton<RsvpLinks>().AddSingleton<INoticeEmails, MeetingEmails>();
        builder.Services.AddSingleton<InvitationSequence>().AddSingleton<IMailHandler, CalendarReplies>();
        builder.AddPages();
        builder.AddHealth();
        builder.AddTelemetry();
    }

    public static void MapApp(this WebApplication app)
    {
        app.UseHeadRequests();
        app.MapPages();
        app.MapPersonaSignIn();
        DemoFront.Map(app);
        app.MapLiveHub();
        PressEndpoint.Map(app);
        app.MapApi();
        app.MapRecords();
        app.MapFeeds();
        app.MapSearch();
        app.MapHelp();
        app.MapHealth();
    }
}
