using System.Text.Json;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Live.SharedViews;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Testing;
using Microsoft.Extensions.Logging.Abstractions;

namespace CalCities.Collab.Api;

/// <summary>What a program hears that follows the tally of a meeting, on a real hub.</summary>
public sealed class TallyTests : IAsyncLifetime
{
    private GrainHost hub = null!;
    private LiveTopics topics = null!;
    private MemberId watcher;

    public async ValueTask InitializeAsync()
    {
        hub = await GrainHost.Start();
        topics = new LiveTopics(new ClusterSource(hub.Grains), TestClock.Shared, NullLogger<LiveTopics>.Instance);
        watcher = await hub.Join("watcher", "Mayor", "Ojai");
    }

    public async ValueTask DisposeAsync()
    {
        await topics.Stop();
        await hub.DisposeAsync();
    }

    [Fact]
    public async Task It_says_how_the_open_vote_stands_and_in_the_end_what_it_came_to()
    {
        var room = await OpenVote.InSession(hub, 5);
        await room.Put();
        foreach (var (elector, choice) in room.Electors.Zip([Choice.Yes, Choice.Yes, Choice.No, Choice.Abstain, Choice.Yes]))
            await Do(elector, room, room.Cast(elector, choice));

        Assert.Equal((1, "open", 5, 3, 1, 1), Counts(await Next(room, message => message is { State: "open", Yes: 3, No: 1, Abstain: 1 })));

        await Do(room.Chair, room, new MeetingCommand.CloseVote(1));
        Assert.Equal((1, "Adopted", 5, 3, 1, 1), Counts(await Next(room, message => message.State is not "open")));
    }

    [Theory, InlineData(TallyPolicy.AfterClose), InlineData(TallyPolicy.AfterOwnVote)]
    public async Task What_the_body_s_rule_does_not_show_yet_is_not_in_it(TallyPolicy policy)
    {
        var room = await OpenVote.InSession(hub, 5, policy);
        await room.Put();
        foreach (var elector in room.Electors)
            await Do(elector, room, room.Cast(elector, Choice.No));

        var told = await Next(room, message => message.State is "open");
        Assert.Equal((1, "open", 5, null, null, null), Counts(told));
        Assert.Equal(0, told.Version);

        await Do(room.Chair, room, new MeetingCommand.CloseVote(1));
        Assert.Equal((1, "Rejected", 5, 0, 5, 0), Counts(await Next(room, message => message.State is not "open")));
    }

    [Theory, InlineData(TallyPolicy.AfterClose, true), InlineData(TallyPolicy.Live, false)]
    public async Task While_a_vote_is_hidden_a_program_that_follows_the_meeting_hears_nothing_of_it_and_all_when_it_is_closed(TallyPolicy policy, bool hides)
    {
        var room = await OpenVote.InSession(hub, 5, policy);
        await room.Put();
        var opened = (await Versions(room, upTo: long.MaxValue)).Last().Version;
        foreach (var elector in room.Electors)
            await Do(elector, room, room.Cast(elector, Choice.Yes));
        await Do(room.Electors[4], room, new MeetingCommand.StepOut(room.Electors[4]));

        // The hub itself knows all of it: what isn't heard is held back, not late.
        await using var page = await topics.Watch(room.Meeting, watcher, static _ => Task.CompletedTask, announcePresence: false, TestContext.Current.CancellationToken);
        Assert.True(await page.CatchUp(new Outcome.Recorded(opened + 6, 0), TestContext.Current.CancellationToken));
        Assert.Equal(hides ? opened : opened + 6, (await Versions(room, upTo: long.MaxValue)).Last().Version);

        await Do(room.Chair, room, new MeetingCommand.CloseVote(1));
        var all = await Versions(room, upTo: opened + 7);
        Assert.Equal(Enumerable.Range(1, (int)opened + 7).Select(version => (long)version), all.Where(message => message.Type is not TopicMessage.CurrentType).Select(message => message.Version));
        Assert.DoesNotContain(all, message => message.Type is TopicMessage.HiddenType);
    }

    [Fact]
    public async Task A_meeting_that_does_not_exist_has_none()
    {
        await foreach (var message in Tallies.Follow(topics, new MeetingId("nowhere"), watcher, TestContext.Current.CancellationToken))
            Assert.Equal(TopicMessage.NoneType, message.Type);
    }

    private static (int?, string?, int?, int?, int?, int?) Counts(TallyMessage message) => (message.Vote, message.State, message.Present, message.Yes, message.No, message.Abstain);

    /// <summary>What a program hears that follows the meeting from its start: up to a version, or until it is told that it is current.</summary>
    private async Task<List<TopicMessage>> Versions(OpenVote room, long upTo)
    {
        List<TopicMessage> heard = [];
        Assert.True(HubStreams.OfTheHub.TryFind(room.Meeting.Stream.ToString(), out var stream, out var found));
        var messages = found.Follow(
            topics, reader => Task.FromResult(new SeenAppointers(reader, [])), stream, watcher, 0, TestContext.Current.CancellationToken);
        await foreach (var written in messages)
        {
            var message = JsonSerializer.Deserialize<TopicMessage>(JsonSerializer.Serialize(written), JsonSerializerOptions.Web)!;
            heard.Add(message);
            if (message.Version >= upTo || (upTo == long.MaxValue && message.Type is TopicMessage.CurrentType))
                break;
        }

        return heard;
    }

    private async Task<TallyMessage> Next(OpenVote room, Func<TallyMessage, bool> wanted)
    {
        await foreach (var message in Tallies.Follow(topics, room.Meeting, watcher, TestContext.Current.CancellationToken))
        {
            if (wanted(message))
                return message;
        }

        throw new InvalidOperationException("The tally ended.");
    }

    private async Task Do(MemberId by, OpenVote room, MeetingCommand command) =>
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(by, room.Meeting, new CommandId(Guid.NewGuid().ToString("N")), command, TestContext.Current.CancellationToken));
}
