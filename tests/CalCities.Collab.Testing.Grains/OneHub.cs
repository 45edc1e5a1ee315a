using Xunit;

namespace CalCities.Collab.Testing;

/// <summary>One <see cref="TestHub"/> for all tests of a class, each of which brings people and ids of its own.</summary>
public sealed class OneHub : IAsyncLifetime
{
    public TestHub Hub { get; private set; } = null!;

    public async ValueTask InitializeAsync() => Hub = await TestHub.Start();

    public ValueTask DisposeAsync() => Hub.DisposeAsync();
}
