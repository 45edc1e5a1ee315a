using Bunit;
using CalCities.Collab.BillLists;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Contributions;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor.Services;

namespace CalCities.Collab.Letters;

/// <summary>A city's list says Support, and its letter says Oppose.</summary>
public sealed class OnePositionTests : PagesOnAHub
{
    private const string Warning = "Our list “Ours” says Support on this bill, but this letter would say Oppose.";
    private const string Differences = "[aria-labelledby='one-position'] li";

    private static readonly BillId Bill = SomeBills.Number.Id;
    private static readonly BillListId List = new("ours");
    private static readonly CityLettersId Davis = CityLettersId.Of(new("davis"), Bill);
    private static readonly Authority Vote = new(AuthorityKind.Council, new(2025, 3, 4));

    private MemberId analyst;

    protected override void Exchange(IServiceCollection services)
    {
        JSInterop.Mode = JSRuntimeMode.Loose;
        services.AddMudServices().AddSingleton(PageLibraries.Rights);
    }

    protected override async Task Begin()
    {
        analyst = await Hub.Join("analyst", "Analyst", "Davis");
        await Do(Bill, new BillCommand.Observe(SomeBills.Observed));
        await By(await Hub.Join("staff", "Staff", null, Duty.Staff), PositionId.Of(Bill),
            new PositionCommand.TakeUnderPolicy(new(Position.Oppose, "", ""), "p. 3"));
        await NewList(List, "Ours", Sharing.With(Davis.City), Position.Support);
        await NewList(new("mine"), "Mine", Sharing.Private, Position.Neutral);
        await By(analyst, Davis, new LetterCommand.Begin(new(AddresseeKind.Floor, "SFLOOR", "Senate"), "City of Davis"),
            new LetterCommand.Fill(1, "What your city asks, and why", "No."), new LetterCommand.Fill(1, LetterText.Signer, "Mayor"),
            new LetterCommand.Authorise(1, Vote));
        await SignIn(analyst);
    }

    [Fact]
    public async Task The_letter_warns_and_waits_until_the_list_agrees()
    {
        var page = Render<LetterPage>(p => p.Add(c => c.Bill, Bill.Value).Add(c => c.City, "davis").Add(c => c.Number, "1"));
        await Shows(page, ".stale b", Warning);

        await Press("Finish the letter");
        await Shows(page, ".refusal:not([hidden])",
            $"{Warning} Change the list, or record our city’s own position and start a new letter.");

        await Press("Change the list to Oppose");
        await Shows(page, ".stale b");
        await Press("Finish the letter");
        await Shows(page, "header .chip", "Finished, not sent", "▼ Oppose");

        Task Press(string name) => page.InvokeAsync(() => page.FindAll("button").Single(button => Words(button) == name).ClickAsync());
    }

    [Fact]
    public async Task The_list_warns_of_a_sent_letter_until_the_city_records_another_position_and_of_its_other_lists()
    {
        var desk = Render<BillDesk>(page => page.Add(one => one.Query, $"list={List}"));
        var letter = $"AB 9001: this list says Support, but our letter of {California.Date(TestClock.Now)} to the Senate says Oppose.";

        await By(analyst, Davis, new LetterCommand.Finish(1), new LetterCommand.MarkSent(1, California.Day(TestClock.Now)));
        await Shows(desk, Differences, letter);

        await By(analyst, Davis, new LetterCommand.StandApart(new(Position.Support, "", ""), Vote));
        await Shows(desk, Differences);

        await By(analyst, Davis, new LetterCommand.Rejoin());
        await NewList(new("parks"), "Parks", Sharing.With(Davis.City), Position.Watch);
        await Shows(desk, Differences, letter, "AB 9001: this list says Support, but the list “Parks” says Watch.");
    }

    private Task NewList(BillListId id, string name, Sharing sharing, Position position) =>
        By(analyst, id, new BillListCommand.Create(name, sharing), new BillListCommand.Add([new(Bill) { Position = position }]));

    private async Task By<TCommand, TEvent>(MemberId member, IAggregateId<TCommand, TEvent> to, params TCommand[] commands)
        where TCommand : class, ICommand
    {
        foreach (var command in commands)
        {
            Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(
                Caller.InProcess(member), to, new(Guid.NewGuid().ToString("N")), command, Xunit.TestContext.Current.CancellationToken));
        }

        await Hub.CaughtUp();
    }
}
