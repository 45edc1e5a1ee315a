using CalCities.Collab;
using CalCities.Collab.Accounts;
using CalCities.Collab.Admin;
using CalCities.Collab.Demo;
using CalCities.Collab.Hosting;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings;
using CalCities.Collab.Papers.Binding;
using CalCities.Collab.Settings;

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
        builder.AddLostDatabaseCheck();   // an empty database beside backups starts nothing
        builder.AddSessionReset();        // after a restore
        builder.AddCatchingUp();          // lists show the whole log before anyone is answered
        builder.AddCaucusUpgrade();       // older caucuses become private
        builder.AddDemonstration();       // filled before anyone is answered, where settings ask for it

        // Background services start in this order, once the log is ready.
        builder.AddPlatform();
        builder.AddMembership();
        builder.AddLegislation();
        builder.AddDebate();
        builder.AddGovernance();
        builder.AddMeetings();
        builder.AddAdvocacy();
        builder.AddOutreach();
        builder.AddApp();
        exchange?.Invoke(builder.Services);

        var app = builder.Build();
        app.MapMembership();
        app.MapLegislation();
        app.MapDebate();
        app.MapGovernance();
        app.MapMeetings();
        app.MapAdvocacy();
        app.MapOutreach();
        app.MapApp();
        return app;
    }
}
