using System.Net;
using CalCities.Collab.Accounts;
using CalCities.Collab.Front;
using CalCities.Collab.Mail;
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

    [Fact]
    public async Task While_links_are_short_a_room_gets_more_than_ten_once_one_of_its_members_has_signed_in()
    {
        await using var server = new MailServer();
        await using var host = await WholeHost.Start(["--Mail:PerDay=60", .. server.Settings.Select(one => $"--{one.Key}={one.Value}")]);
        for (var n = 0; n < 7; n++)
        {
            var member = await host.Join($"analyst-{n}", "Analyst", null, Duty.Staff);
            await host.Services.GetRequiredService<IAccountBook>().Save([(member, AddressOf(n))], Cancel);
        }

        using var room = await host.Browser(null);
        for (var request = 0; request < 4 * 4; request++)
            AskElsewhere(request % 4);
        await AskInRoom(AddressOf(4));
        for (var typo = 0; typo < LinkRequests.ShortSupplyPerNetwork; typo++)
            await AskInRoom($"typo-{typo}@league.example");
        AskElsewhere(5);
        await server.NextTo(AddressOf(5));

        var link = (await server.NextTo(AddressOf(4))).Link("/signin/link/").PathAndQuery;
        using var pressed = await room.Submit(link, "/signin/link", ("token", link.Split('/')[^1]));
        using var neighbor = await host.Browser(null);
        using var asked = await neighbor.Submit("/signin", "/signin/mail", ("email", AddressOf(6)));

        Assert.Contains("Keep this email", (await server.NextTo(AddressOf(6))).Text, StringComparison.Ordinal);

        async Task AskInRoom(string email) => (await room.Submit("/signin", "/signin/mail", ("email", email))).Dispose();

        void AskElsewhere(int member) => host.Services.GetRequiredService<LinkRequests>()
            .Ask(AddressOf(member), "http://localhost", "/", new IPAddress([127, 0, 0, 2]));
    }

    private static string AddressOf(int member) => $"analyst-{member}@league.example";
}
