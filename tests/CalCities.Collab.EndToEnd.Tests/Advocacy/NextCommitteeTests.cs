using CalCities.Collab.Bills;
using CalCities.Collab.Hearings;
using CalCities.Collab.Letters;
using CalCities.Collab.Positions;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;
using Position = CalCities.Collab.Voting.Position;

namespace CalCities.Collab;

/// <summary>A bill whose record doesn't say where it goes next. It has a hub of its own, since it adds a bill and a hearing.</summary>
public sealed class NextCommitteeTests(Chromium chromium)
{
    private static readonly MemberId Staff = new("staff"), Mayor = new("eq-chair");

    [Fact]
    public async Task Staff_choose_the_next_committee_and_a_city_that_disagrees_writes_to_it_for_its_own_position()
    {
        await using var database = await HubDatabase.ForDemonstration();
        await using var host = await WholeHost.StartDemo(database);
        var bill = SomeBills.Number.Id;
        await PassInCommittee(host);
        await using var staff = await chromium.Visit(host.Address);
        await staff.SignIn(Staff.Value, $"/bills/{bill}/count");

        await Expect(staff.Page.GetByText("Where does it go next?")).ToBeVisibleAsync();
        await Expect(staff.Page.GetByText("The count opens once you have chosen.")).ToBeVisibleAsync();
        await staff.Page.GetByLabel("Next committee", new() { Exact = true }).SelectOptionAsync("Appropriations");
        await staff.Page.GetByRole(AriaRole.Button, new() { Name = "Save", Exact = true }).ClickAsync();
        await Expect(staff.Page).ToHaveURLAsync(new Uri(host.Address, $"/bills/{bill}/count?at=CX25").ToString());
        await Expect(staff.Page.GetByText("Assembly Appropriations, then the floor.")).ToBeVisibleAsync();
        Assert.Empty(await staff.SeriousBarriers());

        await staff.Page.GotoAsync($"/bills/{bill}");
        await Expect(staff.Page.Locator(".chosen-next:visible")).ToContainTextAsync("Assembly Appropriations, then the floor.");

        await staff.Page.GotoAsync($"/alerts/{bill}");
        await Expect(staff.Page.Locator("#ask-for")).ToHaveValueAsync("letter/CX25");
        await staff.Page.GetByLabel("What should they do?").FillAsync("Ask them to hold it.");
        await staff.Page.Locator("#ask-day").FillAsync(FormattableString.Invariant($"{Today(host).AddDays(3):yyyy-MM-dd}"));
        await staff.Page.GetByLabel("Cities, separated by commas").FillAsync("Davis");
        await staff.Page.GetByRole(AriaRole.Button, new() { Name = "Send the alert" }).ClickAsync(new() { Delay = 300 });
        await Expect(staff.Page.GetByText("Sent to their inbox, their Today page and their email.")).ToBeVisibleAsync();

        await using var mayor = await chromium.Visit(host.Address, new(390, 844));
        await mayor.SignIn(Mayor.Value, $"/alerts/{bill}");
        await Expect(mayor.Page.GetByText("Your city’s position: Support.")).ToBeVisibleAsync();
        Assert.Empty(await mayor.SeriousBarriers());
        await mayor.Page.GetByRole(AriaRole.Link, new() { Name = "Write letter" }).ClickAsync();
        await Expect(mayor.Page.Locator("h1")).ToHaveTextAsync("Letter to the Assembly Appropriations Committee");
        await Expect(mayor.Page.Locator(".sheet-of-paper")).ToContainTextAsync("Position: Support");
        await Expect(mayor.Page.GetByText("doesn’t have the bill now")).ToHaveCountAsync(0);

        await mayor.Page.GotoAsync($"/bills/{bill}");
        await Expect(mayor.Page.Locator(".own-position:visible")).ToContainTextAsync("Your city’s position: Support.");
        await Expect(mayor.Page.Locator(".chosen-next")).ToHaveCountAsync(0);
        await mayor.Page.GetByRole(AriaRole.Link, new() { Name = "Change it" }).ClickAsync();
        await Expect(mayor.Page.Locator("#own-position:visible")).ToBeInViewportAsync();
    }

    private static DateOnly Today(WholeHost host) => California.Day(host.Services.GetRequiredService<TimeProvider>().GetUtcNow());

    /// <summary>The league opposes the bill and Davis supports it. The extract doesn't say whether it is fiscal.</summary>
    private static async Task PassInCommittee(WholeHost host)
    {
        var dispatcher = host.Services.GetRequiredService<ICommandDispatcher>();
        var program = new Actor.Program(BillView.DemoProgram);
        var bill = SomeBills.Number.Id;
        var hearing = HearingId.Of(SomeCommittee.Code, Today(host));
        var version = SomeBills.Observed.Versions!.Value[0] with { Fiscal = null };
        var listing = new HearingCommand.Observe(SomeCommittee.Name, [new("9 a.m.", "Room 447", "")], [new(bill, null, default, null)]);
        var seen = new BillCommand.Observe(SomeBills.Observed with { Versions = [version], RollCalls = [] });
        Assert.IsType<Outcome.Recorded>(await dispatcher.Execute<BillCommand, BillEvent>(program, bill, new("bill"), seen));
        Assert.IsType<Outcome.Recorded>(await dispatcher.Execute<HearingCommand, HearingEvent>(program, hearing, new("hearing"), listing));
        await Do(Staff, PositionId.Of(bill), new PositionCommand.TakeUnderPolicy(new(Position.Oppose, "", ""), "Existing policy"));
        await Do(Mayor, CityLettersId.Of(new("davis"), bill),
            new LetterCommand.StandApart(new(Position.Support, "", ""), new(AuthorityKind.Council, new(2025, 1, 21))));
        await Do(Staff, hearing, new HearingCommand.Report(bill, new(MomentKind.Passed, null, null, "")));
        var head = await host.Services.GetRequiredService<Records.RecordQueries>().Head(default);
        await host.Grains.GetGrain<IFeedRunner>(IFeedRunner.Key).WaitForIndex("hearings", head);

        async Task Do<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command)
            where TCommand : class, ICommand =>
            Assert.IsType<Outcome.Recorded>(await dispatcher.Execute(Caller.InProcess(by), to, new($"{Guid.NewGuid():N}"), command));
    }
}
