using CalCities.Collab.Accounts;
using CalCities.Collab.Backups;
using CalCities.Collab.Conferences;
using CalCities.Collab.Elections;
using CalCities.Collab.Ledger;

namespace CalCities.Collab;

/// <summary>Elections and conferences, and the ledger of results.</summary>
public static class GovernanceArea
{
    public static void AddGovernance(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<ILedgerSource, ElectionEntries>().AddSingleton<ILedgerSource, ResolutionEntries>();
        builder.AddLedger();
        // A backup should hold the receipt of a meeting's last vote.
        builder.Services.AddSingleton<BeforeBackup>(services => services.GetRequiredService<Notary>().CatchUp);
        builder.Services.AddSingleton<LedgerHead>(services => () => services.GetRequiredService<Notary>().Head?.Checkpoint);
        builder.Services.AddSingleton(new BackupOccasion("election", typeof(ElectionEvent.Declared)));
        builder.Services.AddSingleton(new BackupOccasion("election", typeof(ElectionEvent.Finished)));
        builder.Services.AddSingleton<HoldingsReader>().AddSingleton<LeavingOffice>().AddSingleton<AccountMerger>();
    }

    public static void MapGovernance(this WebApplication app)
    {
        app.MapElections();
        app.MapConferences();
        app.MapLedger();
    }
}
