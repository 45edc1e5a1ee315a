using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Testing;
using Dapper;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Kernel;

/// <summary>A silo greets whomever it lets in with its cluster's name.</summary>
public sealed class ClusterTlsTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task A_lone_host_on_SQLite_has_no_gateway_and_lets_nobody_in()
    {
        await using var hub = await GrainHost.Start();

        Assert.Null(hub.Services.GetRequiredService<ILocalSiloDetails>().GatewayAddress);
        await AssertRefusesStrangers(hub);
    }

    [Fact]
    public async Task Two_hosts_that_start_at_once_reach_each_other_also_after_a_restart_and_let_in_only_their_certificate()
    {
        await using var database = await KeptDatabase.New("PostgreSQL");
        var starts = Enumerable.Range(0, 2).Select(_ => Task.Run(() => GrainHost.Start(database.ConnectionString), Cancel)).ToList();
        await using var first = await starts[0];
        await using (var second = await starts[1])
            Assert.Equal(2, await HostsThatAnswer(first, second));
        await using var restarted = await GrainHost.Start(database.ConnectionString);
        Assert.Equal(2, await HostsThatAnswer(restarted, first));

        await AssertRefusesStrangers(first);
        await using var connection = await database.Connect();
        using var shared = ClusterTls.SharedCertificate(connection);
        Assert.True(await GreetsOverTls(first, shared));
    }

    [Fact]
    public async Task Hosts_reach_each_other_whatever_their_clocks_say_of_the_certificates_dates()
    {
        await using var database = await KeptDatabase.New("PostgreSQL");
        await using (var connection = await database.Connect())
        {
            var expired = ClusterTls.Make(DateTimeOffset.UnixEpoch.AddDays(1));
            await connection.ExecuteAsync("insert into cluster_certificate values (1, @expired)", new { expired });
        }

        await using var first = await GrainHost.Start(database.ConnectionString);
        await using var second = await GrainHost.Start(database.ConnectionString);

        Assert.Equal(2, await HostsThatAnswer(first, second));
    }

    private static async Task<int> HostsThatAnswer(GrainHost asking, GrainHost other)
    {
        SiloAddress[] hosts = [AddressOf(asking), AddressOf(other)];
        return (await asking.Grains.GetGrain<IManagementGrain>(0).GetRuntimeStatistics(hosts)).Length;
    }

    private static async Task AssertRefusesStrangers(GrainHost hub)
    {
        using var plain = await Connect(hub);
        await plain.GetStream().WriteAsync("This is not a TLS handshake."u8.ToArray(), Cancel);
        Assert.False(await Greets(plain.GetStream()));

        using var anotherHubs = ClusterTls.OwnCertificate();
        Assert.False(await GreetsOverTls(hub, anotherHubs));
        Assert.False(await GreetsOverTls(hub, certificate: null));
    }

    private static async Task<bool> GreetsOverTls(GrainHost hub, X509Certificate2? certificate)
    {
        using var client = await Connect(hub);
        await using var tls = new SslStream(client.GetStream());
        var speaksTls = false;
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = "collab",
            ClientCertificates = certificate is null ? null : [certificate],
            RemoteCertificateValidationCallback = (_, remote, _, _) => speaksTls = remote?.Subject == "CN=collab",
        };
        try
        {
            await tls.AuthenticateAsClientAsync(options, Cancel);
        }
        catch (Exception refusal) when (refusal is AuthenticationException or IOException)
        {
            Assert.True(speaksTls, refusal.Message);
            return false;
        }

        return await Greets(tls);
    }

    private static async Task<bool> Greets(Stream silo)
    {
        var (heard, buffer) = ("", new byte[1024]);
        try
        {
            while (!heard.Contains("collab", StringComparison.Ordinal))
            {
                var count = await silo.ReadAsync(buffer, Cancel);
                if (count == 0)
                    return false;
                heard += Encoding.Latin1.GetString(buffer, 0, count);
            }

            return true;
        }
        catch (IOException)
        {
            return false;
        }
    }

    private static async Task<TcpClient> Connect(GrainHost hub)
    {
        var client = new TcpClient();
        await client.ConnectAsync(AddressOf(hub).Endpoint, Cancel);
        return client;
    }

    private static SiloAddress AddressOf(GrainHost hub) => hub.Services.GetRequiredService<ILocalSiloDetails>().SiloAddress;
}
