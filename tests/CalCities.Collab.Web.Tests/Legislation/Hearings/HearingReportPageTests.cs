using System.Globalization;
using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Testing;

namespace CalCities.Collab.Hearings;

/// <summary>The page of one hearing as staff, members and followers meet it. Each test has a committee of its own.</summary>
public sealed class HearingReportPageTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private static readonly BillId Bill = SomeBills.Number.Id;
    private static readonly DateOnly Day = California.Day(TestClock.Now);
    private static int lastCommittee = 30;

    private readonly HearingId hearing = HearingId.Of(FormattableString.Invariant($"CX{Interlocked.Increment(ref lastCommittee)}"), Day);
    private MemberId staff, davis, follower;

    protected override async Task Begin()
    {
        var eq = await Hub.Found("eq", "Environmental Quality");
        staff = await Hub.Join("staff", "Legislative staff", null, Duty.Staff);
        davis = await Hub.Join("davis", "Mayor", "Davis", seats: (eq, Role.Member));
        follower = await Hub.Join("follower", "Council Member", "Danville", Duty.Follower);
        await DoOnce(Bill, new BillCommand.Observe(SomeBills.Observed));
        await Do(hearing, Seen());
        await Hub.CaughtUp();
    }

    [Fact]
    public async Task A_member_reports_with_a_tap_and_staff_confirm_or_take_back()
    {
        await SignIn(davis);
        var room = Open(hearing);
        await Press(room, "Report on AB 9001");
        await Press(room, "Item is up");
        await Shows(room, ".moments b", "Item is up");
        await Shows(room, ".moments .line", "Reported, not confirmed · Mayor, Davis");
        Assert.DoesNotContain(Buttons(room), name => name.StartsWith("Confirm", StringComparison.Ordinal));

        await SignIn(staff);
        var desk = Open(hearing);
        await Press(desk, "Confirm for AB 9001: Item is up");
        await Shows(desk, ".moments [role=status]", "Confirmed.");
        await Shows(room, ".moments .line", "confirmed by staff");
        await Press(desk, "Take back for AB 9001: Item is up");
        await Shows(desk, ".moments [role=status]", "Taken back.");
        // The desk, then what happened with the bill.
        await desk.WaitForAssertionAsync(() => JSInterop.VerifyFocusAsyncInvoke(3), Patience);
        await Shows(room, ".moments del", "Item is up");
        await Shows(room, ".moments .line", "taken back by Legislative staff");
    }

    [Fact]
    public async Task Who_only_follows_reads_along_and_has_no_desk_and_so_has_everyone_before_the_day()
    {
        var later = HearingId.Of(hearing.Committee, Day.AddDays(21));
        await Do(later, Seen());
        await SignIn(follower);
        var page = Open(hearing);
        await Shows(page, "ol.agenda .name", "AB 9001");
        Assert.DoesNotContain(Buttons(page), name => name.StartsWith("Report", StringComparison.Ordinal));

        await SignIn(davis);
        page = Open(later);
        await Shows(page, "ol.agenda .name", "AB 9001");
        Assert.DoesNotContain(Buttons(page), name => name.StartsWith("Report", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_screen_reader_is_told_what_happens_from_now_on_and_nothing_of_before()
    {
        await Report(Bill, MomentKind.ItemUp);
        await SignIn(davis);
        var board = Render<HearingNow>(p => p.Add(x => x.Hearing, hearing));
        await Shows(board, ".moments b", "Item is up");
        await Shows(board, "[role=status]", "");

        await Report(Bill, MomentKind.RollOpened);

        await Shows(board, "[role=status]", "AB 9001: Roll opened");

        // What was there before is news once it is taken back.
        await ByStaff(new HearingCommand.Strike(1));
        await Shows(board, "[role=status]", "AB 9001: taken back: Item is up");
    }

    [Fact]
    public async Task Staff_move_a_bill_and_it_stands_on_the_other_day()
    {
        await SignIn(staff);
        var page = Open(hearing);
        await page.WaitForElementAsync("#keep-bill", Patience);
        await Type(page, "#keep-bill", "AB 9001");
        await Type(page, "#keep-standing", "Moved");
        await Type(page, "#keep-to", Day.AddDays(7).ToString("yyyy-MM-dd", CultureInfo.InvariantCulture));
        await page.InvokeAsync(() => page.Find("form[aria-label='A bill of this hearing']").Submit());

        await Shows(page, "ol.agenda .chip.gold", $"Moved to {HearingWords.Day(Day.AddDays(7))}");
        await Hub.CaughtUp();
        await Shows(Open(HearingId.Of(hearing.Committee, Day.AddDays(7))), "ol.agenda .name", "AB 9001");
    }

    [Fact]
    public async Task A_number_that_several_bills_have_puts_none_of_them_on_the_list()
    {
        var other = SomeBills.Number with { Measure = "SB" };
        await Do(other.Id, new BillCommand.Observe(SomeBills.Observed with { Number = other }));
        await Hub.CaughtUp();
        await SignIn(staff);
        var page = Open(hearing);
        await page.WaitForElementAsync("#keep-bill", Patience);

        await List("9001");
        await Shows(page, ".refusal", "More than one bill matches “9001”. Enter it as it appears on the bill’s page, such as SB 12.");
        await List("sb9001");
        await Shows(page, "ol.agenda .name", "AB 9001", "SB 9001");

        async Task List(string bill)
        {
            await Type(page, "#keep-bill", bill);
            await page.InvokeAsync(() => page.Find("form[aria-label='A bill of this hearing']").Submit());
        }
    }

    [Fact]
    public async Task A_note_at_a_moment_is_its_writers_alone()
    {
        await SignIn(davis);
        var page = Open(hearing);
        await Press(page, "Report on AB 9001");
        await Press(page, "Item is up");
        await Press(page, "Note on AB 9001: Item is up");
        await Type(page, ".ask textarea", "Ask about haulers.");
        await page.InvokeAsync(() => page.Find("form[aria-label='Your note']").Submit());
        await Shows(page, ".moments .note", "Your note: Ask about haulers.");

        await SignIn(staff);
        var other = Open(hearing);
        await Shows(other, ".moments b", "Item is up");
        Assert.Empty(other.FindAll(".note"));
    }

    [Fact]
    public async Task A_result_says_how_it_is_taken_back_and_the_roll_after_a_reconsideration_is_counted_anew()
    {
        await Report(Bill, MomentKind.ItemUp);
        await SignIn(davis);
        var page = Open(hearing);
        await Press(page, "Report on AB 9001");
        await Shows(page, ".desk > .moves-of button", "Item is up", "Author presents", "Cal Cities testifies", "Roll opened");
        await Press(page, "Failed");
        await Type(page, "#ayes", "3");
        await Type(page, "#noes", "6");
        await Press(page, "Yes, report it");
        await Shows(page, ".desk .muted", "The result is in: Failed 3–6 (reported, not confirmed).");

        await Report(Bill, MomentKind.ReconsiderationGranted);
        await Press(page, "Passed");
        await Press(page, "Yes, report it");
        await Shows(page, ".moments b", "Item is up", "Failed 3–6", "Reconsideration granted", "Passed");

        await SignIn(await Hub.Join("other", "Mayor", "Winters", seats: (new("eq"), Role.Member)));
        var other = Open(hearing);
        await Press(other, "Report on AB 9001");
        await Shows(other, ".desk .muted",
            "The result is in: Passed (reported, not confirmed). If it is wrong, ask league staff to take it back.");
    }

    [Fact]
    public async Task What_staff_type_of_a_hearing_stays_while_a_colleague_saves_something_else()
    {
        await SignIn(staff);
        var page = Open(hearing);
        await page.WaitForElementAsync("#keep-room", Patience);
        await Type(page, "#keep-room", "Room 126 ");
        await page.InvokeAsync(() => page.Find(".keep [type=checkbox]").Change(true));

        await Arrange("2 p.m.", "Room 1");
        await Reads("2 p.m.", "Room 126 ", isCancelled: true);

        await page.InvokeAsync(() => page.Find("form[aria-label='Time, room and deadline']").Submit());
        await Shows(page, ".keep .saved-version", "Saved now: Time: 2 p.m. Room: Room 1");

        // Saved, it is a colleague's to change as everything else.
        await page.InvokeAsync(() => page.Find("form[aria-label='Time, room and deadline']").Submit());
        await Shows(page, ".keep [role=status]", "Saved.");
        await Arrange("3 p.m.", "Room 2");
        await Reads("3 p.m.", "Room 2", isCancelled: false);

        Task Arrange(string time, string room) => ByStaff(new HearingCommand.Arrange(new(time, room, "", null, false)));

        Task Reads(string time, string room, bool isCancelled) => page.WaitForAssertionAsync(() => Assert.Equal(
            (time, room, isCancelled),
            (page.Find("#keep-time").GetAttribute("value"), page.Find("#keep-room").GetAttribute("value"),
                page.Find(".keep [type=checkbox]").HasAttribute("checked"))), Patience);
    }

    [Fact]
    public async Task Staff_are_asked_before_they_replace_a_colleagues_link_or_entry_for_a_bill()
    {
        await SignIn(staff);
        var page = Open(hearing);
        await Shows(page, "ol.agenda .name", "AB 9001");
        await Type(page, "#keep-video", "https://video.example/mine");
        await Type(page, "#keep-bill", "AB 9001");
        await ByStaff(new HearingCommand.SetVideo("https://video.example/theirs"));
        await ByStaff(new HearingCommand.List(new(Bill, null, HearingStatus.Postponed, null)));
        await Shows(page, "ol.agenda .chip", "Postponed");

        await SavesOnSecondPress("The hearing’s stream", "Saved now: https://video.example/theirs", "Saved.");
        await SavesOnSecondPress("A bill of this hearing", "Saved now: AB 9001: postponed", "AB 9001: saved.");

        async Task SavesOnSecondPress(string form, string question, string done)
        {
            await page.InvokeAsync(() => page.Find($"form[aria-label='{form}']").Submit());
            await Shows(page, ".keep .saved-version", question);
            await page.InvokeAsync(() => page.Find($"form[aria-label='{form}']").Submit());
            await Shows(page, ".keep [role=status]", done);
        }
    }

    [Fact]
    public async Task The_desk_stays_with_its_bill_and_what_is_open_stays_open_while_another_comes_up()
    {
        var next = SomeBills.Number with { Number = 9002 };
        await Do(next.Id, new BillCommand.Observe(SomeBills.Observed with { Number = next }));
        await Do(hearing, new HearingCommand.Observe("", null, [new(next.Id, null, HearingStatus.Set, null)]));
        await Report(Bill, MomentKind.ItemUp);
        await SignIn(davis);
        var page = Open(hearing);
        await Shows(page, ".desk h2", "In the room? Report on AB 9001");

        await Report(next.Id, MomentKind.ItemUp);
        await Shows(page, "li[aria-current] .name", "AB 9002");
        await Shows(page, "ol.agenda .chip", "Up now");

        await Shows(page, ".desk h2", "In the room? Report on AB 9001");
        Assert.Equal(2, page.FindAll("details[open] .moments").Count);
        await Press(page, "Passed");
        await Press(page, "Yes, report it");
        await Shows(page, ".desk [role=status]", "Reported: passed.");
        await Press(page, "AB 9002 is up now: report on it");
        await Shows(page, ".desk h2", "In the room? Report on AB 9002");
        JSInterop.VerifyFocusAsyncInvoke(3);
    }

    [Fact]
    public async Task A_result_waits_for_the_hearing_asks_once_and_is_undone_by_who_sent_it()
    {
        await Do(hearing, Seen() with { Sittings = [new("Upon adjournment of Session", "Room 447", "")] });
        await SignIn(davis);
        var page = Open(hearing);
        await Press(page, "Report on AB 9001");
        await Press(page, "Passed");
        await Shows(page, ".desk [role=alert]", HearingRefusals.NotUnderWay.Sentence);

        await Press(page, "Item is up");
        await Press(page, "Passed");
        await Shows(page, ".desk [role=alert] b", "Report AB 9001: Passed?");
        await Shows(page, ".moments b", "Item is up");
        await Press(page, "Yes, report it");
        await Shows(page, ".moments b", "Item is up", "Passed");

        await Press(page, "Undo this result");
        await Shows(page, ".moments del", "Passed");
    }

    private static HearingCommand.Observe Seen() =>
        new("", [new("1:30 p.m.", "Room 447", "")], [new(Bill, null, HearingStatus.Set, null)]);

    private Task Report(BillId bill, MomentKind kind) => ByStaff(new HearingCommand.Report(bill, new(kind, null, null, "")));

    private async Task ByStaff(HearingCommand command) =>
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(staff, hearing, new CommandId(Guid.NewGuid().ToString("N")), command));

    private IRenderedComponent<HearingReportPage> Open(HearingId id) => Render<HearingReportPage>(p => p.Add(x => x.Id, id.Value));

    private static IEnumerable<string> Buttons(IRenderedComponent<HearingReportPage> page) =>
        page.FindAll("button:not([aria-disabled])").Select(Words);

    private static async Task Press(IRenderedComponent<HearingReportPage> page, string name)
    {
        await page.WaitForAssertionAsync(() => Assert.Contains(name, Buttons(page), StringComparer.Ordinal), Patience);
        await page.InvokeAsync(() => page.FindAll("button").First(button => Words(button) == name).Click());
    }

    private static Task Type(IRenderedComponent<HearingReportPage> page, string selector, string text) =>
        page.InvokeAsync(() => page.Find(selector).Change(text));
}
