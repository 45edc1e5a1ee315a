using CalCities.Collab.Bills;
using CalCities.Collab.Papers;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

// Two items on one bill.
public sealed partial class PacketTests
{
    [Fact]
    public async Task A_packet_prints_neither_of_two_staff_recommendations_that_differ_nor_a_third_from_the_analysis()
    {
        var may = new MeetingId($"{slug}-may");
        var observed = SomeBills.Observed with { Number = SomeBills.Number with { Number = 9_431 } };
        var bill = observed.Number.Id;
        await Host.Do(bill, new BillCommand.Observe(observed));
        var staff = await Host.Join($"{slug}-staff", "Legislative Advocate", null, Duty.Staff);
        await Act(staff, PositionId.Of(bill), new PositionCommand.Recommend(new(Position.Watch, "", ""), "Too early to tell."));
        await Act(chair, June, new MeetingCommand.AddItem(new(ItemKind.Action, "Planting", bill, new(Position.Support, "", ""), [])));
        await Schedule(chair, may, Group, days: 5);
        await Act(chair, may, new MeetingCommand.AddItem(new(ItemKind.Action, "Watering", bill, new(Position.Oppose, "", ""), [])));
        await Act(chair, may, new MeetingCommand.TableItem(1, June));
        await CaughtUp();

        var packet = ReadPdf.Words(await Bytes(members, $"{PacketPage}.pdf"));

        Assert.Contains("left out here until it agrees with that of item 4", packet, StringComparison.Ordinal);
        Assert.All(["Support", "Oppose", "Watch"], position => Assert.DoesNotContain(position, packet, StringComparison.Ordinal));
    }
}
