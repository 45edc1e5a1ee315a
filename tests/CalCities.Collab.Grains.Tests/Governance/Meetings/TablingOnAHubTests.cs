using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Meetings;

/// <summary>An item that is tabled to a later meeting, through the real dispatcher, log and feed.</summary>
public sealed class TablingOnAHubTests : IAsyncLifetime
{
    private static readonly GroupId Eq = new("eq");
    private static readonly MeetingId June = new("june"), July = new("july");
    private static readonly DateTimeOffset Soon = TestClock.Now.AddDays(7);
    private GrainHost hub = null!;
    private MemberId clerk;
    private int sent;

    public async ValueTask InitializeAsync()
    {
        hub = await GrainHost.Start();
        await hub.Found("eq", "Environmental Quality");
        clerk = await hub.Join("clerk", "Clerk", null, Duty.Clerk);
    }

    public ValueTask DisposeAsync() => hub.DisposeAsync();

    [Fact]
    public async Task It_comes_onto_the_later_agenda_once_however_often_it_is_tabled_or_the_feed_is_read()
    {
        foreach (var (meeting, starts) in new[] { (June, Soon), (July, Soon.AddDays(30)) })
            await Do(meeting, new MeetingCommand.Schedule(Eq, "Meeting", false, starts, new Place("1400 K Street", "", "", "", true)));
        await Do(June, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Solid waste", null, null, [])));
        await Do(June, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Water", null, null, [])));

        await Do(June, new MeetingCommand.TableItem(1, July));
        Assert.IsType<Outcome.Refused>(await Send(June, new MeetingCommand.TableItem(1, July)));
        await hub.CaughtUp();
        await Do(June, new MeetingCommand.TableItem(2, July));
        await hub.CaughtUp();

        Assert.Empty((await View(June)).Plan!.Items);
        Assert.Equal([(1, "Solid waste"), (2, "Water")], (await View(July)).Plan!.Items.Select(item => (item.Item, item.Text.Title)));
        Assert.Equal([(June, 1), (June, 2)], (await Log(July)).Select(recorded => recorded.Event).OfType<MeetingEvent.ItemTakenOver>().Select(taken => (taken.From, taken.FromItem)));
    }

    private async Task Do(MeetingId meeting, MeetingCommand command) => Assert.IsType<Outcome.Recorded>(await Send(meeting, command));

    private Task<Outcome> Send(MeetingId meeting, MeetingCommand command) =>
        hub.Dispatcher.Execute(clerk, meeting, new CommandId($"c-{++sent}"), command, TestContext.Current.CancellationToken);

    private async Task<IReadOnlyList<Recorded<MeetingEvent>>> Log(MeetingId meeting) =>
        (await hub.Grains.GetGrain<IMeetingGrain>(meeting.Value).ReadAfter(0)).Events;

    private async Task<MeetingView> View(MeetingId meeting) => (await Log(meeting)).Aggregate(MeetingView.Blank(meeting.Stream), MeetingView.Fold);
}
