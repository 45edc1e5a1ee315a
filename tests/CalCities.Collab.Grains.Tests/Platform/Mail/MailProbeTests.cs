using System.Net;
using System.Net.Sockets;
using System.Text;
using CalCities.Collab.Testing;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;
using MimeKit;

namespace CalCities.Collab.Mail;

/// <summary>The ways to a mail server, against one on loopback and a provider of tokens beside it.</summary>
[Quick]
public sealed class MailProbeTests : IAsyncLifetime
{
    private const string Scope = "https://mail.example/.default", Clerk = "clerk@davis.example";

    private readonly MailServer server = new()
    {
        LetsIn = words => words is "\0hub\0right" or "user=hub@league.example\u0001auth=Bearer token-1\u0001\u0001",
    };

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("collab-pickup-");
    private WebApplication provider = null!;
    private MailSettings mail = null!;
    private int tokensGiven;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private MailOAuth OAuth =>
        new() { TokenAddress = $"{provider.Urls.Single()}/token", ClientId = "hub", ClientSecret = "a&b", Scope = Scope };

    public async ValueTask InitializeAsync()
    {
        mail = new() { Host = "127.0.0.1", Port = server.Port, UseTls = false, From = "CalCities Collab <hub@league.example>" };
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        provider = builder.Build();
        provider.Run(GiveToken);
        await provider.StartAsync(Cancel);
    }

    public async ValueTask DisposeAsync()
    {
        await provider.DisposeAsync();
        await server.DisposeAsync();
        folder.Delete(recursive: true);
    }

    [Fact]
    public async Task A_password_signs_in_and_only_the_test_sends_anything()
    {
        (mail.UserName, mail.Password) = ("hub", "right");
        Assert.Null(await MailProbe.Reach(mail, Cancel));
        Assert.Empty(server.Offered);

        Assert.Null(await MailProbe.SendTest(mail, Clerk, Cancel));
        Assert.Equal((Clerk, "A test from CalCities Collab"), await server.Next(Cancel) switch { var got => (got.To, got.Subject) });
    }

    [Fact]
    public async Task An_application_signs_in_as_the_sender_with_a_token_for_its_own_credentials()
    {
        mail.OAuth = OAuth;
        Assert.Null(await MailProbe.SendTest(mail, Clerk, Cancel));
        Assert.Equal(Clerk, (await server.Next(Cancel)).To);
    }

    [Fact]
    public async Task A_token_is_kept_until_shortly_before_its_end_or_until_the_server_refuses_it()
    {
        var clock = new FakeTimeProvider();
        var tokens = new MailTokens(clock);
        Assert.Equal("token-1", await tokens.Get(OAuth, Cancel));
        clock.Advance(TimeSpan.FromMinutes(54));
        Assert.Equal("token-1", await tokens.Get(OAuth, Cancel));
        clock.Advance(TimeSpan.FromMinutes(1));
        Assert.Equal("token-2", await tokens.Get(OAuth, Cancel));

        mail.OAuth = OAuth;
        using var client = new PatientSmtpClient(clock);
        await Assert.ThrowsAsync<MailSetupException>(() => client.Open(mail, tokens, Cancel));
        Assert.Equal("token-3", await tokens.Get(OAuth, Cancel));
    }

    [Theory]
    [InlineData("no host", "No mail server is set. Set Mail:Host")]
    [InlineData("no sender", "Set Mail:From")]
    [InlineData("closed port", "Check Mail:Host, Mail:Port")]
    [InlineData("no encryption", "set Mail:UseTls to false")]
    [InlineData("password", "Check Mail:UserName and Mail:Password. (535")]
    [InlineData("encryption off", "Set Mail:UseTls to true.")]
    [InlineData("relay", "leave out Mail:UserName")]
    [InlineData("secret", "Mail:OAuth:ClientSecret and Mail:OAuth:Scope. (invalid_client The secret has expired.)")]
    [InlineData("no secret", "needs Mail:OAuth:ClientId and Mail:OAuth:ClientSecret")]
    [InlineData("token address", "gives out no tokens. Check Mail:OAuth:TokenAddress")]
    [InlineData("no token address", "Set Mail:OAuth:TokenAddress")]
    [InlineData("mailbox", "did not let other@league.example sign in. Check Mail:UserName, Mail:OAuth:Scope")]
    [InlineData("folder", "Check Mail:PickupFolder")]
    public async Task What_is_wrong_is_named_with_its_setting(string wrong, string named)
    {
        var (oauth, file) = (OAuth, Path.Combine(folder.FullName, "file"));
        await File.WriteAllTextAsync(file, "", Cancel);
        Action spoil = wrong switch
        {
            "no host" => () => mail.Host = "",
            "no sender" => () => mail.From = "",
            "closed port" => () => mail.Port = ClosedPort(),
            "no encryption" => () => mail.UseTls = true,
            "password" => () => (mail.UserName, mail.Password) = ("hub", "hush"),
            "encryption off" => () => (mail.UserName, server.WantsEncryption) = ("hub", true),
            "relay" => () => (mail.UserName, server.LetsIn) = ("hub", null),
            "secret" => () => (mail.OAuth, oauth.ClientSecret) = (oauth, "hush"),
            "no secret" => () => (mail.OAuth, oauth.ClientSecret) = (oauth, ""),
            "token address" => () => (mail.OAuth, oauth.TokenAddress) = (oauth, provider.Urls.Single()),
            "no token address" => () => (mail.OAuth, oauth.TokenAddress) = (oauth, ""),
            "mailbox" => () => (mail.OAuth, mail.UserName) = (oauth, "other@league.example"),
            _ => () => (mail.Host, mail.PickupFolder) = ("", file),
        };
        spoil();

        var said = await MailProbe.Reach(mail, Cancel);
        Assert.Contains(named, said, StringComparison.Ordinal);
        Assert.DoesNotMatch("hush|a&b|token-", said);
    }

