using CalCities.Collab.Accounts;
using CalCities.Collab.Backups;
using CalCities.Collab.Conferences;
using CalCities.Collab.Elections;
using CalCities.Collab.Ledger;
using CalCities.Collab.Meetings;

namespace CalCities.Collab;

/// <summary>Meetings, elections and conferences, and the ledger of their results.</summary>
internal static class GovernanceArea
{
    public static void AddGovernance(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<IEntryLimit, CaucusEntryLimit>();
        builder.Services.AddSingleton<ILedgerSource, MeetingEntries>().AddSingleton<ILedgerSource, ElectionEntries>()
            .AddSingleton<ILedgerSource, ResolutionEntries>();
        builder.AddLedger();
        // A backup should hold the receipt of a meeting's last vote.
        builder.Services.AddSingleton<BeforeBackup>(services => services.GetRequiredService<Notary>().CatchUp);
        builder.Services.AddSingleton<LedgerHead>(services => () => services.GetRequiredService<Notary>().Head?.Checkpoint);
        builder.Services.AddSingleton(new BackupOccasion("meeting", typeof(MeetingEvent.Adjourned)))
            .AddSingleton(new BackupOccasion("election", typeof(ElectionEvent.Declared)))
            .AddSingleton(new BackupOccasion("election", typeof(ElectionEvent.Finished)));
        builder.Services.AddSingleton<Threads.IDecidedMotions, DecidedMotions>().AddSingleton<StanceEmails>();
        builder.Services.AddSingleton<PacketReader>().AddSingleton<PacketPress>().AddSingleton<PublicMinutes>().AddSingleton<Usher>();
        builder.Services.AddSingleton<HoldingsReader>().AddSingleton<LeavingOffice>();
    }

    public static void MapGovernance(this WebApplication app)
    {
        app.MapAgendas();
        app.MapMeetings();
        app.MapGet("/me/tab-status", PausedTabs.Status).ExcludeFromDescription();
        app.MapWatchingMeetings();
        app.MapPackets();
        app.MapElections();
        app.MapConferences();
        app.MapLedger();
    }
}
