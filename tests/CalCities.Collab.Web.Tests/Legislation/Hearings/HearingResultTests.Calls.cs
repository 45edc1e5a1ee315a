using Bunit;
using CalCities.Collab.Alerts;
using CalCities.Collab.CityActions;
using CalCities.Collab.Live.Circuits;
using CalCities.Collab.SignIn;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Hearings;

public sealed partial class HearingResultTests
{
    [Fact]
    public async Task A_call_from_the_hearing_counts_as_her_citys_though_the_legislator_voted_meanwhile_and_can_be_taken_back()
    {
        var (bill, mayor) = await OnCall(Position.Oppose);
        await using var pages = new BunitContext();
        pages.Services.AddFallbackServiceProvider(Host.Services);
        pages.Services.AddScoped<CircuitLine>();
        await Host.Grains.SignIn(pages.AddAuthorization(), mayor);
        pages.SetRendererInfo(new RendererInfo("Server", isInteractive: true));
        var page = pages.Render<OnCallPage>(call => call.Add(one => one.Id, Hearing.Value).Add(one => one.Bill, bill.Value));
        await page.WaitForElementAsync(".dial", Effort.Patience);

        await Do(Staff, Hearing, new HearingCommand.MarkVote(bill, 0, "4", Bills.Ballot.No));
        await page.WaitForStateAsync(() => page.FindAll(".dial").Count == 0, Effort.Patience);
        await Press("I called", then: "Your call counts as your city’s.");

        var call = Assert.Single(await Actions());
        Assert.Equal(("davis", CityActionKind.Call, Position.Oppose), (call.City.Value, call.Kind, call.Words.Position));

        await Press("Take back", then: "Your call is taken back.");
        Assert.Empty(await Actions());

        async Task Press(string button, string then)
        {
            await page.InvokeAsync(() => page.FindAll("button").Single(one => one.TextContent.Contains(button, StringComparison.Ordinal))
                .ClickAsync());
            await page.WaitForStateAsync(() => page.Find("section").TextContent.Contains(then, StringComparison.Ordinal), Effort.Patience);
        }

        async Task<IEnumerable<CityAction>> Actions()
        {
            await CaughtUp();
            var record = await Host.Services.GetRequiredService<CityActionQueries>().On(bill, Xunit.TestContext.Current.CancellationToken);
            return record.Rows;
        }
    }
}
