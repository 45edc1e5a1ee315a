using System.Text.Json;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Subscriptions;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;

namespace CalCities.Collab.Api;

/// <summary>A program starts to follow a meeting whose latest event has not reached this host's shared view.</summary>
[Quick]
public sealed class FollowStartTests : IAsyncLifetime
{
    private static readonly MeetingId June = new("june");

    private readonly MemoryLog log = new();
    private MemberId member;
    private Watch<MeetingView> page = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        member = log.Join("member");
        page = await log.Topics.Watch(June, member, _ => Task.CompletedTask, cancel: Cancel);
    }

    public ValueTask DisposeAsync() => page.DisposeAsync();

    [Theory, InlineData(0), InlineData(1)]
    public async Task It_gets_every_acknowledged_event_before_it_is_told_that_it_is_current(int delivered)
    {
        RecordTwoEvents(delivered);

        Assert.Equal([("event", 1L), ("event", 2L), ("current", 2L)], await Follow());
    }

    [Theory, InlineData(0), InlineData(1)]
    public async Task Its_first_tally_counts_every_acknowledged_event(int delivered)
    {
        RecordTwoEvents(delivered);

        Assert.Equal(new TallyMessage("tally", 2), await FirstTally());
    }

    [Theory, InlineData(0), InlineData(1)]
    public async Task It_is_told_to_try_again_when_the_host_cannot_check_for_newer_events(int delivered)
    {
        RecordTwoEvents(delivered);
        log.BeforeCall = () => throw new TimeoutException();

        Assert.Equal("stopped", (await FirstTally()).Type);
        Assert.Equal("stopped", (await Follow())[^1].Type);
    }

    private void RecordTwoEvents(int delivered)
    {
        log.OnNotice = notice => _ = delivered-- > 0 ? notice() : null;
        var (starts, place) = (log.Clock.GetUtcNow().AddDays(7), new Place("1400 K Street", "", "", "", false));
        var clerk = new Byline("Clerk", null, null, Duty.Clerk);
        var meeting = log.Of<MeetingEvent>(June.Stream);
        meeting.Append(member, new MeetingEvent.Scheduled(new("eq"), "Environmental Quality", "June", false, starts, place, 72, clerk));
        meeting.Append(member, new MeetingEvent.Rearranged("June", starts.AddHours(1), place, clerk));
    }

    private ValueTask<TallyMessage> FirstTally() => Tallies.Follow(log.Topics, June, member, Cancel).FirstAsync(Cancel);

    private static Task<SeenAppointers> NoCaucuses(Profile reader) => Task.FromResult(new SeenAppointers(reader, []));

    /// <summary>The events, and the first message after them.</summary>
    private async Task<List<(string Type, long Version)>> Follow()
    {
        List<(string, long)> messages = [];
        Assert.True(HubStreams.OfTheHub.TryFind(June.Stream.ToString(), out var stream, out var found));
        await foreach (var written in found.Follow(log.Topics, NoCaucuses, stream, member, 0, Cancel))
        {
            var message = JsonSerializer.Deserialize<TopicMessage>(JsonSerializer.Serialize(written), JsonSerializerOptions.Web)!;
            messages.Add((message.Type, message.Version));
            if (message.Event is null)
                break;
        }

        return messages;
    }
}
