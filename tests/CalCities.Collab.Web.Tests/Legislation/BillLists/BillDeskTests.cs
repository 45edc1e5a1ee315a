using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Contributions;
using CalCities.Collab.Letters;
using CalCities.Collab.Positions;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using MudBlazor.Services;

namespace CalCities.Collab.BillLists;

public sealed class BillDeskTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private static readonly BillNumber Again = new("20272028", 0, "AB", 12);

    private MemberId analyst;

    private BillListId List => new(Own["ours"]);

    protected override void Exchange(IServiceCollection services)
    {
        JSInterop.Mode = JSRuntimeMode.Loose;
        services.AddMudServices().AddSingleton(PageLibraries.Rights);
    }

    protected override async Task Begin()
    {
        analyst = await Hub.Join("analyst", "Analyst", "Davis");
        await DoOnce(SomeBills.Number.Id, new BillCommand.Observe(SomeBills.Observed));
        await Send(new BillListCommand.Create("Ours", Sharing.With(new CityId("davis"))));
        await Send(new BillListCommand.Add([new(SomeBills.Number.Id) { Tags = ["trees"], Note = "Ask Parks" }]));
        await Hub.CaughtUp();
        await SignIn(analyst);
    }

    [Fact, OwnHub]
    public async Task An_official_who_leaves_the_city_loses_the_list_and_the_note_that_is_open()
    {
        var desk = Render<BillDesk>(page => page.Add(one => one.Query, $"list={List}"));
        await Press(desk, "button[aria-label='Edit AB 9001']");
        await desk.WaitForElementAsync(".mud-dialog textarea", Patience);

        await Do(analyst, new MemberCommand.Describe(null, "Analyst", "Ojai", Duty.None));

        await Shows(desk, "p.card", BillListRefusals.NoSuchList.Sentence);
        await desk.WaitForAssertionAsync(() => Assert.DoesNotContain("Ask Parks", desk.Markup, StringComparison.Ordinal), Patience);
        await Shows(desk, "nav[aria-label=Views] > a", "All", "Following", "Positions", "Priority");
    }

    [Fact]
    public async Task A_bill_that_is_introduced_again_is_offered_and_gets_the_earlier_ones_tags()
    {
        await DoOnce(Again.Id, new BillCommand.Observe(SomeBills.Observed with { Number = Again, Versions = [] }));
        await Hub.CaughtUp();
        var desk = Open("session.tags");

        await Press(desk, "[aria-labelledby='new-session'] button");
        await Shows(desk, "form[aria-label='Similar bills'] li",
            "AB 12 (2027–28, Primero): Street trees: grants. Like AB 9001 (2025–26, Primero): Street trees: grants.");
        await desk.InvokeAsync(() => desk.Find("form[aria-label='Similar bills']").Submit());

        await Shows(desk, "tbody tr", "Select AB 12 AB 12 2027–28 trees Edit");
        await desk.InvokeAsync(() => desk.Find(".tracked label.check input").Change(true));
        await Shows(desk, "tbody tr", "Select AB 12 AB 12 2027–28 trees Edit", "Select AB 9001 AB 9001 2025–26 trees Edit");
    }

    [Fact, OwnHub]
    public async Task A_bill_of_an_earlier_session_comes_with_its_position_when_it_is_asked_for()
    {
        var staff = await Hub.Join("staff", "Staff", null, Duty.Staff);
        await Hub.Dispatcher.Execute(staff, PositionId.Of(SomeBills.Number.Id), new("take"),
            new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "p. 1"), Xunit.TestContext.Current.CancellationToken);
        await DoOnce(Again.Id, new BillCommand.Observe(SomeBills.Observed with { Number = Again, Versions = [] }));
        await Send(new BillListCommand.Add([new(Again.Id)]));
        await Hub.CaughtUp();
        var desk = Open("league");
        await Shows(desk, "tbody tr", "Select AB 12 AB 12 Edit");

        await desk.InvokeAsync(() => desk.Find(".tracked label.check input").Change(true));

        await Shows(desk, "tbody tr", "Select AB 12 AB 12 Edit", "Select AB 9001 AB 9001 Support Edit");
    }

    [Theory]
    [InlineData("Analyst, Davis", false)]
    [InlineData("Our analyst", true)]
    public async Task An_owner_comes_in_by_the_name_that_an_export_gives_and_another_name_is_asked_about(string owner, bool isAsked)
    {
        await DoOnce(Again.Id, new BillCommand.Observe(SomeBills.Observed with { Number = Again, Versions = [] }));
        await Hub.CaughtUp();
        var desk = Open("owner");
        await desk.WaitForAssertionAsync(() => Assert.NotEmpty(desk.FindComponent<AddBills>().Instance.Owners), Patience);

        await desk.InvokeAsync(() => desk.Find("#numbers").ChangeAsync($"Bill\tSession\tOwner\nAB 12\t2027–28\t{owner}"));
        await desk.InvokeAsync(() => desk.Find("form[aria-label='Add bills']").SubmitAsync());
        if (isAsked)
            await desk.InvokeAsync(() => desk.Find("#question-0").ChangeAsync(analyst.Value));
        await desk.InvokeAsync(() => desk.Find("form[aria-label='Bills to add']").SubmitAsync());

        await Shows(desk, "tbody tr", "Select AB 12 AB 12 Analyst, Davis Edit");
    }

    [Fact, OwnHub]
    public async Task The_table_has_the_position_that_the_city_recorded_and_says_when_the_bill_was_replaced()
    {
        var (bill, staff) = (SomeBills.Number.Id, await Hub.Join("staff", "Staff", null, Duty.Staff));
        var cancel = Xunit.TestContext.Current.CancellationToken;
        await Hub.Dispatcher.Execute(staff, PositionId.Of(bill), new("take"),
            new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "p. 1"), cancel);
        await Hub.CaughtUp();
        var desk = Open("league.position");
        await Shows(desk, "tbody tr", "Select AB 9001 AB 9001 Support Edit");

        await Hub.Dispatcher.Execute(analyst, CityLettersId.Of(new("davis"), bill), new("apart"),
            new LetterCommand.StandApart(new(Position.Oppose, "", ""), new(AuthorityKind.Council, new(2025, 3, 4))), cancel);
        await Shows(desk, "tbody tr", "Select AB 9001 AB 9001 Support Oppose Edit");

        await Send(new BillListCommand.Edit([bill]) { Position = new(Position.Watch) });
        await Shows(desk, "td[data-label='Our position']", "Oppose (our list says Watch)");

        var gutted = SomeBills.Observed.Versions!.Value[0] with
        {
            Id = "20250AB900198AMD",
            Order = 98,
            Date = California.Day(TestClock.Now).AddDays(1),
            Subject = "Gambling: sweepstakes.",
        };
        await Do(bill, new BillCommand.Observe(SomeBills.Observed with
        {
            AsOf = new(2025, 6, 1),
            Subject = gutted.Subject,
            Versions = SomeBills.Observed.Versions.Value.Add(gutted),
        }));
        await Shows(desk, "tbody tr", "Select AB 9001 AB 9001 Support (the bill was replaced since) Watch Edit");
    }

    [Fact]
    public async Task A_lists_table_and_its_report_link_keep_to_the_search_and_the_filter()
    {
        BillNumber[] more = [SomeBills.Number with { Number = 21 }, SomeBills.Number with { Number = 22 }];
        foreach (var number in more)
            await DoOnce(number.Id, new BillCommand.Observe(SomeBills.Observed with { Number = number, Versions = [] }));
        await Send(new BillListCommand.Add([.. more.Select(number => new NewBill(number.Id))]));
        await Hub.CaughtUp();
        var whole = Open("bill");
        await Shows(whole, "td a", "AB 21", "AB 22", "AB 9001");
        Assert.Equal($"/bills/desk/report?list={List}", ReportOf(whole));

        await whole.InvokeAsync(() => whole.Find("#filter").InputAsync("ab 22"));
        Assert.Equal($"/bills/desk/report?list={List}&bills=202520260-AB22", ReportOf(whole));

        await DisposeComponentsAsync();
        var searched = Render<BillDesk>(page => page.Add(one => one.Query, $"q=AB21&list={List}"));
        await Shows(searched, "td a", "AB 21");
        Assert.Equal($"/bills/desk/report?view=%3Fq%3DAB21%26list%3D{List}", ReportOf(searched));

        static string? ReportOf(IRenderedComponent<BillDesk> desk) => desk.Find("a[href*=report]").GetAttribute("href");
    }

    private IRenderedComponent<BillDesk> Open(string columns)
    {
        Services.GetRequiredService<NavigationManager>().NavigateTo($"/bills/desk?columns={columns}");
        return Render<BillDesk>(page => page.Add(one => one.Query, $"list={List}"));
    }

    private static async Task Press(IRenderedComponent<BillDesk> desk, string selector)
    {
        await desk.WaitForElementAsync(selector, Patience);
        await desk.InvokeAsync(() => desk.Find(selector).Click());
    }

    private async Task Send(BillListCommand command) => Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(
        Caller.InProcess(analyst), List, new(Guid.NewGuid().ToString("N")), command, Xunit.TestContext.Current.CancellationToken));
}
