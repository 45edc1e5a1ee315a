using CalCities.Collab.Backups;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Dapper;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

/// <summary>A practice meeting through the real dispatcher, log and feed.</summary>
public sealed class PracticeOnAHubTests : IDisposable
{
    private static readonly GroupId Eq = new("eq");
    private static readonly MeetingId July = new("july");
    private static readonly MemberId Chair = new("chair");

    private readonly DirectoryInfo folder = Directory.CreateTempSubdirectory("collab-practice-");
    private MeetingId practice;
    private GrainHost hub = null!;
    private int sent;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => folder.Delete(recursive: true);

    [Fact]
    public async Task A_whole_practice_meeting_changes_no_list_and_no_other_stream_and_no_real_meeting_can_name_it()
    {
        await using var started = hub = await GrainHost.Start();
        await Prepare();
        var before = await EverythingElse();

        await Start();
        await Do(new MeetingCommand.AddItem(new(ItemKind.Action, "Trees", SomeBills.Number.Id, new(Position.Support, "", ""), [])));
        await Do(new MeetingCommand.AddItem(new(ItemKind.Action, "To refer", null, null, [])));
        await Do(new MeetingCommand.AddItem(new(ItemKind.Action, "To table", null, null, [])));
        await Do(new MeetingCommand.TableItem(7, July));
        await Do(new MeetingCommand.CheckIn(Chair, Chair, false));
        await Do(new MeetingCommand.CallToOrder());
        foreach (var item in new[] { 2, 4, 5 })
        {
            await Do(new MeetingCommand.CallItem(item));
            await Do(new MeetingCommand.OpenStage(Stage.Motion));
            if (item == 4)
                await Do(new MeetingCommand.Recognise((await Now()).Speakers.Waiting[0].Speaker, 60));
            await VoteOnAll();
        }

        await Do(new MeetingCommand.CallItem(6));
        await Do(new MeetingCommand.MakeMotion(Chair, MotionKind.Refer, new(null, "", "")) { RefersTo = GroupId.Board });
        await VoteOnAll();
        Assert.Equal(new Outcome.Refused(MeetingRefusals.NoSuchLaterMeeting), await Send(July, new MeetingCommand.TableItem(1, practice)));
        await Do(new MeetingCommand.Adjourn());

        Assert.Superset(
            new HashSet<Type> { typeof(MeetingEvent.Resolved), typeof(MeetingEvent.ItemSent), typeof(MeetingEvent.ItemTabled) },
            (await Log()).Select(recorded => recorded.Event.GetType()).ToHashSet());
        Assert.Equal(before, await EverythingElse());
    }

    [Fact]
    public async Task After_a_backup_and_a_restore_the_log_is_sound_and_the_played_members_go_on_by_themselves()
    {
        var (first, second, archive) = (Database("first.db"), Database("second.db"), Path.Combine(folder.FullName, "hub.zip"));
        await using (hub = await GrainHost.Start(first))
        {
            await Prepare();
            await Start();
            await Do(new MeetingCommand.CheckIn(Chair, Chair, false));
            await Do(new MeetingCommand.CallToOrder());
            await Do(new MeetingCommand.CallItem(2));
            Assert.IsType<Outcome.Recorded>(await Send(practice, new MeetingCommand.OpenStage(Stage.Motion)));
            await hub.CaughtUp();
        }

        Assert.Null((await Maintenance(first).Verify(Cancel)).FirstFault);
        await Maintenance(first).BackUp(archive, Cancel);
        await Maintenance(second).Restore(archive, Cancel);

        await using (hub = await GrainHost.Start(second))
        {
            using var patience = CancellationTokenSource.CreateLinkedTokenSource(Cancel);
            patience.CancelAfter(Effort.Patience);
            using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
            while ((await Now()).Top?.Second is null)
                await poll.WaitForNextTickAsync(patience.Token);
            Assert.Equal((PracticeCast.Maker, PracticeCast.Seconder), ((await Now()).Top!.Mover, (await Now()).Top!.Second!.Value));
        }
    }

