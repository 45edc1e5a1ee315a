using CalCities.Collab.Bills;
using CalCities.Collab.Following;
using CalCities.Collab.Hearings;

namespace CalCities.Collab.Feeds;

// A calendar takes a changed entry only if its SEQUENCE has risen.
public sealed partial class FeedsTests
{
    [Fact]
    public async Task The_sequence_rises_when_unfollowing_its_last_bill_cancels_a_hearing()
    {
        var (hearing, other) = (HearingId.Of("CX25", hearingDay), OwnBills.Next());
        var dropped = other.Number.Id;
        await host.Do(dropped, new BillCommand.Observe(other));
        await host.Do(hearing, new HearingCommand.Observe(
            "", null, [new(Trees, null, HearingStatus.Set, null), new(dropped, null, HearingStatus.Set, null)]));
        await Do(staff, hearing, new HearingCommand.List(new(dropped, null, HearingStatus.Cancelled, null)));
        foreach (var bill in new[] { Trees, dropped })
            await Do(davis, FollowingId.Of(davis), new FollowingCommand.Follow(SubjectId.Of(bill.Stream)));
        var heard = await HearingReport();

        await Do(davis, FollowingId.Of(davis), new FollowingCommand.Unfollow(SubjectId.Of(Trees.Stream)));

        var canceled = await HearingReport();
        Assert.Equal(("CONFIRMED", "CANCELLED", true), (heard.Status, canceled.Status, canceled.Sequence > heard.Sequence));

        async Task<Ical.Net.CalendarComponents.CalendarEvent> HearingReport() => (await Calendar($"/feeds/{await Key()}/calendar.ics"))
            .Events.Single(one => one.Uid!.StartsWith("hearing-", StringComparison.Ordinal));
    }
}
