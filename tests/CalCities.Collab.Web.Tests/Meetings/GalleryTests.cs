using System.Net;
using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Watching;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Sessions;
using CalCities.Collab.Shell;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

/// <summary>The gallery and the wall, as their pages get them.</summary>
public sealed class GalleryTests(WholeHost host) : IClassFixture<WholeHost>
{
    [Fact]
    public async Task Nothing_is_sent_while_a_hidden_tally_changes_except_to_those_who_have_voted()
    {
        var body = await SittingBody.On(host, TallyPolicy.AfterOwnVote);
        await body.OpenVote();
        using HttpClient guest = await host.Browser(body.Guest), voter = await host.Browser(body.Ana), nobody = await host.Browser(null);
        using var watched = await HeardStream.Open(guest, $"/meetings/{body.Meeting}/watch/events");
        using var voted = await HeardStream.Open(voter, $"/meetings/{body.Meeting}/watch/events");
        using var wall = await HeardStream.Open(nobody, $"{await MakeLink(body)}/events");

        await body.Vote(body.Ana, Choice.Yes);
        await voted.Until("2 to vote");
        await body.Vote(body.Ben, Choice.No);
        await voted.Until("1 to vote");
        await body.Vote(body.Chair, Choice.Yes);
        await voted.Until("0 to vote");
        await body.Do(body.Chair, new MeetingCommand.CloseVote(1));

        foreach (var stream in new[] { watched, wall })
        {
            Assert.DoesNotContain("to vote", stream.First, StringComparison.Ordinal);
            Assert.Contains("Adopted", await stream.Next(), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task Someone_without_a_seat_is_sent_to_the_gallery_and_can_go_on_to_the_full_page()
    {
        var body = await SittingBody.On(host);
        using HttpClient guest = await host.Browser(body.Guest), member = await host.Browser(body.Ana);

        using var sent = await guest.Open($"/meetings/{body.Meeting}");
        var gallery = await guest.Read($"/meetings/{body.Meeting}/watch");

        Assert.EndsWith($"/meetings/{body.Meeting}/watch", $"{sent.Headers.Location}", StringComparison.Ordinal);
        Assert.Contains("plant more trees", gallery.Says("#floor").Single(), StringComparison.OrdinalIgnoreCase);
        Assert.Equal(HttpStatusCode.OK, await guest.StatusOf(gallery.QuerySelector("a[href*=full]")!.GetAttribute("href")!));
        Assert.Equal(HttpStatusCode.OK, await member.StatusOf($"/meetings/{body.Meeting}"));
    }

    [Fact]
    public async Task The_public_watches_only_while_the_body_allows_it()
    {
        var body = await SittingBody.On(host);
        var page = $"/meetings/{body.Meeting}/watch";
        using var nobody = await host.Browser(null);
        using var refused = await HeardStream.Open(nobody, $"{page}/events");
        Assert.Equal(Broadcasts.Reload, refused.First);
        Assert.Equal(["Sign in to watch"], (await nobody.Read(page)).Says("h1"));

        await host.Do(body.Group, new GroupCommand.SetRules(BodyRules.OfTheLeague with { HasPublicGallery = true }));
        using var watched = await HeardStream.Open(nobody, $"{page}/events");
        Assert.Contains("Trees", watched.First, StringComparison.Ordinal);
        Assert.Equal(["June meeting"], (await nobody.Read(page)).Says("h1"));

        await host.Do(body.Group, new GroupCommand.SetRules(BodyRules.OfTheLeague));
        await AskEveryone();
        Assert.Equal(Broadcasts.Reload, await watched.Next());
    }

    [Fact]
    public async Task A_member_who_is_signed_out_stops_receiving()
    {
        var body = await SittingBody.On(host);
        using var guest = await host.Browser(body.Guest);
        using var watched = await HeardStream.Open(guest, $"/meetings/{body.Meeting}/watch/events");

        await host.Grains.GetGrain<IAccessGrain>(body.Guest.Value).EndOthers(null);
        await AskEveryone();

        Assert.Equal(Broadcasts.Reload, await watched.Next());
    }

    [Fact]
    public async Task The_wall_s_link_opens_it_to_anyone_until_the_chair_ends_it_and_a_member_can_make_none()
    {
        var body = await SittingBody.On(host);
        var (link, page) = (await MakeLink(body), $"/meetings/{body.Meeting}/wall");
        using HttpClient nobody = await host.Browser(null), chair = await host.Browser(body.Chair), member = await host.Browser(body.Ana);
        using var wall = await HeardStream.Open(nobody, $"{link}/events");
        Assert.Single((await nobody.Read(link)).Says(".wall"));
        Assert.Empty((await nobody.Read($"{link}x")).Says(".wall"));
        Assert.Equal(HttpStatusCode.NotFound, await member.StatusOf(page));

        await chair.Press(await chair.Read(page), "End this link");
        await AskEveryone();

        Assert.Equal(Broadcasts.Reload, await wall.Next());
        Assert.Equal(["This link opens no wall"], (await nobody.Read(link)).Says("h1"));
        Assert.NotEqual(link, await MakeLink(body));
    }

    private Task AskEveryone() => host.Services.GetRequiredService<Presence>().AskAll(TestContext.Current.CancellationToken);

    private async Task<string> MakeLink(SittingBody body)
    {
        using var chair = await host.Browser(body.Chair);
        var page = await chair.Press(await chair.Read($"/meetings/{body.Meeting}/wall"), "Make a link");
        return new Uri(page.Says("#link").Single()).AbsolutePath;
    }
}
