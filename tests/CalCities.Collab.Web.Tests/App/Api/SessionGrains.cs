using CalCities.Collab.Accounts;
using CalCities.Collab.Groups;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Api;

/// <summary>The grains that keep sessions, for a web application that has no silo of its own.</summary>
public sealed class SessionGrains : IAsyncLifetime
{
    private readonly HashSet<string> known = new(StringComparer.Ordinal);
    private GrainHost hub = null!;

    public IGrainFactory Grains => hub.Grains;

    /// <summary>What signing in and the live hub ask for beside the grains.</summary>
    public void AddTo(IServiceCollection services) =>
        services.AddSingleton(Grains).AddSingleton(hub.Services.GetRequiredService<IAudit>())
            .AddSingleton(hub.Services.GetRequiredService<AccountDirectory>())
            .AddSingleton(hub.Services.GetRequiredService<GroupQueries>());

    /// <summary>Gives someone standing there: whose session holds is asked with it.</summary>
    public async Task Know(string slug)
    {
        if (known.Add(slug))
            await hub.Join(slug, "Mayor", "Davis");
    }

    public async ValueTask InitializeAsync() => hub = await GrainHost.Start();

    public ValueTask DisposeAsync() => hub.DisposeAsync();
}
