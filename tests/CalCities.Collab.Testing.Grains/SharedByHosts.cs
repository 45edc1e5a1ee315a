using Dapper;
using Microsoft.AspNetCore.Authorization;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Orleans.Serialization.TypeSystem;
using Orleans.Statistics;

namespace CalCities.Collab.Testing;

/// <summary>What is the same for every host of a process and costly to make. None of it holds a hub's data.</summary>
public static class SharedByHosts
{
    private static readonly Type PolicyCache = typeof(AuthorizationMiddleware).Assembly
        .GetType("Microsoft.AspNetCore.Authorization.Policy.AuthorizationPolicyCache", throwOnError: true)!;

    private static TypeConverter? typeNames;
    private static IEnvironmentStatisticsProvider? statistics;

    // Dapper compiles each statement once a connection string, and every test has a database of its own.
    static SharedByHosts() => SqlMapper.ConnectionStringComparer =
        EqualityComparer<string>.Create((one, other) => IsSqlite(one) == IsSqlite(other), text => IsSqlite(text).GetHashCode());

    /// <summary>Needs AddCluster before it.</summary>
    public static void GiveTo(IServiceCollection services)
    {
        if (!Effort.IsLong)
        {
            OrleansCatalog.SkipForcedCollection(services);
            // To fill this cache, ASP.NET Core compiles every endpoint a second time. It works without one.
            services.RemoveAll(PolicyCache);
        }

        if (typeNames is not null && statistics is not null)
            services.AddSingleton(typeNames).AddSingleton(statistics);
    }

    public static void TakeFrom(IServiceProvider host)
    {
        typeNames ??= host.GetRequiredService<TypeConverter>();
        statistics ??= host.GetRequiredService<IEnvironmentStatisticsProvider>();
    }

    private static bool IsSqlite(string? connectionString) => connectionString?.Contains("Data Source", StringComparison.Ordinal) is true;
}
