using CalCities.Collab.Shell;
using Microsoft.Extensions.Configuration;

namespace CalCities.Collab.Mail;

public sealed class MailLinksTests
{
    [Theory]
    [InlineData("", "http://localhost:5080", "http://localhost:5080")]
    [InlineData("AllowedHosts=localhost;hub.example", "http://localhost:5080", "https://hub.example")]
    [InlineData("AllowedHosts=hub.example Proxy:Networks=10.0.0.5", "http://[::]:8080", "https://hub.example")]
    [InlineData("AllowedHosts=hub.example", "http://[::]:8080", "http://hub.example:8080")]
    [InlineData("AllowedHosts=hub.example", "http://[::]:80 https://[::]:443", "https://hub.example")]
    [InlineData("AllowedHosts=hub.example Mail:Links=https://hub.example:8443/", "http://localhost:5080", "https://hub.example:8443")]
    [InlineData("Mail:Links=hub.example", "http://localhost:5080", "https://hub.example")]
    [InlineData("AllowedHosts=other.example Hub:Address=https://hub.example:8443/", "http://localhost:5080", "https://hub.example:8443")]
    [InlineData("AllowedHosts=*", "http://localhost:5080", null)]
    [InlineData("AllowedHosts=*.example;localhost", "http://localhost:5080", null)]
    [InlineData("Proxy:Networks=10.0.0.5", "http://[::]:8080", null)]
    public void Links_begin_with_what_the_settings_tell_of_the_hubs_address(string settings, string listening, string? origin) =>
        Assert.Equal(origin, MailLinks.From(new ConfigurationBuilder().AddCommandLine(settings.Split(' ')).Build(), listening.Split(' ')));

    [Fact]
    public async Task A_hub_that_cannot_know_its_address_is_not_well_and_says_what_to_set()
    {
        await using var host = await WholeHost.Start("--AllowedHosts=*", "--Mail:PickupFolder=mails", "--Mail:From=hub@league.example");
        using var admin = await host.Browser(await host.Join("admin", "Administrator", null, Duty.Admin));

        using var page = await admin.Open("/admin");

        Assert.Contains("Problem", await page.Text(), StringComparison.Ordinal);
        Assert.Contains(MailLinks.Missing, await page.Text(), StringComparison.Ordinal);
    }
}
