using CalCities.Collab.Groups;
using CalCities.Collab.Kernel.Log;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

/// <summary>Meetings through the real dispatcher, grain, log, feed and index.</summary>
public abstract class MeetingIndexContract(string database) : IAsyncLifetime
{
    private static readonly GroupId Eq = new("eq"), Cs = new("cs");
    private static readonly MeetingId June = new("june"), July = new("july"), Other = new("other");
    private static readonly Place Hall = new("1400 K Street, Sacramento", "First floor", "https://video.example/eq", "", true);
    private static readonly DateTimeOffset Soon = DateTimeOffset.FromUnixTimeMilliseconds(TestClock.Now.AddDays(7).ToUnixTimeMilliseconds());
    private KeptDatabase kept = null!;
    private GrainHost? hub;
    private MemberId chair, member, alternate, otherChair, clerk;
    private int sent;

    private MeetingQueries Queries => hub!.Services.GetRequiredService<MeetingQueries>();

    public async ValueTask InitializeAsync()
    {
        kept = await KeptDatabase.New(database);
        hub = await GrainHost.Start(kept.ConnectionString);
        await hub.Found("eq", "Environmental Quality");
        await hub.Found("cs", "Community Services");
        chair = await hub.Join("eq-chair", "Mayor", "Davis", Duty.None, (Eq, Role.Chair));
        member = await hub.Join("eq-member-01", "Council Member", "Arcata", Duty.None, (Eq, Role.Member));
        alternate = await hub.Join("eq-alternate", "City Manager", "Arcata", Duty.None, (Eq, Role.Alternate));
        otherChair = await hub.Join("cs-chair", "Mayor", "Fresno", Duty.None, (Cs, Role.Chair));
        clerk = await hub.Join("clerk", "Clerk", null, Duty.Clerk);
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        if (hub is not null)
            await hub.DisposeAsync();
        if (kept is not null)
            await kept.DisposeAsync();
    }

    [Fact]
    public async Task A_meeting_stands_in_all_lists_and_its_groups_with_where_and_when_it_is()
    {
        await Schedule(chair, June, Eq, "June meeting", Soon);
        await Schedule(otherChair, Other, Cs, "Special meeting", Soon.AddDays(1), isSpecial: true);
        await hub!.CaughtUp();

        var june = new MeetingRow(June, Eq, "Environmental Quality", "June meeting", false, Soon, "First floor, 1400 K Street, Sacramento, video", MeetingStage.Planned, 0, false);
        june = june with { Video = Hall.Video };
        var other = june with { Meeting = Other, Group = Cs, GroupName = "Community Services", Title = "Special meeting", IsSpecial = true, Starts = Soon.AddDays(1) };
        Assert.Equal([june, other], await All());
        Assert.Equal([june], (await Queries.Of(Eq, Cancel)).Rows.Select(Timeless));
        Assert.Equal([other], (await Queries.Of(Cs, Cancel)).Rows.Select(Timeless));
        Assert.Empty((await Queries.Of(new("board"), Cancel)).Rows);
    }

    [Fact]
    public async Task A_meeting_that_is_moved_is_listed_as_it_is_now()
    {
        await Schedule(chair, June, Eq, "June meeting", Soon);
        await Do(chair, June, new MeetingCommand.Rearrange("Late June meeting", Soon.AddDays(10), new Place("", "", "", "916 555 0100", false)));
        await hub!.CaughtUp();

        var moved = new MeetingRow(
            June, Eq, "Environmental Quality", "Late June meeting", false, Soon.AddDays(10), "telephone", MeetingStage.Planned, 0, false);
        Assert.Equal([moved with { Changes = (1, default), Telephone = "916 555 0100" }], await All());
    }

