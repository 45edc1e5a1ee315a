using System.Globalization;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Testing;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>Two hosts on PostgreSQL, each with a browser in the gallery, and the one that holds the meeting fails during a vote.</summary>
public sealed class GalleryFaultTests(Chromium chromium)
{
    [Fact, Long]
    public Task When_a_host_is_frozen_its_page_says_so_and_every_watcher_ends_with_the_right_tally() =>
        Vote(host => host.Signal("STOP"), host => host.Signal("CONT"));

    [Fact]
    public Task When_a_host_is_killed_its_page_says_so_and_every_watcher_ends_with_the_right_tally() =>
        Vote(host => host.Kill(), host => host.Start());

    private async Task Vote(Func<HostProcess, Task> fail, Func<HostProcess, Task> recover)
    {
        await using var database = await HubDatabase.OnPostgres();
        var (room, cookies) = await Assemble(database);
        await using var failing = await HostProcess.Start(database);
        await using var there = await Watch(failing, 0);
        await using var healthy = await HostProcess.Start(database);
        await using var here = await Watch(healthy, 1);
        await Cast(0, Choice.Yes);
        await Shows(there, "1", "0");

        await fail(failing);
        await Cast(1, Choice.No);
        await Cast(2, Choice.Yes);

        await Shows(here, "2", "1");
        await Assertions.Expect(there.Page.Locator("#watch")).ToContainTextAsync("Connection lost");
        await Assertions.Expect(there.Page.Locator("main .chip.live")).ToBeHiddenAsync();
        await recover(failing);
        await Shows(there, "2", "1");
        await Assertions.Expect(there.Page.Locator("#watch")).ToHaveTextAsync("");

        async Task<Visitor> Watch(HostProcess host, int elector)
        {
            var visitor = await chromium.Visit(host.Address, new());
            await visitor.Page.Context.AddCookiesAsync(cookies[elector].GetAllCookies()
                .Select(cookie => new Cookie { Name = cookie.Name, Value = cookie.Value, Url = host.Address.ToString() }));
            await visitor.Page.GotoAsync($"/meetings/{room.Meeting}/watch");
            await visitor.Page.Locator("body[data-listening]").WaitForAsync();
            return visitor;
        }

        // Like a ballot's page, it connects and sends again while the outcome is unknown.
        Task Cast(int elector, Choice choice) => Polling.Until("the ballot is recorded", async () =>
        {
            try
            {
                await using var client = await HubSession.With(healthy.Address, cookies[elector]).Connect();
                var answer = await client.Execute(room.Meeting.Stream, "ballot", room.Cast(room.Electors[elector], choice));
                return answer.Outcome == Api.ExecuteAnswer.Recorded;
            }
            catch (Exception away) when (away is HttpRequestException or System.Net.WebSockets.WebSocketException)
            {
                return false;
            }
        });
    }

    private static Task Shows(Visitor visitor, params string[] counts) =>
        Assertions.Expect(visitor.Page.Locator("#count .key > :has([href$='#yes'], [href$='#no']) > b")).ToHaveTextAsync(counts);

    private static async Task<(OpenVote, System.Net.CookieContainer[])> Assemble(HubDatabase database)
    {
        var port = HostProcess.FreePort().ToString(CultureInfo.InvariantCulture);
        await using var hub = await GrainHost.Start(database.ConnectionString, null, ("Cluster:SiloPort", port));
        var room = await OpenVote.InSession(hub, 5);
        await room.Put();
        return (room, [.. await hub.Cookies(room.Electors)]);
    }
}
