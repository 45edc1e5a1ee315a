using System.Globalization;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace CalCities.Collab;

/// <summary>The clock of tests and their hosts. Every run begins on the same morning, and time then passes at its real speed.</summary>
public class TestClock : TimeProvider
{
    private const string OffsetVariable = "COLLAB_TEST_CLOCK_OFFSET";
    private const string StartupVariable = "ASPNETCORE_HOSTINGSTARTUPASSEMBLIES";

    /// <summary>Orleans' name for the clock of its membership table, whose times PostgreSQL compares with its own.</summary>
    private const string MembershipClock = "Orleans.Membership";

    /// <summary>Monday at 9 a.m. in California.</summary>
    public static DateTimeOffset Start { get; } = new(2026, 12, 28, 9, 0, 0, TimeSpan.FromHours(-8));

    /// <summary>The real clock, for what others check against it: certificates, OpenID tokens, HTTP dates and PostgreSQL's time.</summary>
#pragma warning disable RS0030 // The one place that reads it.
    public static TimeProvider Machine => System;
#pragma warning restore RS0030

    public static TimeProvider Shared { get; } = new TestClock();

    public static DateTimeOffset Now => Shared.GetUtcNow();

    /// <summary>The environment that gives this clock to the program in a process of its own.</summary>
    public static IReadOnlyDictionary<string, string> Variables => new Dictionary<string, string>(StringComparer.Ordinal)
    {
        ["DOTNET_STARTUP_HOOKS"] = typeof(TestClock).Assembly.Location,
        [StartupVariable] = AssemblyName,
        [OffsetVariable] = Offset.ToString("c", CultureInfo.InvariantCulture),
    };

    /// <summary>How far this clock is ahead of the machine's.</summary>
    internal static TimeSpan Offset { get; private set; } = Environment.GetEnvironmentVariable(OffsetVariable) is { } inherited
        ? TimeSpan.Parse(inherited, CultureInfo.InvariantCulture)
        : Start - Machine.GetUtcNow();

    private static string AssemblyName => typeof(TestClock).Assembly.GetName().Name!;

    /// <summary>Call it before AddCluster.</summary>
    public static void AddTo(IServiceCollection services)
    {
        services.TryAddSingleton(Shared);
        services.TryAddKeyedSingleton(MembershipClock, Machine);
        services.AddSingleton<IStartupFilter, CookieDates>();
        services.TryAddScoped<IAuthenticationService, TicketDates>();
    }

    /// <summary>Gives this clock to every web host that this process builds from now on.</summary>
    public static void AddToWebHosts() => Environment.SetEnvironmentVariable(StartupVariable, AssemblyName);

    /// <summary>For the bench, whose hosts run on the real clock.</summary>
    public static void FollowMachine() => Offset = TimeSpan.Zero;

    public override DateTimeOffset GetUtcNow() => base.GetUtcNow() + Offset;
}
