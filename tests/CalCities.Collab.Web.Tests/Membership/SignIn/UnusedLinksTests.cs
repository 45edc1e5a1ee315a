using System.Net;
using CalCities.Collab.Accounts;
using CalCities.Collab.Front;
using CalCities.Collab.Mail;
using CalCities.Collab.Security;
using CalCities.Collab.Shell;
using CalCities.Collab.Testing;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.SignIn;

/// <summary>Someone knows members' addresses, and the hub may send 60 emails a day.</summary>
public sealed class UnusedLinksTests
{
    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Unused_links_take_a_share_of_the_day_and_a_member_elsewhere_still_gets_in()
    {
        await using var server = new MailServer();
        await using var host = await WholeHost.Start(["--Mail:PerDay=60", .. server.Settings.Select(one => $"--{one.Key}={one.Value}")]);
        for (var n = 0; n < 9; n++)
        {
            var member = await host.Join($"analyst-{n}", "Analyst", null, Duty.Staff);
            await host.Services.GetRequiredService<IAccountBook>().Save([(member, AddressOf(n))], Cancel);
        }

        var unused = host.Services.GetRequiredService<UnusedLinks>();
        using var browser = await host.Browser(null);
        using var staff = await host.Browser(new MemberId("analyst-8"));

        // Seven addresses, twelve times each, from one network.
        for (var request = 0; request < 7 * 12; request++)
            Ask(request % 7, network: 1);
        Ask(8, network: 1);
        Ask(7, network: 2);
        var hers = await server.NextTo(AddressOf(7));

        Assert.Equal(12 + 7 + 1, server.Offered.Count);
        Assert.Contains("Keep this email", hers.Text, StringComparison.Ordinal);
        Assert.Equal(LinkSupply.None, await unused.Supply());
        Assert.Contains((await staff.Read("/admin")).Says("td .line"), line => line.Contains("a third", StringComparison.Ordinal));
        using var known = await browser.Submit("/signin", "/signin/mail", ("email", AddressOf(8)));
        using var unknown = await browser.Submit("/signin", "/signin/mail", ("email", "nobody@league.example"));
        Assert.Equal(("/signin/sent", "/signin/sent"), (known.LeadsTo(), unknown.LeadsTo()));

        var link = hers.Link("/signin/link/").PathAndQuery;
        using var pressed = await browser.Submit(link, "/signin/link", ("token", link.Split('/')[^1]));
        Assert.Equal("/", pressed.LeadsTo());

        void Ask(int member, byte network) => host.Services.GetRequiredService<LinkRequests>()
            .Ask(AddressOf(member), "http://localhost", "/", new IPAddress([127, 0, 0, network]));
    }

    private static string AddressOf(int member) => $"analyst-{member}@league.example";
}