    [Fact]
    public async Task A_test_to_an_address_that_is_none_or_is_refused_says_so()
    {
        server.Refuses = _ => "550 Relaying denied";
        Assert.EndsWith("(Relaying denied)", await MailProbe.SendTest(mail, Clerk, Cancel), StringComparison.Ordinal);
        Assert.StartsWith("That isn’t an email address", await MailProbe.SendTest(mail, "clerk", Cancel), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("", "530 5.7.0 Authentication required", null, "only after a sign-in. Set Mail:UserName and Mail:Password.")]
    [InlineData("", "250 ok", "530 5.7.0 Authentication required", "only after a sign-in. Set Mail:UserName and Mail:Password.")]
    [InlineData("", "550 Authentication required", null, "set Mail:UserName and Mail:Password. (Authentication required)")]
    [InlineData("", "250 ok", "554 Relay access denied", "set Mail:UserName and Mail:Password. (Relay access denied)")]
    [InlineData("", "530 5.7.0 Must issue a STARTTLS command first", null, "set Mail:UseTls to true")]
    [InlineData("hub", "550 Not yours", null, "may send as Mail:From. (Not yours)")]
    [InlineData("hub", "530 Not you", null, "Check Mail:UserName")]
    public async Task A_server_that_may_want_a_sign_in_is_answered_with_its_settings(
        string user, string toSender, string? toRecipient, string named)
    {
        (mail.UserName, mail.Password, server.AnswerToSender, server.Refuses) = (user, "right", toSender, _ => toRecipient);

        Assert.Contains(named, await MailProbe.SendTest(mail, Clerk, Cancel), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_in_the_pickup_folder_has_seven_bits_and_short_lines_and_reads_as_it_was_written()
    {
        (mail.Host, mail.PickupFolder) = ("", folder.FullName);
        var (subject, text) = ("La Cañada Flintridge: 市长", $"“Yes” – عمدة {new string('x', 1_200)}\n");
        Assert.Null(await MailProbe.Reach(mail, Cancel));
        await MimeMessages.SaveToFolder(mail, "m1", new(Clerk, subject, text), Cancel);

        var file = Assert.Single(folder.GetFiles()).FullName;
        Assert.True(Ascii.IsValid(await File.ReadAllBytesAsync(file, Cancel)));
        Assert.All((await File.ReadAllTextAsync(file, Cancel)).Split("\r\n"), line => Assert.Matches(@"\A[^\n]{0,78}\z", line));
        using var read = await MimeMessage.LoadAsync(file, Cancel);
        Assert.Equal((subject, text), (read.Subject, read.TextBody?.ReplaceLineEndings("\n")));
    }

    private static int ClosedPort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }

    private async Task GiveToken(HttpContext http)
    {
        if (http.Request.Path != "/token")
        {
            await http.Response.WriteAsync("<h1>Welcome</h1>", Cancel);
            return;
        }

        var form = await http.Request.ReadFormAsync(Cancel);
        var isKnown = $"{form["grant_type"]} {form["client_id"]} {form["client_secret"]} {form["scope"]}"
            == $"client_credentials hub a&b {Scope}";
        http.Response.StatusCode = isKnown ? 200 : 401;
        await http.Response.WriteAsync(isKnown
            ? $$"""{"token_type":"Bearer","expires_in":3600,"access_token":"token-{{++tokensGiven}}"}"""
            : """{"error":"invalid_client","error_description":"The secret has expired.\r\n"}""", Cancel);
    }
}