    private static DatabaseMaintenance Maintenance(string database) => new(HubDatabaseSetting.Parse(database), TestClock.Shared);

    private string Database(string name) => $"Data Source={Path.Combine(folder.FullName, name)}";

    private async Task Prepare()
    {
        await hub.Found("eq", "Environmental Quality");
        await hub.Found("board", "Board of Directors", GroupKind.Board);
        await hub.Join(Chair.Value, "Mayor", "Davis", Duty.None, (Eq, Role.Chair));
        await hub.Join("ana", "Mayor", "Arcata", Duty.None, (Eq, Role.Member));
        await hub.Dispatcher.Execute(new Actor.Program("import"), SomeBills.Number.Id, new("bill"),
            new BillCommand.Observe(SomeBills.Observed), Cancel);
        var starts = TestClock.Now.AddDays(30);
        await Send(July, new MeetingCommand.Schedule(Eq, "July", false, starts, new("Hall", "", "", "", true)));
        Assert.IsType<Outcome.Recorded>(await Send(July, new MeetingCommand.AddItem(new(ItemKind.Action, "Water", null, null, []))));
    }

    private Task Start()
    {
        practice = PracticeIds.For(Chair, TestClock.Now).First();
        return Do(PracticeDecider.Start(Eq));
    }

    private async Task VoteOnAll()
    {
        for (var now = await Now(); now.Top is { } motion; now = await Now())
        {
            var vote = now.Votes.LastVote + 1;
            await Do(new MeetingCommand.OpenVote(motion.Motion, VoteMethod.RollCall));
            await Do(new MeetingCommand.Cast(vote, Chair, Choice.Yes, motion.Wording));
            await Do(new MeetingCommand.CloseVote(vote));
        }
    }

    /// <summary>The chair's act, and then the played members' without their pauses.</summary>
    private async Task Do(MeetingCommand command)
    {
        Assert.IsType<Outcome.Recorded>(await Send(practice, command));
        var dispatcher = hub.Services.GetRequiredService<CommandDispatcher>();
        while (PlayedMembers.Next(await State()) is { } cue)
            await dispatcher.Execute(new Actor.Policy(PracticeDecider.Rule, cue.By), practice.Stream, new($"cue-{++sent}"), cue.Command,
                Cancel);
    }

    private Task<Outcome> Send(MeetingId meeting, MeetingCommand command) =>
        hub.Dispatcher.Execute(Chair, meeting, new($"c-{++sent}"), command, Cancel);

    private async Task<IEnumerable<Recorded<MeetingEvent>>> Log() =>
        (await hub.Grains.GetGrain<IPracticeGrain>(practice.Stream.Key).ReadAfter(0)).Events;

    private async Task<PracticeMeeting> State() => (await Log()).Aggregate(PracticeDecider.Initial, PracticeDecider.Fold);

    private async Task<Session> Now() => Assert.IsType<Meeting.Sitting>((await State()).Meeting).Session;

    /// <summary>The rows of all indexes (the inbox and deadlines too), other streams' events, and what policies were refused.</summary>
    private async Task<List<string>> EverythingElse()
    {
        await hub.CaughtUp();
        var tables = hub.Services.GetServices<IIndex>().SelectMany(index => index.Tables)
            .Concat(["refused_policy_commands", "events where stream not like 'practice/%'"]);
        return await hub.Services.GetRequiredService<IHubDatabase>().Read(async connection =>
        {
            List<string> rows = [];
            foreach (var table in tables)
            {
                var found = (await connection.QueryAsync($"select * from {table}")).Cast<IDictionary<string, object>>();
                rows.AddRange(found.Select(row => $"{table}: {string.Join('|', row.Values)}"));
            }

            return rows;
        }, Cancel);
    }
}
