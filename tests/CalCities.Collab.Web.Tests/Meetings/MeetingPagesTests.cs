using Bunit;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Floor.Alerts;
using CalCities.Collab.Meetings.Floor.Watching;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Preparing.Scheduling;
using CalCities.Collab.Testing;
using CalCities.Collab.Today;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

/// <summary>The list of meetings, and the page on which one is scheduled.</summary>
public sealed class MeetingPagesTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private static readonly DateTimeOffset Soon = TestClock.Now.AddDays(30);

    private readonly LaterClock clock = new();
    private GroupId eq;
    private MemberId chair, member, clerk;

    protected override void Exchange(IServiceCollection services) => services.AddSingleton<TimeProvider>(clock);

    protected override async Task Begin()
    {
        eq = await Hub.Found(Own["eq"], "Environmental Quality");
        chair = await Hub.Join(Own["chair"], "Mayor", "Davis", seats: (eq, Role.Chair));
        member = await Hub.Join(Own["member"], "Mayor", "Arcata", seats: (eq, Role.Member));
        clerk = await Hub.Join("clerk", "Clerk", null, Duty.Clerk);
    }

    [Fact, OwnHub]
    public async Task The_list_says_what_a_meeting_is_and_shows_those_under_way_those_to_come_and_those_past()
    {
        await SignIn(member);
        GoTo("tab=all");
        var page = Render<MeetingsPage>();
        await Shows(page, ".empty", "No meeting is scheduled. A chair or clerk can schedule one.");
        Assert.Empty(page.FindAll("a[href='/meetings/new']"));

        await Act(clerk, new(Own["june"]), new MeetingCommand.Schedule(eq, "June meeting", false, Soon, Hall));
        await Act(clerk, new("may"), new MeetingCommand.Schedule(eq, "May meeting", false, Soon.AddDays(1), Hall));
        await Act(clerk, new("may"), new MeetingCommand.OpenRoll(eq));
        await Act(clerk, new("april"), new MeetingCommand.Schedule(eq, "April meeting", true, Soon.AddDays(-2), Hall));
        await Act(clerk, new("april"), new MeetingCommand.Cancel("No quorum is to be had."));
        await Hub.CaughtUp();

        await Shows(page, "ul[aria-label='Current and upcoming'] b", "May meeting", "Canceled: April meeting", "June meeting");
        await Shows(page, "ul[aria-label='Current and upcoming'] .chip", "Roll open");
        Assert.All(page.FindAll("li .small"), line => Assert.Contains(".m. Pacific time", line.TextContent, StringComparison.Ordinal));
        GoTo("tab=mine");
        await Shows(page, "#coming + ul b", "May meeting", "Canceled: April meeting", "June meeting");
        GoTo("tab=past");
        await Shows(page, "#past + .empty", "Your groups have no past meetings yet.");

        clock.Later = TimeSpan.FromDays(30);
        await Shows(Render<MeetingsPage>(), "#past + ul b", "Canceled: April meeting");
    }

    [Fact]
    public async Task The_room_s_screen_says_that_its_meeting_is_cancelled()
    {
        await Act(clerk, new(Own["june"]), new MeetingCommand.Schedule(eq, "June meeting", false, Soon, Hall));
        await Act(clerk, new(Own["june"]), new MeetingCommand.Cancel("No quorum is to be had."));
        await SignIn(member);

        await Shows(Render<ScreenPage>(parameters => parameters.Add(shown => shown.Id, Own["june"])),
            ".stage p", "This meeting is canceled.");
    }

    [Fact]
    public async Task Who_keeps_no_meetings_learns_whom_to_ask()
    {
        await SignIn(member);

        await Shows(Render<NewMeetingPage>(), ".empty", "Meetings are scheduled by a group’s chair, vice chair or clerk, and by league staff. Ask one of them.");
    }

    [Fact]
    public async Task A_meeting_without_a_time_or_in_the_past_is_refused_with_what_was_typed_kept_and_one_in_time_is_opened()
    {
        await Hub.CaughtUp();
        await SignIn(chair);
        var page = Render<NewMeetingPage>();
        await Shows(page, "#group option", "Environmental Quality");

        await page.InvokeAsync(() => page.Find("#meeting-title").ChangeAsync(new ChangeEventArgs { Value = "July meeting" }));
        await page.InvokeAsync(() => page.Find("#meeting-address").ChangeAsync(new() { Value = "1400 K Street, Sacramento" }));
        await page.InvokeAsync(() => page.Find("form").SubmitAsync());
        await Shows(page, "[role=alert]", "Enter the meeting’s date and start time.");

        await page.InvokeAsync(() => page.Find("#meeting-day").ChangeAsync(new ChangeEventArgs { Value = "2001-07-01" }));
        await page.InvokeAsync(() => page.Find("#meeting-time").ChangeAsync(new ChangeEventArgs { Value = "10:00:00" }));
        await page.InvokeAsync(() => page.Find("form").SubmitAsync());
        await Shows(page, "[role=alert]", MeetingRefusals.InThePast.Sentence);
        Assert.Equal("July meeting", page.Find("#meeting-title").GetAttribute("value"));

        await page.InvokeAsync(() => page.Find("#meeting-day").ChangeAsync(new ChangeEventArgs { Value = "2099-07-01" }));
        await page.InvokeAsync(() => page.Find("form").SubmitAsync());
        await page.WaitForAssertionAsync(() => Assert.Matches("/meetings/m-[0-9a-f]{16}$", Services.GetRequiredService<NavigationManager>().Uri), Patience);
    }

    [Fact]
    public async Task An_item_that_someone_else_has_changed_meanwhile_is_not_written_over_and_what_was_typed_stays()
    {
        var june = new MeetingId(Own["june"]);
        await Act(clerk, june, new MeetingCommand.Schedule(eq, "June meeting", false, Soon, Hall));
        await Act(clerk, june, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Solid waste", null, null, [])));
        await SignIn(chair);
        var page = Render<MeetingPage>(parameters => parameters.Add(shown => shown.Id, Own["june"]));
        await Shows(page, "li.item > p", "1. Solid waste");
        await page.InvokeAsync(() => page.Find("li.item button").Click());
        await page.InvokeAsync(() => page.Find("#item-1-title").Change("Solid waste and fees"));

        await Act(clerk, june, new MeetingCommand.ChangeItem(1, new ItemText(ItemKind.Action, "Solid waste and rates", null, null, [])));
        await Shows(page, "li.item > p", "1. Solid waste and rates");
        await page.InvokeAsync(() => page.Find("li.item form").SubmitAsync());

        await Shows(page, "li.item .saved-version", "Saved now: Solid waste and rates (Action)");
        Assert.Equal(Edits.SavedMeanwhile.Sentence, page.Find("li.item [role=alert]").TextContent);
        Assert.Equal("Solid waste and fees", page.Find("#item-1-title").GetAttribute("value"));

        await page.InvokeAsync(() => page.Find("li.item form").SubmitAsync());
        await Shows(page, "li.item > p", "1. Solid waste and fees");
    }

    [Fact]
    public async Task Who_comes_while_a_vote_is_open_checks_in_above_the_ballot_and_is_led_to_it_until_they_have_voted()
    {
        var june = await Debated();
        await Act(chair, june, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        await Act(member, june, new MeetingCommand.Leave(member));
        await Hub.CaughtUp();
        await SignIn(member);
        await Shows(Render<TodayPage>(), ".card.urgent .chip, .card.urgent a", "Vote paused", "Vote: June meeting");

        var page = Render<MeetingPage>(parameters => parameters.Add(shown => shown.Id, Own["june"]));
        await Shows(page, ".member-floor > .card.due h2", "Check in");
        Assert.Empty(page.FindAll(".to-ballot"));
        await page.InvokeAsync(() => page.Find(".member-floor .due .btn.primary").ClickAsync(new()));
        await Shows(page, ".member-floor > [role=status]", "You are checked in.");
        JSInterop.VerifyFocusAsyncInvoke();
        Assert.Equal($"/meetings/{june}#ballot", page.Find(".to-ballot").GetAttribute("href"));

        await Act(member, june, new MeetingCommand.Cast(1, member, Choice.Yes, 1));
        await page.WaitForAssertionAsync(() => Assert.Empty(page.FindAll(".to-ballot")), Patience);
    }

    [Fact]
    public async Task Every_other_page_has_a_strip_for_her_live_meeting_which_calls_her_to_an_open_vote_until_she_has_voted()
    {
        var june = await Debated();
        await SignIn(member);
        var elsewhere = Render<LiveStrip>(parameters => parameters.Add(strip => strip.Here, "/bills?q=water"));
        var link = $"a[href='/meetings/{june}']";
        await Shows(elsewhere, $"{link} .go", "Return");

        await Act(chair, june, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        await Shows(elsewhere, $"a[href='/meetings/{june}#ballot'][data-tab-title='Vote now'] b", "June meeting", "Vote now");
        await Shows(elsewhere, "[aria-live]", "Vote now: June meeting");
        elsewhere.Render(parameters => parameters.Add(strip => strip.Here, $"/meetings/{june}"));
        await Shows(elsewhere, "a");
        elsewhere.Render(parameters => parameters.Add(strip => strip.Here, $"/meetings/{june}/record"));
        await Shows(elsewhere, ".go", "Vote now");

        await Act(member, june, new MeetingCommand.Cast(1, member, Choice.Yes, 1));
        await Shows(elsewhere, $"{link} .go", "Return");
    }

    [Theory]
    [InlineData("AB{0}")]
    [InlineData("A.B. {0}")]
    [InlineData("a. b. no. {0}")]
    [InlineData("\u200BAB–{0}\u00A0(Author)")]
    public async Task An_agenda_takes_a_bill_in_any_spelling_and_asks_which_session_when_two_have_its_number(string spelling)
    {
        var (number, typed) = (OwnBill.Number, string.Format(null, spelling, OwnBill.Number.Number));
        await Do(number.Id, new BillCommand.Observe(OwnBill));
        await Act(clerk, new(Own["june"]), new MeetingCommand.Schedule(eq, "June meeting", false, Soon, Hall));
        await SignIn(clerk);
        var page = Render<MeetingPage>(parameters => parameters.Add(shown => shown.Id, Own["june"]));
        await Shows(page, "#keeping", "Prepare the meeting");
        await Add("Trees");
        await Shows(page, "a.line[href^='/bills/']", $"{number} (2025–26)");

        var later = number with { Years = "20272028" };
        await Do(later.Id, new BillCommand.Observe(OwnBill with { Number = later }));
        await Add("Other trees");
        await Shows(page, ".choice b", $"{number} (2027–28)", $"{number} (2025–26)");
        await Shows(page, "a.line[href^='/bills/']", $"{number} (2025–26)");
        await page.InvokeAsync(() => page.Find(".choice input").Change("on"));
        await page.InvokeAsync(() => page.Find("form[aria-label='New item']").SubmitAsync());
        await Shows(page, "a.line[href^='/bills/']", $"{number} (2025–26)", $"{number} (2027–28)");

        async Task Add(string title)
        {
            await Hub.CaughtUp();
            await page.InvokeAsync(() => page.Find("#item-title").Change(title));
            await page.InvokeAsync(() => page.Find("#item-bill").Change(typed));
            await page.InvokeAsync(() => page.Find("form[aria-label='New item']").SubmitAsync());
        }
    }

    [Fact]
    public async Task What_the_clerk_types_of_a_new_item_stays_when_the_chair_calls_to_order()
    {
        var june = await Present();
        await SignIn(clerk);
        var page = Render<MeetingPage>(parameters => parameters.Add(shown => shown.Id, Own["june"]));
        await Choose("Other actions");
        await Choose("Change the agenda");
        await Shows(page, "#keeping", "Prepare the meeting");
        await page.InvokeAsync(() => page.Find("#item-title").Change("Fees"));

        await Act(chair, june, new MeetingCommand.CallToOrder());

        await Shows(page, "#keeping", "Change the agenda");
        Assert.Equal("Fees", page.Find("#item-title").GetAttribute("value"));

        async Task Choose(string name)
        {
            await page.WaitForStateAsync(() => page.FindAll("button").Any(button => Words(button) == name), Patience);
            await page.InvokeAsync(() => page.FindAll("button").Single(button => Words(button) == name).ClickAsync(new()));
        }
    }

    /// <summary>A meeting of the two members, with a motion moved and seconded.</summary>
    private async Task<MeetingId> Debated()
    {
        var june = await Present();
        await Act(chair, june, new MeetingCommand.CallToOrder());
        await Act(chair, june, new MeetingCommand.CallItem(1));
        await Act(clerk, june, new MeetingCommand.MakeMotion(member, MotionKind.Main, new(null, "", "To write")) { SecondedBy = chair });
        await Hub.CaughtUp();
        return june;
    }

    /// <summary>Both are there, and it isn't called to order yet.</summary>
    private async Task<MeetingId> Present()
    {
        var june = new MeetingId(Own["june"]);
        await Act(clerk, june, new MeetingCommand.Schedule(eq, "June meeting", false, Soon, Hall));
        await Act(clerk, june, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Solid waste", null, null, [])));
        await Act(clerk, june, new MeetingCommand.PostAgenda());
        await Act(clerk, june, new MeetingCommand.OpenRoll(eq));
        foreach (var seat in new[] { chair, member })
            await Act(clerk, june, new MeetingCommand.CheckIn(seat, seat, false));
        return june;
    }

    private static Place Hall => new("1400 K Street, Sacramento", "", "", "", true);

    private async Task Act(MemberId who, MeetingId meeting, MeetingCommand command) =>
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(who, meeting, new CommandId(Guid.NewGuid().ToString("N")), command, Xunit.TestContext.Current.CancellationToken));
}
