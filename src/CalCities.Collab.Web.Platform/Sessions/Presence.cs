using System.Collections.Concurrent;
using System.Security.Claims;
using Microsoft.AspNetCore.Components.Authorization;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace CalCities.Collab.Sessions;

/// <summary>
/// Whether those who have something open (a circuit, an event stream, a connection) may still have it: their session holds and they have
/// an active account. Asked for each of them every eight seconds; who may not is told once. What can't be asked now is asked the next time:
/// the dispatcher asks again at every command anyway.
/// </summary>
public sealed class Presence(Func<Caller, Task<bool>> holds, TimeProvider clock, ILogger<Presence> logger) : BackgroundService
{
    /// <summary>With the asking itself, whoever loses the right gets nothing after ten seconds.</summary>
    public static readonly TimeSpan Every = TimeSpan.FromSeconds(8);

    /// <summary>A room of three thousand is asked in a second, without crowding out what people do.</summary>
    private const int AtOnce = 16;

    private readonly ConcurrentDictionary<Opened, object> open = new();

    public Presence(IGrainFactory grains, TimeProvider clock, ILogger<Presence> logger) : this(caller => Holds(grains, caller), clock, logger)
    {
    }

    public int Count => open.Count;

    /// <summary>Asks for this caller from now on, until what is returned is disposed or they may not be here any more.</summary>
    public IDisposable Watch(Caller caller, Action ended) => Watch(caller, () => holds(caller), ended);

    /// <summary>The same with a question of its own. Of those with equal keys, one is asked for all.</summary>
    public IDisposable Watch(object key, Func<Task<bool>> ask, Action ended)
    {
        var opened = new Opened(this, ask, ended);
        open[opened] = key;
        return opened;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Every, clock);
        while (await timer.WaitForNextTickAsync(stoppingToken))
            await AskAll(stoppingToken);
    }

    internal Task AskAll(CancellationToken cancel) =>
        Parallel.ForEachAsync(open.GroupBy(one => one.Value), new ParallelOptions { MaxDegreeOfParallelism = AtOnce, CancellationToken = cancel }, async (those, _) =>
        {
            try
            {
                if (await those.First().Key.Ask())
                    return;
            }
            catch (Exception failure) // A host that restarts, a database that is away.
            {
                logger.LogWarning(failure, "It can't be asked now whether {Member} is still signed in.", (those.Key as Caller?)?.Member);
                return;
            }

            foreach (var (opened, _) in those)
                opened.End();
        });

    /// <summary>Whether someone is signed in and is active, by what the server knows now.</summary>
    public static async Task<bool> Holds(IGrainFactory grains, Caller caller) => await PersonOf(grains, caller) is not null;

    /// <summary>The profile that a member has now; null for nobody and for those who may not act.</summary>
    public static async Task<Profile?> ProfileOf(IGrainFactory grains, MemberId member) =>
        member.Stream.IsWellFormed() ? (await grains.FactOf(member))?.Profile : null;

    /// <summary>Who this is now. Null for the public, a session that has ended and a suspended account.</summary>
    public static async Task<Actor.Person?> PersonOf(IGrainFactory grains, Caller caller)
    {
        if (caller is not { Credential: { } credential, Member.Value.Length: > 0 })
            return null;
        if (await grains.GetGrain<IAccessGrain>(caller.Member.Value).StateOf(credential) is CredentialState.Ended)
            return null;
        return await ProfileOf(grains, caller.Member) is { } profile ? new(caller.Member, profile) : null;
    }

    /// <summary>Null for the public, and for a suspended account.</summary>
    public static async Task<Viewer?> ViewerOf(IGrainFactory grains, ClaimsPrincipal user) =>
        user.Caller().Member is { Value.Length: > 0 } member && await ProfileOf(grains, member) is { } profile
            ? new(member, profile)
            : null;

    private sealed class Opened(Presence presence, Func<Task<bool>> ask, Action ended) : IDisposable
    {
        public Task<bool> Ask() => ask();

        public void End()
        {
            if (presence.open.TryRemove(this, out _))
                ended();
        }

        public void Dispose() => presence.open.TryRemove(this, out _);
    }
}

public static class PresenceHosting
{
    /// <summary>Adds it once, for pages and for the hub.</summary>
    public static void AddPresence(this IServiceCollection services)
    {
        if (services.Any(service => service.ServiceType == typeof(Presence)))
            return;
        services.TryAddSingleton(TimeProvider.System);
        services.AddSingleton(provider => new Presence(provider.GetRequiredService<IGrainFactory>(), provider.GetRequiredService<TimeProvider>(), provider.GetRequiredService<ILogger<Presence>>()));
        services.AddHostedService(provider => provider.GetRequiredService<Presence>());
        services.AddScoped<AuthenticationStateProvider, CircuitSignIn>();
    }
}
