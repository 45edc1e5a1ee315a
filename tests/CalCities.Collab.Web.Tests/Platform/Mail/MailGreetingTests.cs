using CalCities.Collab.Admin;
using CalCities.Collab.Testing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace CalCities.Collab.Mail;

public sealed class MailGreetingTests
{
    [Theory]
    [InlineData("--Hub:Address=https://hub.league.example:8443")]
    [InlineData("--AllowedHosts=localhost;hub.league.example")]
    public async Task The_check_greets_the_mail_server_with_the_hubs_public_name(string setting)
    {
        await using var server = new MailServer();
        var settings = new ConfigurationBuilder().AddCommandLine([setting, .. SettingsFor(server)]).Build();

        Assert.Null(await new SetupCheck(settings, TestClock.Shared).SendTestMail("clerk@davis.example", CancellationToken.None));

        Assert.Equal("hub.league.example", server.Greeting);
    }

    [Fact]
    public async Task A_running_hub_greets_it_with_the_same_name()
    {
        await using var server = new MailServer();
        await using var host = await WholeHost.Start(["--Hub:Address=https://hub.league.example", .. SettingsFor(server)]);

        Assert.Null(await MailProbe.Reach(host.Services.GetRequiredService<IOptions<MailSettings>>().Value, CancellationToken.None));

        Assert.Equal("hub.league.example", server.Greeting);
    }

    private static IEnumerable<string> SettingsFor(MailServer server) => server.Settings.Select(one => $"--{one.Key}={one.Value}");
}
