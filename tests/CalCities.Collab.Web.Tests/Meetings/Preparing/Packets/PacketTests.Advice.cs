using CalCities.Collab.Bills;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Preparing.Packets;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

// What a packet says that staff recommend.
public sealed partial class PacketTests
{
    [Fact]
    public async Task A_packet_gives_one_staff_recommendation_for_an_item_and_says_what_each_consent_item_does()
    {
        var observed = OwnBills.Next();
        var bill = observed.Number.Id;
        var meeting = new MeetingId($"{slug}-advice");
        var staff = await Host.Join($"{slug}-advocate", "Advocate", null, Duty.Staff);
        var item = new ItemText(ItemKind.Consent, "Solid waste", bill, null, []);
        await Host.Do(bill, new BillCommand.Observe(observed));
        await Advise(Position.Support, "It saves money.");
        await Schedule(chair, meeting, Group, days: 30);
        await Act(chair, meeting, new MeetingCommand.AddItem(item));
        await Act(chair, meeting, new MeetingCommand.AddItem(new(ItemKind.Consent, "Work program", null, null, [])));
        await Act(chair, meeting, new MeetingCommand.PostAgenda());
        Assert.Matches("Staff recommends: Support.*Work program.*Approve as presented.*It saves money", await Packet());

        await Advise(Position.Oppose, "It costs too much.");
        var afterAdvice = await Packet();
        Assert.Contains("so it is left out", afterAdvice, StringComparison.Ordinal);
        Assert.DoesNotMatch("Oppose|It costs too much", afterAdvice);

        await Act(chair, meeting, new MeetingCommand.ChangeItem(1, item with { Recommends = new(Position.Oppose, "", "") }));
        Assert.Matches("Staff: Oppose.*The recommendation on the posted agenda no longer applies.*It costs too much", await Packet());

        Task Advise(Position position, string analysis) =>
            Act(staff, PositionId.Of(bill), new PositionCommand.Recommend(new(position, "", ""), analysis));

        async Task<string> Packet() => Papers.ReadPdf.Words(await Bytes(members, PacketEndpoints.AddressOf(meeting, false)));
    }
}
