using CalCities.Collab.Accounts;
using CalCities.Collab.Admin;
using CalCities.Collab.Api;
using CalCities.Collab.Api.V1;
using CalCities.Collab.Bills;
using CalCities.Collab.Briefings;
using CalCities.Collab.Changes;
using CalCities.Collab.Conferences;
using CalCities.Collab.Demo;
using CalCities.Collab.Elections;
using CalCities.Collab.Extracts;
using CalCities.Collab.Feeds;
using CalCities.Collab.Filings;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Hearings;
using CalCities.Collab.Hosting;
using CalCities.Collab.Inbox;
using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Ledger;
using CalCities.Collab.Legislators;
using CalCities.Collab.Letters;
using CalCities.Collab.Live;
using CalCities.Collab.Mail;
using CalCities.Collab.Meetings;
using CalCities.Collab.Papers;
using CalCities.Collab.Push;
using CalCities.Collab.Records;
using CalCities.Collab.Rosters;
using CalCities.Collab.SavedSearches;
using CalCities.Collab.Search;
using CalCities.Collab.Settings;
using CalCities.Collab.SignIn;
using CalCities.Collab.Telemetry;
using CalCities.Collab.Threads;

if (args is [PdfCheck.Argument])
    return PdfCheck.Answer();
return await ProgramCommands.Run(args, settings => HostLife.Run(exchange => Build(settings, exchange)));

internal sealed partial class Program
{
    /// <summary>The whole program, not yet started.</summary>
    internal static WebApplication Build(string[] args, Action<IServiceCollection>? exchange = null)
    {
        // The program's own files lie beside it; data lies below the folder one calls from.
        var builder = WebApplication.CreateBuilder(new WebApplicationOptions { Args = args, ContentRootPath = AppContext.BaseDirectory });
        builder.AddSettings(args);        // a wrong value starts nothing
        builder.AddEventLog();            // PostgreSQL or SQLite, by the connection string
        builder.AddCluster();             // an Orleans silo in this process
        builder.AddCatchingUp();          // lists show the whole log before anyone is answered
        builder.AddDemonstration();       // filled before anyone is answered, where settings ask for it
        builder.AddMail();                // the outbox and its sender
        builder.AddSignIn();
        builder.AddAccountPages();        // invitations, links by mail, passkeys, the league's sign-on
        builder.AddRosters();             // people and seats in and out; after accounts
        builder.AddLive();                // the views that pages and requests share
        builder.AddLiveHub();             // for programs: /hubs/live
        builder.AddApi();                 // for programs: /api/v1 and their tokens
        builder.AddExtracts();            // the Legislature's, dropped, uploaded or downloaded
        builder.AddAdmin();               // denials noted in the audit
        builder.AddRecords();             // exports of what people wrote
        builder.AddInbox();               // read marks and emails of notices; after accounts and live
        builder.AddPush();                // the same notices on phones and desktops
        builder.AddLedger();              // signed results, with the past entered before anyone is answered
        builder.AddBriefings();           // passes for guests, their emails, and attendance
        builder.AddFeeds();               // calendars, Atom and events by secret addresses
        builder.AddGroups();              // an older league gets the new starting descriptions
        builder.AddBills();
        builder.AddLegislators();         // voting records, and Open States' files
        builder.AddSavedSearches();       // checked when bills have changed
        builder.AddFront();
        builder.AddPapers();              // fonts for what is written as PDF
        builder.AddPackets();             // agenda packets, each made once a host
        builder.AddWatchingMeetings();    // the gallery and the wall
        builder.AddWatchingHearings();
        builder.AddPages();
        builder.AddHealth();
        builder.AddTelemetry();           // the log's form, and metrics where a collector is named
        exchange?.Invoke(builder.Services);

        var app = builder.Build();
        app.UseHeadRequests();
        app.MapPages();
        app.MapSignIn();
        app.MapAccounts();
        app.MapRosters();
        app.MapExtracts();
        app.MapLiveHub();
        app.MapApi();
        app.MapRecords();
        app.MapAgendas();
        app.MapMeetings();
        app.MapWatchingMeetings();
        app.MapWatchingHearings();
        app.MapPackets();
        app.MapLetters();
        app.MapLegislators();
        app.MapElections();
        app.MapConferences();
        app.MapLedger();
        app.MapInbox();
        app.MapFeeds();
        app.MapMeasures();
        app.MapCouncilReports();
        app.MapAttachments();
        app.MapBriefings();
        app.MapFront();
        app.MapFilings();
        app.MapSearch();
        app.MapHealth();
        return app;
    }
}
