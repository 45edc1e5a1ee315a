using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Kernel;

public sealed class ClusterTests(PostgresFixture database) : IClassFixture<PostgresFixture>
{
    [Theory]
    [InlineData("Cluster:Address", "hub.example.org")]
    [InlineData("Cluster:Address", "10.0.0.5:11111")]
    [InlineData("Cluster:Address", "0.0.0.0")]
    [InlineData("Cluster:Address", "192.0.2.1")]
    [InlineData("Cluster:SiloPort", "eleven")]
    [InlineData("Cluster:SiloPort", "0")]
    [InlineData("Cluster:SiloPort", "70000")]
    public void An_address_or_port_that_cannot_be_used_is_refused_by_the_name_of_its_setting(string setting, string value) =>
        Assert.StartsWith(
            $"{setting} is ", Assert.Throws<HubDatabaseException>(() => Take(setting, value)).Message, StringComparison.Ordinal);

    [Fact, Long]
    public void A_seat_is_one_hosts_until_it_ends_though_it_listens_elsewhere_or_not_yet()
    {
        var port = $"{Ports.Reserve()}";
        using (Take("Cluster:SiloPort", port))
        {
            var refusal = Assert.Throws<HubDatabaseException>(() => Take("Cluster:SiloPort", port));
            Assert.StartsWith($"A live host of this hub has 127.0.0.1:{port}", refusal.Message, StringComparison.Ordinal);
        }

        Take("Cluster:SiloPort", port).Dispose();
    }

    [Fact]
    public async Task Someone_joins_after_the_clock_was_set_back()
    {
        var clock = new LaterClock();
        await using var hub = await GrainHost.Start(configure: builder => builder.Services.AddSingleton<TimeProvider>(clock));

        clock.Later = TimeSpan.FromMinutes(-20);

        await hub.Join("mayor", "Mayor", "Davis");
    }

    private SiloSeat Take(string setting, string value) => SiloSeat.Take(
        new ConfigurationBuilder().AddInMemoryCollection([new(setting, value)]).Build(),
        HubDatabaseSetting.Parse(database.ConnectionString));
}
