using System.Globalization;
using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Following;
using CalCities.Collab.Hearings.Week;
using CalCities.Collab.Positions;
using CalCities.Collab.Testing;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using Position = CalCities.Collab.Voting.Position;

namespace CalCities.Collab.Hearings;

/// <summary>Hearings as staff, members and followers meet them, on a real hub.</summary>
public sealed class HearingPagesTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private const string NotListed = "⚠ This committee’s analysis does not list “Support if amended”. "
        + "Such a letter is filed but not listed. League staff haven’t confirmed this for the current session.";

    private static readonly BillId Bill = SomeBills.Number.Id;
    private static readonly DateOnly Day = California.Day(TestClock.Now);
    private static readonly HearingId Today = HearingId.Of("CX15", Day), Later = HearingId.Of("CS75", Day.AddDays(21));
    private readonly LaterClock clock = new();
    private MemberId staff, davis;

    protected override void Exchange(IServiceCollection services) => services.AddSingleton<TimeProvider>(clock).AddWeekOfHearings();

    protected override async Task Begin()
    {
        var eq = await Hub.Found("eq", "Environmental Quality");
        staff = await Hub.Join("staff", "Legislative staff", null, Duty.Staff);
        davis = await Hub.Join("davis", "Mayor", "Davis", seats: (eq, Role.Member));
        await DoOnce(Bill, new BillCommand.Observe(SomeBills.Observed));
        await DoOnce(Today, Seen());
        await Hub.CaughtUp();
    }

    [Fact, OwnHub]
    public async Task The_clock_says_when_to_vote_and_warns_of_a_position_that_the_committee_would_not_list()
    {
        await Do(Later, Seen());
        await Hub.CaughtUp();
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(staff), PositionId.Of(Bill), new("take"), new PositionCommand.TakeUnderPolicy(new(Position.SupportIfAmended, "local control stays", ""), "p. 3")));
        await SignIn(davis);

        var page = Render<HearingsOfBill>(p => p.Add(x => x.Bill, SomeBills.After(SomeBills.Observed)));

        var due = LetterRules.Initial.Of("CS75").DueFor(Later.Day);
        await page.WaitForAssertionAsync(() => Assert.Equal(
            [
                $"Senate CS75 hears it {HearingWords.Day(Later.Day)}.",
                $"Letters due {HearingWords.Due(due)} ·",
                $"Our committee must vote by {HearingWords.Due(LetterRule.VoteBy(due))}",
                "Estimated. Confirm with the committee.",
                NotListed,
            ], page.FindAll(".vote-by p").Select(Words), StringComparer.Ordinal), Patience);
        Assert.Equal([Later.Day, Day], page.FindAll("td.day a").Select(a => new HearingId(a.GetAttribute("href")!.Split('/')[^1]).Day));
    }

    [Fact, OwnHub]
    public async Task Who_chooses_a_position_reads_at_once_that_the_committee_would_not_list_it()
    {
        await Do(Later, Seen());
        await Hub.CaughtUp();
        await SignIn(staff);
        GoTo("do=advise");
        var page = Render<BillPositions>(p => p.Add(x => x.Bill, Bill).Add(x => x.Prints, SomeBills.After(SomeBills.Observed).Prints));
        await page.WaitForElementAsync("#say-position", Patience);
        await page.InvokeAsync(() => page.Find("#say-position").Change("SupportIfAmended"));
        await Shows(page, ".warns:not([role=status])", NotListed);
        await page.InvokeAsync(() => page.Find("#say-position").Change("Support"));
        await Shows(page, ".warns:not([role=status])");
    }

    [Fact, OwnHub]
    public async Task Staff_correct_a_committees_rule_and_open_countdowns_follow_at_once()
    {
        await Do(Later, Seen());
        await Hub.CaughtUp();
        await SignIn(davis);
        var (clock, open) = (Render<VoteBy>(p => p.Add(x => x.Bill, Bill)), Open(Later));
        await clock.WaitForAssertionAsync(() => Assert.Contains(HearingWords.Due(LetterRules.Initial.Of("CS75").DueFor(Later.Day)), clock.Markup, StringComparison.Ordinal), Patience);
        await open.WaitForElementAsync("a[href='/hearings/letters/CS75']", Patience);
        Assert.Empty(Rule().FindAll("form"));

        await SignIn(staff);
        var page = Rule();
        await page.WaitForElementAsync("form", Patience);
        await page.InvokeAsync(() => page.Find("#rule-day").Change(LetterDay.All.IndexOf(LetterDay.BusinessDaysBefore(2)).ToString(CultureInfo.InvariantCulture)));
        await page.InvokeAsync(() => page.Find("#rule-hour").Change("16:30:00"));
        await page.InvokeAsync(() => page.Find("#rule-page").Change("their page"));
        await page.InvokeAsync(() => page.Find("form").Submit());
        await Shows(page, ".refusal", HearingRefusals.BadRule.Sentence);
        await page.InvokeAsync(() => page.Find("#rule-page").Change("https://shou.senate.ca.gov/letters"));
        await page.InvokeAsync(() => page.Find("form").Submit());

        await Shows(page, "[aria-label='The rule'] b", "2 business days before the hearing, 4:30 p.m");
        var due = HearingWords.Due(California.At(California.BusinessDaysBefore(Later.Day, 2), new(16, 30)));
        await clock.WaitForAssertionAsync(() => Assert.Contains(due, clock.Markup, StringComparison.Ordinal), Patience);
        await open.WaitForAssertionAsync(() => Assert.Contains(due, open.Markup, StringComparison.Ordinal), Patience);

        IRenderedComponent<LetterRulePage> Rule() => Render<LetterRulePage>(p => p.Add(x => x.Committee, "CS75"));
    }

    [Fact, OwnHub]
    public async Task One_press_of_staff_turns_an_estimate_into_a_deadline()
    {
        await Do(Later, Seen());
        await Hub.CaughtUp();
        await SignIn(staff);
        var (clock, page) = (Render<VoteBy>(p => p.Add(x => x.Bill, Bill)), Render<LetterRulePage>(p => p.Add(x => x.Committee, "CS75")));
        await Shows(clock, "a[href='/hearings/letters/CS75']", "Confirm with the committee");
        await Shows(page, "form button", "Confirm for this session");

        await page.InvokeAsync(() => page.Find("form").SubmitAsync());

        await Shows(page, ".chip");
        await Shows(clock, "a[href='/hearings/letters/CS75']");
        Assert.Contains(HearingWords.Due(LetterRules.Initial.Of("CS75").DueFor(Later.Day)), clock.Markup, StringComparison.Ordinal);
    }

    [Fact, OwnHub]
    public async Task The_list_of_committees_says_when_each_takes_letters_and_which_is_a_guess()
    {
        await Do(Bill, new BillCommand.Observe(SomeBills.Observed with { AsOf = SomeBills.Observed.AsOf.AddDays(1), Committees = [new("CX25", "Assembly", "Appropriations"), new("CX15", "Assembly", "Local Government")] }));
        await Hub.CaughtUp();
        await SignIn(davis);

        await Shows(Render<LetterRulesPage>(), "ul[aria-label=Committees] li", "Assembly Appropriations 5 business days before the hearing, noon Estimated", "Assembly Local Government Thursday of the week before the hearing, 5 p.m. Estimated");
    }

    [Fact, OwnHub]
    public async Task Today_counts_down_to_the_last_moment_for_letters()
    {
        var (soon, due) = (HearingId.Of("CS75", Day.AddDays(5)), California.At(Day.AddDays(3), new TimeOnly(17, 0)));
        await Do(soon, Seen());
        foreach (var outcome in new[]
                 {
                     await Hub.Dispatcher.Execute(Caller.InProcess(staff), soon, new("due"), (HearingCommand)new HearingCommand.Arrange(new("", "", "", due, false))),
                     await Hub.Dispatcher.Execute(Caller.InProcess(staff), PositionId.Of(Bill), new("take"), new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "p. 3")),
                 })
            Assert.IsType<Outcome.Recorded>(outcome);
        await Hub.CaughtUp();
        await SignIn(davis);

        var week = Render<HearingsThisWeek>();

        await week.WaitForAssertionAsync(() => Assert.Contains(due, week.FindAll("count-down").Select(shown => DateTimeOffset.Parse(shown.GetAttribute("until")!, CultureInfo.InvariantCulture))), Patience);
    }

    [Fact, OwnHub]
    public async Task A_deadline_that_is_a_guess_says_so_today_and_in_calendars()
    {
        // Five business days before a Monday is the Monday before it.
        var monday = Enumerable.Range(1, 60).Select(Day.AddDays).First(day => day.DayOfWeek == DayOfWeek.Monday && Enumerable.Range(0, 5).All(days => California.IsBusinessDay(day.AddDays(days))));
        var (hearing, due) = (HearingId.Of("CX22", monday.AddDays(7)), $"Letters due {HearingWords.Day(monday)}, 12:00 p.m. (estimated)");
        await Do(hearing, Seen());
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(staff), PositionId.Of(Bill), new("take"), new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "p. 3")));
        await Hub.CaughtUp();
        clock.Later = California.At(monday, new TimeOnly(8, 0)) - TestClock.Now;
        await SignIn(davis);

        await Shows(Render<HearingsThisWeek>(), ".week > li > .small:last-child", $"{due} ·");
        var row = Assert.Single((await Services.GetRequiredService<HearingQueries>().Between(hearing.Day, hearing.Day)).Rows);
        Assert.Equal(due, CalCities.Collab.Calendars.CalendarItem.Of(row, row.Bills, HearingView.Nothing, 1, default).Words);
    }

    [Fact, OwnHub]
    public async Task A_bill_stands_on_Today_while_a_committee_of_ours_can_still_vote_in_time_for_its_letters()
    {
        var (near, far) = (HearingId.Of("CS75", Day.AddDays(27)), HearingId.Of("CS64", Day.AddDays(27)));
        var due = California.At(California.BusinessDaysBefore(Day.AddDays(8), 0), new TimeOnly(17, 0));
        await Do(near, Seen());
        await Do(far, Seen());
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(staff), near, new("due"), (HearingCommand)new HearingCommand.Arrange(new("", "", "", due, false))));
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(staff), PositionId.Of(Bill), new("take"), new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "p. 3")));
        await Hub.CaughtUp();
        await SignIn(davis);

        var week = Render<HearingsThisWeek>();

        await Shows(week, ".week .muted", "Today 1:30 p.m.", $"{HearingWords.Day(near.Day)} 1:30 p.m.");
        await Shows(week, ".week > li:last-child > .small", $"Letters due {HearingWords.Due(due)} ·", $"Our committee must vote by {HearingWords.Due(LetterRule.VoteBy(due))}");
    }

    [Fact, OwnHub]
    public async Task Today_lists_hearings_by_their_days_though_a_later_one_wants_its_letters_first()
    {
        var (first, second) = (HearingId.Of("CS75", Day.AddDays(20)), HearingId.Of("CS64", Day.AddDays(27)));
        foreach (var (hearing, days) in new[] { (first, 7), (second, 1) })
        {
            await Do(hearing, Seen());
            HearingCommand due = new HearingCommand.Arrange(new("", "", "", California.At(Day.AddDays(days), new TimeOnly(17, 0)), false));
            Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(staff), hearing, new("due"), due));
        }

        var support = new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "p. 3");
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(staff), PositionId.Of(Bill), new("take"), support));
        await Hub.CaughtUp();
        await SignIn(davis);

        await Shows(Render<HearingsThisWeek>(), ".week .muted",
            "Today 1:30 p.m.", $"{HearingWords.Day(first.Day)} 1:30 p.m.", $"{HearingWords.Day(second.Day)} 1:30 p.m.");
    }

    [Fact, OwnHub]
    public async Task A_letter_is_asked_for_two_business_days_before_the_day_to_vote_by_whatever_lies_between()
    {
        // Five business days before a Monday is the Monday before it; to be in time, a vote on its letter is on Friday.
        var monday = Enumerable.Range(8, 90).Select(Day.AddDays).First(day => day.DayOfWeek == DayOfWeek.Monday && new[] { -5, -4, -3, 0, 1, 2, 3, 4 }.All(days => California.IsBusinessDay(day.AddDays(days))));
        await Do(HearingId.Of("CX22", monday.AddDays(7)), Seen());
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(staff), PositionId.Of(Bill), new("take"), new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "p. 3")));
        await Hub.CaughtUp();
        await SignIn(davis);

        clock.Later = California.At(monday.AddDays(-5), new TimeOnly(8, 0)) - TestClock.Now;
        await Shows(NeedsYou(), ".queue li b", "AB 9001: Street trees: grants");
    }

    [Fact, OwnHub]
    public async Task What_is_told_of_one_bill_makes_the_hearing_live_for_all_and_no_other_bill_heard()
    {
        var other = SomeBills.Number with { Number = 9002 };
        await Do(other.Id, new BillCommand.Observe(SomeBills.Observed with { Number = other }));
        await Do(Today, new HearingCommand.Observe("", null, [new(other.Id, null, HearingStatus.Set, null)]));
        await Report(other.Id, MomentKind.ItemUp);
        await Hub.CaughtUp();
        await SignIn(davis);

        await Shows(Render<HearingsOfBill>(p => p.Add(x => x.Bill, SomeBills.After(SomeBills.Observed with { Number = other }))), ".going-on .chip", "Live hearing");
        var page = Render<HearingsOfBill>(p => p.Add(x => x.Bill, SomeBills.After(SomeBills.Observed)));
        await Shows(page, "tbody td:last-child", "Today, 1:30 p.m.");
        await Shows(page, ".going-on .empty", "No reports yet.");
    }

    [Fact, OwnHub]
    public async Task Today_says_what_happens_in_a_hearing_that_is_live()
    {
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(staff), PositionId.Of(Bill), new("take"), new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "p. 3")));
        await Report(Bill, MomentKind.RollOpened);
        await Hub.CaughtUp();
        await SignIn(davis);

        await Shows(Render<HearingsThisWeek>(p => p.Add(x => x.IsLive, true)), ".week :is(b, .line.small)", "Assembly Local Government", "Roll opened");
    }

    [Fact, OwnHub]
    public async Task What_a_member_reports_is_marked_until_staff_confirm_it_and_the_official_count_stands_above_it()
    {
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(staff), PositionId.Of(Bill), new("take"), new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "p. 3")));
        await Do(Today, new HearingCommand.Observe("", null, [new(new("202520260AB1"), 99, HearingStatus.Set, null)]));   // still to come
        await Report(Bill, MomentKind.ItemUp);
        await Report(Bill, MomentKind.Passed, davis);
        await Hub.CaughtUp();
        await SignIn(davis);
        var (week, board, page) = (Render<HearingsThisWeek>(p => p.Add(x => x.IsLive, true)), Render<HearingNow>(p => p.Add(x => x.Hearing, Today)), Open(Today));
        await Shows(week, ".chip.live", "Live");
        await Say("Passed (reported, not confirmed)");
        await Report(Bill, MomentKind.Passed);
        await Say("Passed (confirmed by staff)");
        var record = new OfficialRecord(Today, "", [new(Today.Committee, Today.Day, 0, 0, "Do pass", null, 8, 1, 0, true, null)], null);
        await Hub.ByRule("test", Today, "roll", (HearingCommand)new HearingCommand.TakeRecord(Bill, record));
        await Say("Passed 8–1 (official)");

        async Task Say(string word)
        {
            await Shows(week, ".week :is(b, .line.small)", "Assembly Local Government", word);
            await Shows(board, "td", word);
            await Shows(page, "ol.agenda .row > .small", word);
        }
    }

    [Fact, OwnHub]
    public async Task Today_says_how_a_hearing_of_the_day_ended_and_nothing_of_it_the_next_day()
    {
        // Two days back nothing that is reported now makes it live.
        var past = HearingId.Of("CX22", Day.AddDays(-2));
        clock.Later = TimeSpan.FromDays(-2);
        await Do(past, Seen());
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(staff), PositionId.Of(Bill), new("take"), new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "p. 3")));
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(staff), past, new("passed"), (HearingCommand)new HearingCommand.Report(Bill, new(MomentKind.Passed, 9, 4, ""))));
        await Hub.CaughtUp();
        await SignIn(davis);
        var (week, ofBill) = (Render<HearingsThisWeek>(), Render<HearingsOfBill>(p => p.Add(x => x.Bill, SomeBills.After(SomeBills.Observed))));
        await Shows(week, ".week .muted", "Today 1:30 p.m.", $"{Day:ddd} 1:30 p.m.");
        await week.WaitForAssertionAsync(() => Assert.Contains("Passed 9–4 (confirmed by staff)", week.FindAll(".week > li:first-child .line").Select(Words), StringComparer.Ordinal), Patience);
        await Shows(ofBill, "tbody tr:last-child td:last-child", "Passed 9–4 (confirmed by staff)");

        clock.Later = TimeSpan.Zero;
        await Do(Later, Seen());

        await Shows(week, ".week .muted", "Today 1:30 p.m.");
    }

    [Fact]
    public async Task Before_it_is_live_the_page_states_no_hour_no_deadline_and_no_code()
    {
        await SignIn(davis);
        SetRendererInfo(new RendererInfo("Static", isInteractive: false));

        var page = Open(Later);

        var head = Words(page.Find(".page-head"));
        Assert.Equal($"Hearings Senate hearing {HearingWords.Day(Later.Day)} Watch the hearing", head);
    }

    [Fact]
    public async Task A_followed_committee_of_the_Legislature_stands_there_by_its_name()
    {
        await SignIn(davis);
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(davis), FollowingId.Of(davis), new("follow"), new FollowingCommand.Follow(SubjectId.OfCommittee("CX15"))));

        await Shows(Render<FollowedList>(), "ul[aria-label=Followed] .grow", "Assembly Local Government Legislative committee");
    }

    [Fact]
    public async Task The_clock_of_a_rulemaking_runs_to_the_end_of_its_comments()
    {
        var (rule, due) = (new BillNumber("20252026", 0, "RULE", 1), California.At(Day.AddDays(30), new TimeOnly(17, 0)));
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(staff), rule.Id, new("enter"), new BillCommand.Enter(rule, "Small engines", new("Air Resources Board", "2026-07", due, ""))));
        await SignIn(davis);

        var clock = Render<VoteBy>(p => p.Add(x => x.Bill, rule.Id));

        await clock.WaitForAssertionAsync(() => Assert.Equal(
            [$"Comments due {HearingWords.Due(due)} ·"],
            clock.FindAll(".vote-by p").Select(Words), StringComparer.Ordinal), Patience);
    }

    [Fact, OwnHub]
    public async Task A_board_that_was_left_open_overnight_hides_no_hearing_of_the_next_day()
    {
        clock.Later = TimeSpan.FromDays(-1);
        await SignIn(davis);
        var left = Render<HearingsPage>();
        await left.WaitForAssertionAsync(() => Assert.Empty(left.FindAll("[role=status]")), Patience);
        clock.Later = TimeSpan.Zero;

        await Report(Bill, MomentKind.ItemUp);

        await Shows(Render<HearingsPage>(), ".urgent h2", "Live Assembly Local Government");
        await Shows(left, ".urgent h2", "Live Assembly Local Government");
    }

    [Fact]
    public async Task A_day_that_only_the_bills_history_tells_of_stands_among_its_hearings()
    {
        await SignIn(davis);
        var announced = SomeBills.Observed with { History = SomeBills.Observed.History!.Value.Add(SomeBills.Action(2025, 3, 5, 4, "Set for hearing March 12.", "Assembly", "Committee", "CX15", "In Committee Process")) };

        await Shows(Render<HearingsOfBill>(p => p.Add(x => x.Bill, SomeBills.After(announced))), "tbody tr:last-child", "Mar 12, 2025 Assembly Local Government Was set");
    }

    [Fact]
    public async Task A_hearing_says_how_it_ended_for_the_bill_as_soon_as_the_history_tells_it()
    {
        await SignIn(davis);
        var failed = SomeBills.Action(Day.Year, Day.Month, Day.Day, 4, "In committee: Set, first hearing. Failed passage.", "Assembly", "Committee", "CX15", "Failed Passage in Committee");

        await Shows(Render<HearingsOfBill>(p => p.Add(x => x.Bill, SomeBills.After(SomeBills.Observed with { History = SomeBills.Observed.History!.Value.Add(failed) }))), "tbody td:last-child", "Failed (official)");
    }

    [Fact]
    public async Task The_week_lists_hearings_and_one_without_any_says_so()
    {
        await SignIn(davis);
        var page = Render<HearingsPage>();
        await Shows(page, ".hearings .name", "Assembly Local Government");

        Services.GetRequiredService<NavigationManager>().NavigateTo("/hearings?day=2031-01-06");
        await Shows(Render<HearingsPage>(), "p.empty", "No hearing is listed for Mon, Jan 6. Committees announce them a few days ahead, and this list is updated from the Legislature nightly.");
    }

    private static HearingCommand.Observe Seen() => new("", [new("1:30 p.m.", "Room 447", "")], [new(Bill, null, HearingStatus.Set, null)]);

    private async Task Report(BillId bill, MomentKind kind, MemberId? by = null) =>
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(by ?? staff), Today, new CommandId(Guid.NewGuid().ToString("N")), (HearingCommand)new HearingCommand.Report(bill, new(kind, null, null, ""))));

    private IRenderedComponent<HearingReportPage> Open(HearingId id) => Render<HearingReportPage>(p => p.Add(x => x.Id, id.Value));
}
