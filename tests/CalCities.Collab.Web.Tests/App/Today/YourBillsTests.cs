using Bunit;
using CalCities.Collab.BillLists;
using CalCities.Collab.Bills;
using CalCities.Collab.Changes;
using CalCities.Collab.Cities;
using CalCities.Collab.Following;
using CalCities.Collab.Hearings;
using CalCities.Collab.Kernel;
using CalCities.Collab.Kernel.Files;
using CalCities.Collab.Meetings;
using CalCities.Collab.Members;
using CalCities.Collab.Positions;
using Microsoft.Extensions.DependencyInjection;
using static CalCities.Collab.Changes.ChangingBills;

namespace CalCities.Collab.Today;

/// <summary>A mayor follows AB 1, and a colleague has put AB 2 to AB 7 on their city's list. Another city's list has AB 8.</summary>
public sealed class YourBillsTests : PagesOnAHub
{
    private const string Numbers = "li > a b", Kinds = "li > span > b";

    private readonly DateOnly today = California.Day(TestClock.Now);
    private MemberId mayor;

    protected override void Exchange(IServiceCollection services)
    {
        services.AddSingleton<PrintDesk>();
        JSInterop.Mode = JSRuntimeMode.Loose;
    }

    protected override async Task Begin()
    {
        mayor = await Hub.Join("mayor", "Mayor", "Davis");
        foreach (var number in Enumerable.Range(1, 8))
            await Observe(Numbered(number));
        await By(mayor, FollowingId.Of(mayor), new FollowingCommand.Follow(SubjectId.Of(Id(1).Stream)));
        foreach (var (city, numbers) in new[] { ("Davis", Enumerable.Range(2, 6)), ("Fresno", [8]) })
        {
            var list = new BillListId(CityId.OfName(city).Value);
            var analyst = await Hub.Join($"analyst-{list}", "Analyst", city);
            await By(analyst, list, new BillListCommand.Create("Ours", Sharing.With(CityId.OfName(city))));
            await By(analyst, list, new BillListCommand.Add([.. numbers.Select(number => new NewBill(Id(number)))]));
        }

        await Hub.CaughtUp();
        await SignIn(mayor);
    }

    [Fact]
    public async Task A_first_import_is_no_news_and_what_happens_next_appears_at_once_most_important_first()
    {
        var card = Render<YourBills>();
        await Shows(card, ".empty", "Nothing new on your 7 bills.");

        await Observe(Numbered(8).Then(today, "Vetoed by Governor.", "Vetoed"));
        await Observe(Numbered(1).Then(today, "From committee: Do pass. (Ayes 9. Noes 0.)"));
        await Observe(await Numbered(2).Amended(today.AddDays(-3), Services.GetRequiredService<FileStore>()));
        await Observe(Numbered(3).Then(today.AddDays(-9), "Vetoed by Governor.", "Vetoed"));
        await Do(HearingId.Of("CX15", today.AddDays(20)), new HearingCommand.Observe(
            "Local Government", [new("9 a.m.", "Room 1", "")], [new SeenBill(Id(4), 1, HearingStanding.Set, null)]));
        await By(await Hub.Join("staff", "Staff", null, Duty.Staff), PositionId.Of(Id(5)),
            new PositionCommand.TakeUnderPolicy(new(Position.Oppose, "", ""), "p. 3"));

        await Press(card, "Show all 5");
        await Shows(card, Numbers, "AB 3", "AB 5", "AB 2", "AB 4", "AB 1");
        await Shows(card, Kinds, "Vetoed.", "The league took a position.", "Amended.", "Hearing set.", "Passed in committee.");
        await Shows(card, "li > span:not(:has(b))", "Now also adds Penal Code Section 337o.");
    }

    [Fact]
    public async Task News_stays_through_a_reload_until_it_is_marked_and_only_what_was_shown_is_marked()
    {
        foreach (var number in Enumerable.Range(1, 4))
            await Observe(Numbered(number).Then(today.AddDays(-number), "Ordered to inactive file."));
        string[] first = ["AB 1", "AB 2", "AB 3"];
        await Shows(Render<YourBills>(), Numbers, first);
        var reloaded = Render<YourBills>();
        await Shows(reloaded, Numbers, first);

        await Press(reloaded, "Mark these 3 as read");
        await Shows(reloaded, Numbers, "AB 4");
        await Shows(Render<YourBills>(), Numbers, "AB 4");

        await Press(reloaded, "Undo");
        await Shows(Render<YourBills>(), Numbers, first);

        await Press(reloaded, "Show all 4");
        await Press(reloaded, "Mark as read");
        await Observe(Numbered(7).Then(today.AddDays(-10), "A step that the extract brought late."));
        await Shows(reloaded, Numbers, "AB 7");
    }

    private static BillId Id(int number) => Numbered(number).Number.Id;

    private static async Task Press(IRenderedComponent<YourBills> card, string name)
    {
        await card.WaitForAssertionAsync(() => Assert.Contains(card.FindAll("button"), button => Words(button) == name), Patience);
        await card.InvokeAsync(() => card.FindAll("button").Single(button => Words(button) == name).ClickAsync(new()));
    }

    private Task Observe(BillObservation seen) => Do(seen.Number.Id, new BillCommand.Observe(seen));

    private async Task By<TCommand, TEvent>(MemberId member, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand =>
        Assert.IsType<Outcome.Recorded>(await Hub.Door.Execute(
            Caller.InProcess(member), to, new(Guid.NewGuid().ToString("N")), command, Xunit.TestContext.Current.CancellationToken));
}
