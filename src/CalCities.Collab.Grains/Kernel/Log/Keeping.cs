using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace CalCities.Collab.Kernel.Log;

/// <summary>What a host that serves people does by itself to keep its database.</summary>
public static class Keeping
{
    /// <summary>The daily backup, and a log that a full disk doesn't flood. Needs AddCluster.</summary>
    public static void AddKeeping(this IHostApplicationBuilder builder)
    {
        builder.Services.AddOptions<BackupSettings>().BindConfiguration("Backups")
            .Validate(backups => backups.Time is not null, "Backups:At is a time of day in California, such as 02:30.")
            .Validate(backups => backups.Keep > 0, "Backups:Keep is how many daily backups stay, 1 or more.")
            .ValidateOnStart();
        builder.Services.AddHostedService<BackupSchedule>();
        FullDiskLogging.AddTo(builder.Services);
    }
}
