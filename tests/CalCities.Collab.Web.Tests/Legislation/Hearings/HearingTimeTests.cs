using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Testing;

namespace CalCities.Collab.Hearings;

/// <summary>What staff do on a hearing's page.</summary>
public sealed class HearingTimeTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private static readonly BillId Bill = SomeBills.Number.Id;
    private static readonly HearingId Later = HearingId.Of("CS75", California.Day(TestClock.Now).AddDays(21));

    protected override async Task Begin()
    {
        await DoOnce(Bill, new BillCommand.Observe(SomeBills.Observed));
        await DoOnce(Later, new HearingCommand.Observe("", [new("9 a.m.", "", "")], [new(Bill, null, HearingStatus.Set, null)]));
        await SignIn(await Hub.Join("staff", "Legislative staff", null, Duty.Staff));
    }

    [Fact]
    public async Task A_time_without_its_half_of_the_day_is_shown_with_it()
    {
        var page = Render<HearingReportPage>(p => p.Add(x => x.Id, Later.Value));
        await page.WaitForElementAsync("#keep-time", Patience);

        await page.InvokeAsync(() => page.Find("#keep-time").Change("1:30"));
        await page.InvokeAsync(() => page.Find("#keep-room").Change("Room 126"));
        await page.InvokeAsync(() => page.Find("form[aria-label='Time, room and deadline']").Submit());

        await page.WaitForAssertionAsync(
            () => Assert.Contains("1:30 p.m. · Room 126", Words(page.Find(".wrap")), StringComparison.Ordinal), Patience);
    }

    [Fact]
    public async Task Staff_confirm_a_member_s_report_from_their_queue()
    {
        var today = HearingId.Of("CS75", California.Day(TestClock.Now));
        await Do(today, new HearingCommand.Observe("", [], [new(Bill, null, HearingStatus.Set, null)]));
        HearingCommand report = new HearingCommand.Report(Bill, new(MomentKind.ItemUp, null, null, ""));
        var mayor = await Hub.Join("mayor", "Mayor", "Davis", Duty.None);
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(mayor), today, new("up"), report));
        var page = Render<HearingReportPage>(p => p.Add(x => x.Id, today.Value));
        await Shows(page, "#queue b", $"{SomeBills.Number}: Item is up");

        await page.InvokeAsync(() => page.Find("#queue button").Click());

        await Shows(page, "#queue-title", "Reports to confirm 0");
        await Shows(page, ".moments .line", "confirmed by staff");
    }
}
