namespace CalCities.Collab.Security;

/// <summary>One <see cref="WholeHost"/> for all tests of a class, each of which brings people and ids of its own.</summary>
public sealed class OneHost : IAsyncLifetime
{
    public WholeHost Host { get; private set; } = null!;

    public async ValueTask InitializeAsync() => Host = await WholeHost.Start();

    public ValueTask DisposeAsync() => Host.DisposeAsync();
}
