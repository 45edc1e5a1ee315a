using CalCities.Collab.Kernel.Log;
using Microsoft.AspNetCore.Identity;
using Microsoft.Data.Sqlite;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Npgsql;

namespace CalCities.Collab.Accounts;

/// <summary>The accounts' part of a host.</summary>
public static class AccountsHosting
{
    /// <summary>
    /// Identity's users and passkeys beside the log, and the book of addresses. A DbContext lives as long as a request, never as long
    /// as a circuit. Needs AddEventLog and AddCluster.
    /// </summary>
    public static IHostApplicationBuilder AddAccounts(this IHostApplicationBuilder builder)
    {
        var services = builder.Services;
        services.AddDbContext<AccountsContext>((provider, options) =>
        {
            if (provider.GetRequiredService<HubDatabaseSetting>().File is { } file)
                options.UseSqlite(SqliteFile.ConnectionString(file, SqliteOpenMode.ReadOnly));
            else
                options.UseNpgsql((NpgsqlDataSource)provider.GetRequiredService<StateSource>().Connections);
            // Identity maps what the hub has no use for (telephone, password), and the context takes it out again: that is meant.
            options.ConfigureWarnings(warnings =>
                warnings.Ignore(CoreEventId.MappedPropertyIgnoredWarning, CoreEventId.MappedEntityTypeIgnoredWarning));
        });
        services.AddIdentityCore<Account>(identity => identity.Stores.SchemaVersion = IdentitySchemaVersions.Version3).AddEntityFrameworkStores<AccountsContext>();
        // It checks names to sign in by, which nobody has; the address is checked where it is given.
        services.RemoveAll<IUserValidator<Account>>();
        services.AddSingleton<IAccountBook, AccountBook>().AddSingleton<PausedPasskeys>();
        services.AddSingleton(provider => new AccountDirectory(
            provider.GetRequiredService<IHubDatabase>(), provider.GetRequiredService<IEventStore>(),
            provider.GetRequiredService<IGrainFactory>()));
        return builder;
    }

    /// <summary>Needs AddCluster before it.</summary>
    public static void AddSessionReset(this IHostApplicationBuilder builder) => builder.Services.AddHostedService<SessionReset>();
}
