using System.Net.Sockets;
using System.Runtime.InteropServices;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Security;
using CalCities.Collab.Telemetry;
using Microsoft.AspNetCore.Connections;

namespace CalCities.Collab.Hosting;

/// <summary>Runs the host until it is asked to end. One that is voted out, or loses its database at the start, starts again.</summary>
internal static class HostLife
{
    /// <summary>It has nothing to hand over, and the others no longer answer it.</summary>
    private static readonly TimeSpan StopWithin = TimeSpan.FromSeconds(5);

    /// <summary>More than the 30 seconds that a host gives open requests, less than Docker and systemd wait before they kill.</summary>
    private static readonly TimeSpan EndWithin = TimeSpan.FromSeconds(35);

    private static readonly TimeSpan TryEvery = TimeSpan.FromSeconds(2);

    /// <param name="build">Builds the whole host, with these services in place of its own. What the first start throws is thrown.</param>
    public static async Task Run(Func<Action<IServiceCollection>, WebApplication> build)
    {
        // A host hears these itself, but would forget one that came while it stopped to come back.
        using var end = new CancellationTokenSource();
        using var terminated = PosixSignalRegistration.Create(PosixSignal.SIGTERM, _ => end.Cancel());
        using var interrupted = PosixSignalRegistration.Create(PosixSignal.SIGINT, _ => end.Cancel());

        var life = Task.Run(() => LiveAndComeBack(build, end.Token), CancellationToken.None);
        await life.WaitAsync(end.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        // A silo that stops waits for its database without end.
        await life.WaitAsync(EndWithin, CancellationToken.None).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (life.IsCompleted)
            await life;
        else
            await Console.Error.WriteLineAsync("This host could not stop in time, and ends as it is. All that it acknowledged is saved.");
    }

    private static async Task LiveAndComeBack(Func<Action<IServiceCollection>, WebApplication> build, CancellationToken end)
    {
        using var pause = new PeriodicTimer(TryEvery);
        var comesBack = await Live(build, end);
        string? told = null;
        while (comesBack && await pause.WaitForNextTickAsync(CancellationToken.None) && !end.IsCancellationRequested)
        {
            try
            {
                comesBack = await Live(build, end);
                told = null;
            }
            catch (Exception failure) when (failure is HubDatabaseException or OrleansException || Kernel.Outage.IsSignOfOne(failure))
            {
                if (told != failure.Message)
                    await Console.Error.WriteLineAsync($"This host can't start yet, and goes on trying: {failure.Message}");
                told = failure.Message;
            }
        }
    }

    /// <summary>One host from its start to its end; true if it should start again.</summary>
    private static async Task<bool> Live(Func<Action<IServiceCollection>, WebApplication> build, CancellationToken end)
    {
        IHostApplicationLifetime? lifetime = null;
        await using var app = build(services => services
            .AddSingleton<IFatalErrorHandler, VotedOut>()
            .AddLogging(log =>
                log.AddFilter("Microsoft.Extensions.Hosting", level => level >= LogLevel.Warning && !IsStarting(lifetime))));
        lifetime = app.Lifetime;
        var verdict = (VotedOut)app.Services.GetRequiredService<IFatalErrorHandler>();
        try
        {
            await app.StartAsync(CancellationToken.None);
        }
        catch (Exception failure) // A silo that has half started holds its port and its timers until it is stopped.
        {
            await Abandon(app);
            if (verdict.IsGiven)
                return true;
            if (end.IsCancellationRequested)
                return false;
            if (WhyNotListening(failure) is { } why)
                throw CannotListen(app.Configuration, why);
            if (!LostItsDatabase(app.Services, failure))
                throw;
            await Console.Error.WriteLineAsync($"The start was interrupted, and is repeated once PostgreSQL answers: {failure.Message}");
            return true;
        }

        if (TelemetryHosting.IsForPeople(app.Configuration) && !app.Lifetime.ApplicationStopping.IsCancellationRequested)
            Console.WriteLine($"CalCities Collab is ready at {AddressOf(app)}");
        await Task.Delay(Timeout.Infinite, app.Lifetime.ApplicationStopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        var isVotedOut = verdict.IsGiven;
        await (isVotedOut ? Abandon(app) : app.StopAsync(CancellationToken.None));
        return isVotedOut;
    }

    private static bool LostItsDatabase(IServiceProvider host, Exception failure) =>
        host.GetRequiredService<HubDatabaseSetting>().IsPostgres
        && (host.GetRequiredService<Kernel.Outage>().IsOn || Kernel.Outage.IsSignOfOne(failure));

    private static string AddressOf(WebApplication app) => Addresses.Public(app.Configuration) is { } address
        ? $"{address.GetLeftPart(UriPartial.Authority)} (listening on {string.Join(" and ", app.Urls)})"
        : string.Join(" and ", app.Urls.Select(Addresses.Openable));

    /// <summary>The host would log every failed start with a stack trace, also one that is called off or told in a sentence.</summary>
    private static bool IsStarting(IHostApplicationLifetime? host) => host is { ApplicationStarted.IsCancellationRequested: false };

    private static string? WhyNotListening(Exception? failure) => failure switch
    {
        AddressInUseException => "another program is using that port",
        SocketException { SocketErrorCode: SocketError.AccessDenied } => "this user may not open that port",
        SocketException { SocketErrorCode: SocketError.AddressNotAvailable } => "this computer has no such address",
        IOException or AggregateException => WhyNotListening(failure.InnerException),
        _ => null,
    };

    private static StartRefusedException CannotListen(IConfiguration settings, string why)
    {
        var asked = string.Join(" and ", Addresses.Asked(settings).DefaultIfEmpty(Addresses.Default));
        return new($"The hub can’t listen on {asked} because {why}: choose another address with --urls=http://localhost:PORT.");
    }

    private static async Task Abandon(WebApplication app)
    {
        using var patience = new CancellationTokenSource(StopWithin);
        await app.StopAsync(patience.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>In place of Orleans' own, which ends the process.</summary>
    private sealed class VotedOut(IHostApplicationLifetime host, ILogger<VotedOut> logger) : IFatalErrorHandler
    {
        private int given;

        public bool IsGiven => Volatile.Read(ref given) == 1;

        public bool IsUnexpected(Exception exception) => true;

        public void OnFatalException(object? sender = null, string? context = null, Exception? exception = null)
        {
            if (host.ApplicationStopping.IsCancellationRequested || Interlocked.Exchange(ref given, 1) == 1)
                return;
            logger.LogWarning(exception, "This host is out of the cluster, and starts again by itself. {Reason}", context);
            // Not on this thread: Orleans may hold a lock that stopping needs.
            _ = Task.Run(host.StopApplication, CancellationToken.None);
        }
    }
}
