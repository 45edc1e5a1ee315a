using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Testing;

namespace CalCities.Collab.Meetings;

public sealed class FinalMinutesOnAHubTests
{
    private static readonly MeetingId June = new("june");

    [Fact]
    public async Task Approval_stores_the_whole_text_once_with_the_names_of_those_who_never_checked_in()
    {
        await using var hub = await GrainHost.Start();
        var group = await hub.Found("eq", "Environmental Quality");
        var chair = await hub.Join("chair", "Mayor", "Davis", Duty.None, (group, Role.Chair));
        var absent = await hub.Join("absent", "Mayor", "Ojai", Duty.None, (group, Role.Member));
        MeetingCommand[] held =
        [
            new MeetingCommand.Schedule(group, "June", false, TestClock.Now.AddDays(7), new("1400 K Street", "", "", "", true)),
            new MeetingCommand.OpenRoll(group), new MeetingCommand.CheckIn(chair, chair, false),
            new MeetingCommand.CallToOrder(), new MeetingCommand.Adjourn(),
        ];
        foreach (var command in held)
        {
            var id = new CommandId(command.GetType().Name);
            Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(chair, June, id, command, TestContext.Current.CancellationToken));
        }

        MeetingCommand approval = new MeetingCommand.ApproveMinutes(new("july"), 1, group, "July", TestClock.Now);
        await hub.ByRule("approval", June, "approve", approval);
        await hub.CaughtUp();

        var log = (await hub.Grains.GetGrain<IMeetingGrain>(June.Value).ReadAfter(0)).Events;
        var stored = Assert.Single(log.Select(recorded => recorded.Event).OfType<MeetingEvent.MinutesStored>()).Document;
        var approved = log.SkipLast(1).Aggregate(MeetingView.Blank(June.Stream), MeetingView.Fold);
        var names = new Dictionary<MemberId, Byline> { [absent] = new("Mayor", "Ojai", null, Duty.None) };
        Assert.Equal(Kinds.Write(ActionMinutes.DocumentOf(approved, names)), Kinds.Write(stored));
        Assert.Contains("Absent (1): Mayor, Ojai.", stored.Body.Select(block => block.Text));
    }
}
