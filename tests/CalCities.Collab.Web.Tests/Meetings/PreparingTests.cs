using Bunit;
using CalCities.Collab.Dockets;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Preparing.Scheduling;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

/// <summary>A year's meetings, the usual items, excused absences and the attendance that follows from them.</summary>
public sealed class PreparingTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private static readonly Place Hall = new("City Hall", "", "", "", true);
    private static readonly DateTimeOffset Soon = TestClock.Now.AddDays(30);

    private GroupId eq;
    private MemberId chair, ana, clerk;

    private MeetingId May => new(Own["may"]);
    private MeetingId June => new(Own["june"]);
    private static CancellationToken Cancel => Xunit.TestContext.Current.CancellationToken;

    protected override async Task Begin()
    {
        eq = await Hub.Found(Own["eq"], "Environmental Quality");
        chair = await Hub.Join(Own["chair"], "Mayor", "Davis", seats: (eq, Role.Chair));
        ana = await Hub.Join(Own["ana"], "Mayor", "Arcata", seats: (eq, Role.Member));
        clerk = await Hub.Join("clerk", "Clerk", null, Duty.Clerk);
    }

    [Fact, OwnHub]
    public async Task A_year_is_previewed_changed_and_scheduled_once_however_often_it_is_pressed_and_the_docket_goes_to_its_first_meeting()
    {
        var board = await Hub.Found("board", "Board of Directors", GroupKind.Board);
        await Act(clerk, new("board"), new MeetingCommand.Schedule(board, "Retreat", false, At(5, 28, 11), Hall));
        await Hub.ByRule<DocketCommand, DocketEvent>("test", DocketId.Of(eq), "enter", new DocketCommand.Enter("waiting", Item("Waiting")));
        await Hub.CaughtUp();
        var (page, otherTab) = (await Quarterly(), await Quarterly());
        await Shows(page, ".date b", "February meeting", "May meeting", "August meeting", "November meeting");
        await Shows(page, ".date .warning", "⚠ Board of Directors meets at 11:00 a.m.", "⚠ This is a state holiday.");

        foreach (var tab in new[] { page, otherTab })
        {
            await Enter(tab, ".date:nth-child(2) [type=checkbox]", false);
            await Enter(tab, "#series-day-4", "2099-01-15");
            await Enter(tab, ".date:nth-child(4) [type=time]", "13:30:00");
        }

        await Task.WhenAll(Submit(page), Submit(otherTab), Submit(page));
        await Hub.CaughtUp();
        await Submit(page);

        await Shows(page, "section > [role=status]", "All of these meetings were already scheduled.");
        var rows = await Meetings();
        Assert.Equal([("January meeting", At(1, 15, 13).AddMinutes(30)), ("February meeting", At(2, 26)), ("August meeting", At(8, 27))],
            rows.Select(row => (row.Title, row.Starts)));
        await Shows(Open(rows[0].Meeting), "li.item > p", "1. Waiting");
    }

    [Fact]
    public async Task A_year_with_a_past_date_schedules_nothing_and_a_canceled_meeting_can_be_scheduled_again()
    {
        var page = await Quarterly();
        await Enter(page, "#series-day-3", "2001-08-01");
        await Submit(page);
        await Shows(page, "#series-day-3-error", "Enter a future date, or uncheck this meeting.");
        Assert.Empty(await Meetings());

        await Enter(page, "#series-day-3", "2099-08-27");
        await Submit(page);
        await Shows(page, "section > [role=status]", "Scheduled 4 meetings.");
        await Act(chair, (await Meetings())[1].Meeting, new MeetingCommand.Cancel("A mistake"));
        await Hub.CaughtUp();
        await Shows(page, ".date a", "February meeting", "August meeting", "November meeting");
        await Submit(page);

        await Shows(page, "section > [role=status]", "Scheduled 1 meeting, and skipped 3 already on the calendar.");
    }

    [Fact]
    public async Task The_last_agenda_is_copied_once_with_its_minutes_and_the_standard_items_fill_in_the_rest()
    {
        await HoldMay();
        await Act(clerk, June, new MeetingCommand.Schedule(eq, "June meeting", false, Soon.AddDays(30), Hall));
        await Hub.CaughtUp();
        await SignIn(clerk);
        var (page, minutes) = (Open(June), $"Minutes of {California.Date(TestClock.Now)}");

        await Task.WhenAll(Press(page, "Copy the last agenda"), Press(page, "Copy the last agenda"));
        await Shows(page, "li.item > p", $"1. {minutes}", "2. Reports from cities");
        await Press(page, "Add the standard items");

        await Shows(page, "li.item > p", "1. Welcome and introductions", "2. Public comment", $"3. {minutes}", "4. Reports from cities",
            "5. Staff update", "6. Next meeting");
    }

    [Fact]
    public async Task A_member_sends_regrets_and_the_chair_excuses_them_and_can_undo_it()
    {
        await Act(clerk, June, new MeetingCommand.Schedule(eq, "June meeting", false, Soon, Hall));
        await Hub.CaughtUp();
        await SignIn(ana);
        var page = Open(June);
        await Shows(page, "[aria-labelledby=expected] b", "0 coming, 2 needed");
        await Press(page, "Accept");
        await Shows(page, "[aria-labelledby=expected] b", "1 coming, 2 needed");
        await Press(page, "Decline");
        await Shows(page, "[aria-labelledby=regrets] [aria-pressed=true]", "Decline");
        await Shows(page, "[aria-labelledby=expected] p:not([role])",
            "0 coming, 2 needed. No answer from 1 of 2.", "Can’t attend: Mayor, Arcata", "See the roster");
        await DisposeComponentsAsync();

        await SignIn(chair);
        page = Open(June);
        await Shows(page, "[aria-label=Absences] li", "Mayor, Arcata Sent regrets Excuse Mayor, Arcata");
        await Press(page, "Excuse Mayor, Arcata");
        await Shows(page, "[aria-label=Absences] .chip", "Excused");
        await Press(page, "Undo Mayor, Arcata");
        await Shows(page, "[aria-label=Absences] .chip", "Sent regrets");
    }

    [Fact]
    public async Task The_group_s_page_counts_attendance_and_follows_an_excuse_that_comes_after_the_meeting()
    {
        await HoldMay();
        await Do<GroupCommand, GroupEvent>(eq, new GroupCommand.VacateSeat(ana));
        await Hub.Join("ben", "Mayor", "Biggs", seats: (eq, Role.Member));
        await SignIn(clerk);
        GoTo("tab=people");
        var group = Render<GroupPage>(parameters => parameters.Add(shown => shown.Slug, eq.Value));
        await Shows(group, ".attendance tbody tr", "Mayor, Davis 1 0 0 0", "Mayor, Biggs 0 0 0 0", "Mayor, Arcata (former member) 0 0 0 1");

        var page = Open(May);
        await Shows(page, "#excused option", "Choose …", "Mayor, Arcata");
        await Enter(page, "#excused", ana.Value);
        await page.InvokeAsync(() => page.Find("form[aria-label='Excuse an absence']").SubmitAsync());

        await Shows(group, ".attendance tbody tr:last-child td", "0", "0", "1", "0");
    }

    private static DateTimeOffset At(int month, int day, int hour = 10) => California.At(new(2099, month, day), new(hour, 0));

    private static ItemText Item(string title) => new(ItemKind.Informational, title, null, null, []);

    private static Task Enter<T>(IRenderedComponent<T> page, string selector, object value) where T : IComponent =>
        page.InvokeAsync(() => page.Find(selector).ChangeAsync(new ChangeEventArgs { Value = value }));

    private static Task Submit(IRenderedComponent<NewMeetingPage> page) => page.InvokeAsync(() => page.Find("form").SubmitAsync());

    private static async Task Press(IRenderedComponent<MeetingPage> page, string name)
    {
        await page.WaitForAssertionAsync(() => Assert.Single(page.FindAll("button"), button => Words(button) == name), Patience);
        await page.InvokeAsync(() => page.FindAll("button").Single(button => Words(button) == name).ClickAsync(new()));
    }

    private IRenderedComponent<MeetingPage> Open(MeetingId meeting) =>
        Render<MeetingPage>(parameters => parameters.Add(shown => shown.Id, meeting.Value));

    /// <summary>The fourth Thursday of every third month from February 2099, at ten.</summary>
    private async Task<IRenderedComponent<NewMeetingPage>> Quarterly()
    {
        await SignIn(chair);
        var page = Render<NewMeetingPage>();
        await Shows(page, "#group option", "Environmental Quality");
        await Enter(page, "#meeting-title", "February meeting");
        await Enter(page, "#meeting-address", Hall.Address);
        await Enter(page, "#meeting-repeat", nameof(Repeat.Quarterly));
        await Enter(page, "#meeting-day", "2099-02-26");
        await Enter(page, "#meeting-time", "10:00:00");
        return page;
    }

    private async Task<IReadOnlyList<MeetingRow>> Meetings()
    {
        await Hub.CaughtUp();
        return (await Hub.Services.GetRequiredService<MeetingQueries>().Of(eq, Cancel)).Rows;
    }

    private Task HoldMay() => Act(chair, May, new MeetingCommand.Schedule(eq, "May meeting", false, Soon, Hall),
        new MeetingCommand.AddItem(Item("Reports from cities")), new MeetingCommand.OpenRoll(eq),
        new MeetingCommand.CheckIn(chair, chair, false), new MeetingCommand.CallToOrder(), new MeetingCommand.Adjourn());

    private async Task Act(MemberId who, MeetingId meeting, params MeetingCommand[] commands)
    {
        foreach (var command in commands)
            Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(who, meeting, new(Guid.NewGuid().ToString("N")), command, Cancel));
    }
}
