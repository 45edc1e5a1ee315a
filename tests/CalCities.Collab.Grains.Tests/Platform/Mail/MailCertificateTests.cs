using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;

namespace CalCities.Collab.Mail;

/// <summary>Which certificates the mail client takes, in a real handshake with one of a city's own authority.</summary>
[Quick]
public sealed class MailCertificateTests : IDisposable
{
    private static readonly DateTimeOffset Now = TestClock.Machine.GetUtcNow();
    private static readonly byte[] Serial = [7];

    private readonly ECDsa authorityKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);
    private readonly ECDsa serverKey = ECDsa.Create(ECCurve.NamedCurves.nistP256);

    public void Dispose()
    {
        authorityKey.Dispose();
        serverKey.Dispose();
    }

    [Theory]
    [InlineData("names no list", true)]
    [InlineData("list is away", true)]
    [InlineData("revoked", false)]
    [InlineData("unknown authority", false)]
    [InlineData("expired", false)]
    [InlineData("another name", false)]
    public async Task A_certificate_is_taken_if_its_only_flaw_is_that_nobody_tells_whether_it_is_revoked(string flaw, bool isTaken)
    {
        using var authority = Authority();
        await using var lists = await Publish(flaw == "revoked" ? Revoking(authority) : []);
        var request = new CertificateRequest("CN=mail.example", serverKey, HashAlgorithmName.SHA256);
        if (flaw is "revoked" or "list is away")
            request.CertificateExtensions.Add(CertificateRevocationListBuilder.BuildCrlDistributionPointExtension(lists.Urls));
        using var issued = request.Create(authority, Now.AddDays(-2), Now.AddDays(flaw == "expired" ? -1 : 1), Serial);
        using var inMemory = issued.CopyWithPrivateKey(serverKey);
        // Windows can't serve TLS with a key that is only in memory. Loading it stores the key until the certificate is disposed.
        using var certificate = X509CertificateLoader.LoadPkcs12(inMemory.Export(X509ContentType.Pkcs12), password: null);
        using var client = new PatientSmtpClient(TestClock.Machine);
        var trust = new X509ChainPolicy { TrustMode = X509ChainTrustMode.CustomRootTrust, ExtraStore = { authority } };
        if (flaw != "unknown authority")
            trust.CustomTrustStore.Add(authority);

        Assert.Equal(isTaken, await ShakesHands(certificate, new()
        {
            TargetHost = flaw == "another name" ? "other.example" : "mail.example",
            CertificateChainPolicy = trust,
            RemoteCertificateValidationCallback = client.ServerCertificateValidationCallback,
        }));
    }

    private X509Certificate2 Authority()
    {
        // A name of its own each time: the machine remembers an authority's list.
        var request = new CertificateRequest($"CN=City {Guid.NewGuid():N}", authorityKey, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        return request.CreateSelfSigned(Now.AddDays(-3), Now.AddDays(3));
    }

    private static byte[] Revoking(X509Certificate2 authority)
    {
        var list = new CertificateRevocationListBuilder();
        list.AddEntry(Serial, Now.AddDays(-1));
        return list.Build(authority, 1, Now.AddDays(1), HashAlgorithmName.SHA256, thisUpdate: Now.AddDays(-1));
    }

    private static async Task<WebApplication> Publish(byte[] list)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        var site = builder.Build();
        site.Run(async http => await http.Response.Body.WriteAsync(list, http.RequestAborted));
        await site.StartAsync();
        return site;
    }

    private static async Task<bool> ShakesHands(X509Certificate2 certificate, SslClientAuthenticationOptions asked)
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var near = new TcpClient();
        await near.ConnectAsync((IPEndPoint)listener.LocalEndpoint);
        using var far = await listener.AcceptTcpClientAsync();
        await using var server = new SslStream(far.GetStream());
        await using var client = new SslStream(near.GetStream());
        var serving = server.AuthenticateAsServerAsync(certificate);
        try
        {
            await client.AuthenticateAsClientAsync(asked);
            return true;
        }
        catch (AuthenticationException)
        {
            return false;
        }
        finally
        {
            near.Close();
            await serving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