    [Fact]
    public async Task A_posted_agenda_shows_its_revision_and_whether_it_was_in_time()
    {
        await Schedule(chair, June, Eq, "June meeting", Soon);
        await Schedule(otherChair, Other, Cs, "Tomorrow", Soon.AddDays(-6));
        foreach (var (by, meeting) in new[] { (chair, June), (otherChair, Other) })
        {
            await Do(by, meeting, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Bins", null, null, [])));
            await Do(by, meeting, new MeetingCommand.PostAgenda());
        }

        await Do(chair, June, new MeetingCommand.AddItem(new ItemText(ItemKind.Informational, "Parks", null, null, [])));
        await Do(chair, June, new MeetingCommand.PostAgenda());
        await hub!.CaughtUp();

        Assert.Equal([(Other, 1, false), (June, 2, true)], (await All()).Select(row => (row.Meeting, row.Revision, row.InTime)));
    }

    [Fact]
    public async Task A_start_that_was_moved_by_a_slip_and_put_back_is_noticed_in_the_lists_as_in_the_meeting()
    {
        Task Starts(MeetingId meeting, TimeSpan later) => Do(chair, meeting, new MeetingCommand.Rearrange("A meeting", Soon + later, Hall));
        foreach (var meeting in new[] { June, July, Other })
        {
            await Schedule(chair, meeting, Eq, "A meeting", Soon);
            await Do(chair, meeting, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Bins", null, null, [])));
            await Do(chair, meeting, new MeetingCommand.PostAgenda());
            await Starts(meeting, TimeSpan.FromDays(meeting == July ? -1 : 1));
        }

        await Do(chair, Other, new MeetingCommand.PostAgenda());   // so people were told of the later day
        Assert.Equal([(July, false), (June, true), (Other, true)], await InTime());
        foreach (var meeting in new[] { June, July, Other })
            await Starts(meeting, TimeSpan.Zero);
        Assert.Equal([(July, true), (June, true), (Other, false)], await InTime());

        async Task<IEnumerable<(MeetingId, bool)>> InTime()
        {
            await hub!.CaughtUp();
            return (await All()).OrderBy(row => row.Meeting.Value, StringComparer.Ordinal).Select(row => (row.Meeting, row.InTime));
        }
    }

    [Fact]
    public async Task A_meeting_goes_through_its_stages_and_stands_first_while_it_is_under_way()
    {
        await Schedule(otherChair, Other, Cs, "Earlier", Soon.AddDays(-1));
        await Schedule(chair, June, Eq, "June meeting", Soon);
        Assert.Equal([(Other, MeetingStage.Planned), (June, MeetingStage.Planned)], await Stages());
        await Do(clerk, June, new MeetingCommand.OpenRoll(Eq));
        Assert.Equal([(June, MeetingStage.RollOpen), (Other, MeetingStage.Planned)], await Stages());
        await CheckIn(chair, chair);
        await CheckIn(member, member);
        await Do(chair, June, new MeetingCommand.CallToOrder());
        Assert.Equal([(June, MeetingStage.InSession), (Other, MeetingStage.Planned)], await Stages());
        await Do(chair, June, new MeetingCommand.Recess());
        Assert.Equal([(June, MeetingStage.InRecess), (Other, MeetingStage.Planned)], await Stages());
        await Do(chair, June, new MeetingCommand.Resume());
        Assert.Equal([(June, MeetingStage.InSession), (Other, MeetingStage.Planned)], await Stages());
        await Do(chair, June, new MeetingCommand.Adjourn());
        Assert.Equal([(Other, MeetingStage.Planned), (June, MeetingStage.Adjourned)], await Stages());
        Assert.Equal([false, false], (await All()).Select(row => row.IsLive));
    }

    [Fact]
    public async Task A_meeting_is_listed_as_voting_while_a_vote_is_open()
    {
        await Schedule(chair, June, Eq, "June meeting", Soon);
        await Do(chair, June, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Bins", null, null, [])));
        await Do(chair, June, new MeetingCommand.PostAgenda());
        await Do(clerk, June, new MeetingCommand.OpenRoll(Eq));
        await CheckIn(chair, chair);
        await CheckIn(member, member);
        await Do(chair, June, new MeetingCommand.CallToOrder());
        await Do(chair, June, new MeetingCommand.CallItem(1));
        await Do(clerk, June, new MeetingCommand.MakeMotion(member, MotionKind.Main, new(null, "", "To write")) { SecondedBy = chair });
        Assert.False(await IsVoting());
        await Do(chair, June, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        Assert.True(await IsVoting());
        await Do(chair, June, new MeetingCommand.VoidVote(1, "Misheard"));
        Assert.False(await IsVoting());
        await Do(chair, June, new MeetingCommand.OpenVote(1, VoteMethod.HandCount));
        await Do(chair, June, new MeetingCommand.EnterHands(2, 2, 0, 0));
        await Do(chair, June, new MeetingCommand.CloseVote(2));
        Assert.False(await IsVoting());

        async Task<bool> IsVoting()
        {
            await hub!.CaughtUp();
            return (await All()).Single().IsVoting;
        }
    }

    [Fact]
    public async Task A_cancelled_meeting_stays_listed_behind_those_to_come()
    {
        await Schedule(chair, June, Eq, "June meeting", Soon);
        await Schedule(chair, July, Eq, "July meeting", Soon.AddDays(30));
        await Do(chair, June, new MeetingCommand.Cancel("No quorum is expected"));
        Assert.Equal([(July, MeetingStage.Planned), (June, MeetingStage.Cancelled)], await Stages());
    }

    [Fact]
    public async Task Who_checks_in_is_known_until_they_leave_or_the_meeting_ends()
    {
        await Schedule(chair, June, Eq, "June meeting", Soon);
        await Do(clerk, June, new MeetingCommand.OpenRoll(Eq));
        Assert.Equal((false, false), await CheckedIn());
        await CheckIn(chair, chair);
        await CheckIn(member, member);
        Assert.Equal((true, true), await CheckedIn());
        await Do(member, June, new MeetingCommand.StepOut(member));
        Assert.Equal((true, true), await CheckedIn());
        await Do(member, June, new MeetingCommand.Leave(member));
        Assert.Equal((true, false), await CheckedIn());
        await CheckIn(member, alternate);
        await hub!.CaughtUp();
        Assert.Equal((false, true), (await Queries.IsCheckedIn(member, Cancel), await Queries.IsCheckedIn(alternate, Cancel)));
        await Do(chair, June, new MeetingCommand.CallToOrder());
        await Do(chair, June, new MeetingCommand.Adjourn());
        Assert.Equal((false, false), await CheckedIn());
        Assert.False(await Queries.IsCheckedIn(alternate, Cancel));

        async Task<(bool Chair, bool Member)> CheckedIn()
        {
            await hub!.CaughtUp();
            return (await Queries.IsCheckedIn(chair, Cancel), await Queries.IsCheckedIn(member, Cancel));
        }
    }

    [Fact]
    public async Task Lists_that_are_made_anew_from_the_log_are_the_same()
    {
        await Schedule(chair, June, Eq, "June meeting", Soon);
        await Schedule(chair, July, Eq, "July meeting", Soon.AddDays(30));
        await Schedule(otherChair, Other, Cs, "Other", Soon.AddDays(-1));
        await Do(chair, June, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Bins", null, null, [])));
        await Do(chair, June, new MeetingCommand.PostAgenda());
        await Do(otherChair, Other, new MeetingCommand.Cancel("Moved to July"));
        await Do(clerk, June, new MeetingCommand.OpenRoll(Eq));
        await CheckIn(chair, chair);
        await CheckIn(member, member);
        await Do(member, June, new MeetingCommand.Leave(member));
        await CheckIn(member, alternate);
        await hub!.CaughtUp();
        var listed = await All();
        Assert.Equal([June, July, Other], listed.Select(row => row.Meeting));
        await hub.DisposeAsync();
        hub = null;

        // The keeper makes every list anew beside the log and compares row by row.
        var findings = await kept.Keeper.Verify(Cancel);
        Assert.Equal((0, null), (findings.Faults, findings.FirstFault));

        hub = await GrainHost.Start(kept.ConnectionString);
        await hub.CaughtUp();
        Assert.Equal(listed, await All());
    }

    [Fact]
    public async Task A_vacated_seat_leaves_the_open_roll_and_a_closed_roll_is_a_planned_meeting_again()
    {
        await Schedule(chair, June, Eq, "June meeting", Soon);
        await Do(clerk, June, new MeetingCommand.OpenRoll(Eq));
        await CheckIn(chair, chair);
        await CheckIn(member, member);

        await hub!.Dispatcher.Execute(new Actor.Program("test"), Eq, new("vacate"), new GroupCommand.VacateSeat(member), Cancel);
        Assert.Equal([(June, MeetingStage.RollOpen)], await Stages());
        Assert.Equal((true, false), (await Queries.IsCheckedIn(chair), await Queries.IsCheckedIn(member)));

        await Do(clerk, June, new MeetingCommand.CloseRoll());
        Assert.Equal([(June, MeetingStage.Planned)], await Stages());
        Assert.False(await Queries.IsCheckedIn(chair));
    }

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    private async Task<ImmutableArray<MeetingRow>> All() =>
        [.. (await Queries.Page(By.Person("staff", Duty.Staff).Looking().Profile, null, 0, 100, Cancel)).Rows.Select(Timeless)];

    /// <summary>When something changed only the hub's clock knows.</summary>
    private static MeetingRow Timeless(MeetingRow row) => row with { Changes = (row.Changes.Count, default) };

    private async Task<IEnumerable<(MeetingId, MeetingStage)>> Stages()
    {
        await hub!.CaughtUp();
        return (await All()).Select(row => (row.Meeting, row.Stage));
    }

    private Task Schedule(MemberId by, MeetingId meeting, GroupId group, string title, DateTimeOffset starts, bool isSpecial = false) =>
        Do(by, meeting, new MeetingCommand.Schedule(group, title, isSpecial, starts, Hall));

    private Task CheckIn(MemberId seat, MemberId occupant) => Do(occupant, June, new MeetingCommand.CheckIn(seat, occupant, false));

    private async Task Do(MemberId by, MeetingId meeting, MeetingCommand command) =>
        Assert.IsType<Outcome.Recorded>(await hub!.Dispatcher.Execute(by, meeting, new CommandId($"c{++sent}"), command, Cancel));
}

public sealed class SqliteMeetingIndexTests() : MeetingIndexContract("SQLite");

public sealed class PostgresMeetingIndexTests() : MeetingIndexContract("PostgreSQL");
