using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Cities;
using CalCities.Collab.Groups;
using CalCities.Collab.Positions;
using CalCities.Collab.Testing;
using CalCities.Collab.Today;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Alerts;

/// <summary>From staff's form to the answer of whoever was asked, on a real hub.</summary>
public sealed class AlertsPageTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private readonly LaterClock clock = new();
    private MemberId staff, davis, ojai;

    private BillId Bill => OwnBill.Number.Id;

    protected override void Exchange(IServiceCollection services) => services.AddSingleton<TimeProvider>(clock)
        .AddSingleton(_ => ActivatorUtilities.CreateInstance<Inbox.MailAnswers>(Hub.Services))
        .AddSingleton(_ => Hub.Services.GetRequiredService<Accounts.IAccountBook>());

    protected override async Task Begin()
    {
        var valley = await Hub.Found("sacramento-valley", "Sacramento Valley", GroupKind.Division);
        var channel = await Hub.Found("channel-counties", "Channel Counties", GroupKind.Division);
        await Register("Davis", "Yolo", valley);
        await Register("Ojai", "Ventura", channel);
        staff = await Hub.Join("staff", "Legislative staff", null, Duty.Staff);
        davis = await Hub.Join("davis", "Mayor", "Davis");
        ojai = await Hub.Join("ojai", "Mayor", "Ojai");
        await Do(Bill, new BillCommand.Observe(OwnBill));
        await Act(staff, PositionId.Of(Bill), new PositionCommand.TakeUnderPolicy(new MotionWords(Position.Support, "", ""), "Urban forests, p. 4"));
        await Hub.CaughtUp();   // the form lists divisions
    }

    [Fact]
    public async Task Single_cities_are_named_as_people_write_them()
    {
        await SignIn(staff);
        var page = Render<AlertsPage>(parameters => parameters.Add(one => one.Bill, Bill.Value));
        await page.WaitForElementAsync(".boxes input", Patience);

        await Type(page, "#ask-cities", "City of Davis, CA; the city of ojai");

        await Shows(page, "fieldset + p", "This goes to 2 people.");
    }

    [Fact]
    public async Task One_box_chooses_all_member_cities()
    {
        await SignIn(staff);
        var page = Render<AlertsPage>(parameters => parameters.Add(one => one.Bill, Bill.Value));
        await page.WaitForElementAsync(".boxes input", Patience);

        await page.InvokeAsync(() => page.Find("fieldset > .check input").ChangeAsync(true));

        await Shows(page, "fieldset + p", "This goes to 2 people.");
    }

    [Fact, OwnHub]
    public async Task Calls_are_asked_only_of_those_whose_legislator_sits_on_the_committee()
    {
        foreach (var command in Hearings.SomeCommittee.Commands)
            await Do(Legislators.LegislatureId.California, command);
        await SignIn(staff);
        var page = Render<AlertsPage>(parameters => parameters.Add(one => one.Bill, Bill.Value));
        await page.WaitForElementAsync(".boxes input", Patience);

        await Type(page, "#ask-for", "call/CX15");
        await Type(page, "#ask-cities", "Davis, Ojai");

        await Shows(page, "fieldset + p", "This goes to one person. It leaves out 1 whose legislators don’t vote there.");
    }

    [Fact]
    public async Task A_new_deadline_asks_before_it_replaces_the_one_that_a_colleague_set_meanwhile()
    {
        var due = California.At(California.Day(TestClock.Now).AddDays(3), new(17, 0));
        await Act(staff, AlertId.Of(Bill), new AlertCommand.Call("Write.", due, ["Davis"], [new(davis, "")]));
        await SignIn(staff);
        var page = Render<AlertsPage>(parameters => parameters.Add(one => one.Bill, Bill.Value));
        await page.WaitForElementAsync("#due-time-1", Patience);
        await Act(staff, AlertId.Of(Bill), new AlertCommand.SetDeadline(1, due.AddDays(1)));
        await Shows(page, "#alert-1 + p b", California.DateAndTime(due.AddDays(1)));

        await page.InvokeAsync(() => page.Find("form:has(#due-time-1)").Submit());
        await Shows(page, ".saved-version", $"Saved now: {California.DateAndTime(due.AddDays(1))}");
        await page.InvokeAsync(() => page.Find("form:has(#due-time-1)").Submit());

        await Shows(page, "#alert-1 + p b", California.DateAndTime(due));
    }

    [Fact, Everyday, OwnHub]
    public async Task Staff_ask_a_division_whoever_is_asked_answers_and_staff_see_it_by_division()
    {
        await SignIn(staff);
        var page = Render<AlertsPage>(parameters => parameters.Add(one => one.Bill, Bill.Value));
        await page.WaitForElementAsync(".boxes input", Patience);
        await Type(page, "#ask-for", "other");
        await Type(page, "#ask-what", "Call your senator.");
        await Type(page, "#ask-day", TestClock.Now.AddDays(9).ToString("yyyy-MM-dd", System.Globalization.CultureInfo.InvariantCulture));
        await Type(page, "#ask-subject", "Trees need you");
        await Shows(page, "[aria-label=Preview] b", "Trees need you");
        await page.InvokeAsync(() => page.Find("[aria-label=Preview] button").Click());
        await Shows(page, "[aria-label=Preview] [role=status]",
            "No test was sent, because your account has no email address. An admin can add one.");
        await Type(page, "#ask-cities", "Ojia");
        await page.WaitForAssertionAsync(() => Assert.Contains("No member city is named Ojia. Check the spelling.", page.Markup, StringComparison.Ordinal), Patience);
        await Type(page, "#ask-cities", "");
        await page.InvokeAsync(() => page.FindAll("label.check").Single(label => Words(label) == "Sacramento Valley").QuerySelector("input")!.Change(true));
        await page.WaitForAssertionAsync(() => Assert.Contains("This goes to one person.", page.Markup, StringComparison.Ordinal), Patience);
        Assert.Empty(page.FindAll("details[open]"));   // a list that opened by itself would push the others from under the finger
        await page.InvokeAsync(() => page.Find("form").Submit());
        await Shows(page, "caption", "Responses by division: 0 of 1");

        await Hub.CaughtUp();
        await SignIn(ojai);
        var other = Render<TodayPage>();
        await Shows(other, "[aria-labelledby=conversations] .empty", "Your groups have no discussions yet.");
        await Shows(other, ".queue .empty", "Nothing needs you right now.");
        await SignIn(davis);
        var today = Render<TodayPage>();
        await Shows(today, ".queue li b", "AB 9001: Street trees: grants");
        var bell = Render<Inbox.Bell>();
        await Shows(bell, ".bell .count", "1");
        await Shows(Render<Inbox.InboxPage>(), ".queue li b", "AB 9001: Street trees: grants");
        var asked = Render<AlertsPage>(parameters => parameters.Add(one => one.Bill, Bill.Value));
        await asked.WaitForElementAsync(".choice button", Patience);
        Assert.Empty(asked.FindAll("table, #ask-what"));
        Assert.All(asked.FindAll(".choice button"), button => Assert.Equal("false", button.GetAttribute("aria-pressed")));
        await asked.InvokeAsync(() => asked.FindAll(".choice button").Single(button => Words(button) == "Called").Click());
        await Shows(asked, ".choice [aria-pressed=true]", "Called");   // only once it is recorded

        await Shows(page, "tbody tr", "Sacramento Valley 1 0 1 0 0");
        await Shows(today, ".queue li", "This no longer needs you.");
        await Shows(bell, ".bell", "Inbox");
    }

    [Fact, OwnHub]
    public async Task Of_a_group_its_guests_its_clerk_and_officials_of_cities_that_left_the_league_are_not_asked()
    {
        var eq = await Hub.Found("eq", "Environmental Quality");
        foreach (var (who, role) in new[]
                 {
                     (davis, Role.Member), (ojai, Role.Member),
                     (await Hub.Join("speaker", "Forester", null), Role.Guest), (await Hub.Join("clerk", "City Clerk", "Davis"), Role.Clerk), (await Hub.Join("partner", "Partner", null), Role.Partner),
                 })
            await Do(eq, new GroupCommand.FillSeat(who, role));
        await Do(CityId.OfName("Ojai"), new CityCommand.Withdraw(new(2021, 1, 1)));
        await Hub.CaughtUp();

        var audience = new AlertAudience(Hub.Services.GetRequiredService<GroupQueries>(), Hub.Services.GetRequiredService<CityQueries>(), Hub.Services.GetRequiredService<MemberQueries>());
        Assert.Equal(["davis", "partner"], (await audience.Of(new HashSet<GroupId> { eq }, new HashSet<CityId>())).Members.Select(asked => asked.Member.Value));
    }

    /// <summary>The list is one for all of the member's pages, and no notice comes when a deadline passes.</summary>
    [Fact, OwnHub]
    public async Task After_the_deadline_Today_asks_no_more()
    {
        await Act(staff, AlertId.Of(Bill), new AlertCommand.Call("Call your senator.", clock.GetUtcNow().AddDays(3), ["Davis"], [new(davis, "Sacramento Valley")]));
        await Hub.CaughtUp();
        await SignIn(davis);
        await Shows(Render<TodayPage>(), ".queue li b", "AB 9001: Street trees: grants");

        clock.Later = TimeSpan.FromDays(4);

        var today = Render<TodayPage>();
        await Shows(today, "[aria-labelledby=conversations] .empty", "Your groups have no discussions yet.");
        await Shows(today, ".queue .empty", "Nothing needs you right now.");
    }

    [Fact]
    public async Task Nobody_is_asked_while_the_position_is_stale_and_the_form_says_what_would_work()
    {
        await Do(Bill, new BillCommand.Observe(OwnBill with
        {
            AsOf = OwnBill.AsOf.AddDays(30),
            Versions = [new BillVersion("20250AB900198AMD", 98, new(2025, 4, 2), "Amended Assembly", "Street trees: grants.",
                "Majority", false, true, false, false, false), .. OwnBill.Versions!.Value],
        }));
        await SignIn(staff);
        var page = Render<AlertsPage>(parameters => parameters.Add(one => one.Bill, Bill.Value));

        await Shows(page, "[aria-labelledby=ask] .stale", AlertRefusals.Stale.Sentence);
        Assert.Empty(page.FindAll("#ask-what"));
    }

    [Fact]
    public async Task Staff_are_warned_of_an_alert_that_is_due_after_the_comments_and_move_its_deadline()
    {
        var (rule, today) = (new BillId("202520260RULE1"), California.Day(TestClock.Now));
        var (early, closes) = (today.AddDays(5), California.At(today.AddDays(10), new(17, 0)));
        await Act(staff, rule, new BillCommand.Enter(rule.Number!, "Packaging", new("CalRecycle", "", closes, "")));
        await Act(staff, PositionId.Of(rule), new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "Waste, p. 2"));
        await Act(staff, AlertId.Of(rule), new AlertCommand.Call("Write.", closes.AddDays(1), ["Davis"], [new(davis, "")]));
        await SignIn(staff);
        var page = Render<AlertsPage>(parameters => parameters.Add(one => one.Bill, rule.Value));
        const string Form = "form[aria-label='Change when alert 1 is due']";
        await Shows(page, $"{Form} .warns", $"That is too late: comments are due {California.DateAndTime(closes)}");

        await Type(page, "#due-day-1", early.ToString("O", System.Globalization.CultureInfo.InvariantCulture));
        await page.InvokeAsync(() => page.Find(Form).SubmitAsync());

        await Shows(page, $"{Form} .warns");
        await page.WaitForAssertionAsync(
            () => Assert.Equal(early, California.Day(page.FindComponent<ChangeAlertDeadline>().Instance.Alert.Due)), Patience);
    }

    private async Task Register(string name, string county, GroupId division)
    {
        var city = CityId.OfName(name);
        await DoOnce(city, new CityCommand.Register(name, county, division));
        await DoOnce(city, new CityCommand.Admit(new(2020, 1, 1)));
    }

    private async Task Act<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand =>
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(by), to, new CommandId(Guid.NewGuid().ToString("N")), command, Xunit.TestContext.Current.CancellationToken));

    private static Task Type(IRenderedComponent<AlertsPage> page, string field, string value) => page.InvokeAsync(() => page.Find(field).Change(value));
}
