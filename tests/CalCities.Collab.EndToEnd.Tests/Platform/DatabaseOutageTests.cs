using System.Net;
using Microsoft.Playwright;

namespace CalCities.Collab;

/// <summary>PostgreSQL is away: pages and the log say so calmly, and all goes on when it is back.</summary>
[Long]
public sealed class DatabaseOutageTests(Chromium chromium)
{
    private const string Away = "The hub can’t reach its records right now";

    [Theory]
    [InlineData("step 1 of 4", 3)]
    [InlineData("step 3 of 4", 45)]
    public async Task A_start_that_loses_its_database_waits_for_it_and_finishes_the_demonstration(string step, int seconds)
    {
        await using var database = await HubDatabase.OnPostgres();
        using var line = new DatabaseLine(database);
        await using var host = HostProcess.Prepared(null, [line.Setting, .. SmallDemo.Settings]);
        var starting = host.Start();
        await host.Prints(step);

        line.Cut();
        await Polling.Throughout(TimeSpan.FromSeconds(seconds), async () => Assert.NotEqual(HttpStatusCode.OK, await host.Readiness()));
        line.Mend();

        await starting;
        await SmallDemo.OpenThread(host.Address, "After the outage");
        TestContext.Current.TestOutputHelper?.WriteLine(host.Output);
        Assert.Null((await ReleasedDataTests.Keeper(database).Verify(TestContext.Current.CancellationToken)).FirstFault);
    }

    [Theory]
    [InlineData(false, 60)]
    [InlineData(true, 25)]
    public async Task Pages_say_so_and_return_by_themselves_and_every_acknowledged_post_stands_once(bool isSilent, int seconds)
    {
        await using var database = await HubDatabase.ForDemonstration("PostgreSQL");
        using var line = new DatabaseLine(database);
        await using var host = await HostProcess.Start(null, [line.Setting, .. SmallDemo.Settings]);
        var thread = await SmallDemo.OpenThread(host.Address, "While the database is away");
        await using var writer = await chromium.VisitThread(host.Address, "eq-member-07", thread);
        await using var comer = await chromium.Visit(host.Address, new(390, 844));
        await comer.SignIn("eq-member-08", "/health/live");
        comer.Forgive("503");
        using var writers = await SteadyWriters.Begin(host.Address);
        var loggedBefore = host.Output.Length;

        (isSilent ? line.FallSilent : (Action)line.Cut)();
        await Assertions.Expect(writer.Page.GetByText(Away)).ToBeVisibleAsync();
        await writer.WritingBox().FillAsync("Written while it was away.");
        await writer.PostButton().ClickAsync();
        Assert.Equal(503, (await comer.Page.GotoAsync($"/threads/{thread}"))!.Status);
        await Assertions.Expect(comer.Page.GetByRole(AriaRole.Heading, new() { Name = Away })).ToBeVisibleAsync();
        await Look(writer, "outage-open");
        await Look(comer, "outage-new");
        await Polling.Throughout(TimeSpan.FromSeconds(seconds),
            async () => Assert.Equal(HttpStatusCode.ServiceUnavailable, await host.Readiness()));
        line.Mend();

        await Polling.Until("it is ready again", async () => await host.Readiness() is HttpStatusCode.OK);
        await writers.GoOn();
        await Assertions.Expect(writer.Page.GetByText(Away)).ToHaveCountAsync(0);
        foreach (var visitor in new[] { writer, comer })
            await Assertions.Expect(visitor.Posts().Locator(".words")).ToHaveTextAsync(["Written while it was away."]);
        await writers.FindEachPostOnce(host.Address);
        var logged = host.Output[loggedBefore..];
        TestContext.Current.TestOutputHelper?.WriteLine($"{logged.Length} characters were logged.");
        Assert.Equal((1, 1), (logged.AsSpan().Count("PostgreSQL is away ("), logged.AsSpan().Count("PostgreSQL is back")));
        // Silence is known for an outage only after some seconds; what gives up before is logged.
        Assert.True(logged.Length < (isSilent ? 100_000 : 2_000), logged);
        await writer.Leave();
        await comer.Leave();
    }

    private static async Task Look(Visitor visitor, string name)
    {
        foreach (var width in new[] { 390, 1400 })
        {
            await visitor.See(new(width));
            await visitor.Picture($"{name}-{width}");
        }

        Assert.Empty(await visitor.SeriousBarriers());
    }
}
