using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

/// <summary>Where a body's votes lead, and what its members are told of them, through the real dispatcher, log and feed.</summary>
public sealed class ReferralOnAHubTests : IAsyncLifetime
{
    private static readonly GroupId Eq = new("eq"), Ps = new("ps");
    private static readonly MeetingId June = new("june"), July = new("july"), Safety = new("safety");
    private static readonly DateTimeOffset Soon = TestClock.Now.AddDays(7);
    private static readonly MotionWords NoWords = new(null, "", "");
    private static readonly Place Hall = new("1400 K Street", "", "", "", true);
    private GrainHost hub = null!;
    private MemberId chair, member, clerk;
    private int sent, votes;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        hub = await GrainHost.Start();
        await hub.Found("eq", "Environmental Quality");
        await hub.Found("ps", "Public Safety");
        chair = await hub.Join("chair", "Mayor", "Davis", Duty.None, (Eq, Role.Chair));
        member = await hub.Join("member", "Mayor", "Arcata", Duty.None, (Eq, Role.Member));
        clerk = await hub.Join("clerk", "Clerk", null, Duty.Clerk);
    }

    public ValueTask DisposeAsync() => hub.DisposeAsync();

    [Fact]
    public async Task Items_reach_the_agendas_they_were_sent_to_and_each_notice_names_what_was_voted_on()
    {
        foreach (var (meeting, group, days) in new[] { (June, Eq, 0), (July, Eq, 30), (Safety, Ps, 1) })
            await Do(clerk, new MeetingCommand.Schedule(group, "Meeting", false, Soon.AddDays(days), Hall), meeting);
        foreach (var (place, title) in "Wells Dues Sirens Bins".Split(' ').Index())
            await Do(clerk, new MeetingCommand.AddItem(new(place < 2 ? ItemKind.Consent : ItemKind.Action, title, null, null, [])));
        await Do(clerk, new MeetingCommand.PostAgenda());
        await Do(clerk, new MeetingCommand.OpenRoll(Eq));
        await Do(chair, new MeetingCommand.CheckIn(chair, chair, false));
        await Do(member, new MeetingCommand.CheckIn(member, member, false));
        await Do(chair, new MeetingCommand.CallToOrder());

        await Adopt(1, new(member, MotionKind.Main, NoWords with { Text = "Adopt the calendar" }));
        await Adopt(3, new(member, MotionKind.Refer, NoWords) { RefersTo = Ps });
        await Adopt(4, new(member, MotionKind.Postpone, NoWords) { PostponesTo = July });
        Assert.Equal(("Sirens", "Bins"), (await Agenda(Safety), await Agenda(July)));

        await Do(chair, new MeetingCommand.VoidVote(3, "Miscounted"));
        Assert.Equal("", await Agenda(July));
        var told = (await hub.Services.GetRequiredService<InboxQueries>().Of(member, Cancel)).Rows;
        Assert.Equal("vote/3", Assert.Single(told, row => row.IsWithdrawal).Notice.Key);
        Assert.Equal(
            [
                "Environmental Quality referred “Sirens” to Public Safety. 2 Yes, 0 No.",
                "Environmental Quality adopted its consent calendar. 2 Yes, 0 No.",
            ],
            told.Where(row => row.Type == MeetingNotices.Result && !row.IsWithdrawal).Select(row => $"{row.Notice.Sentence} {row.Excerpt}"),
            StringComparer.Ordinal);
    }

    private async Task Adopt(int item, MeetingCommand.MakeMotion motion)
    {
        votes++;
        await Do(chair, new MeetingCommand.CallItem(item));
        await Do(clerk, motion with { SecondedBy = chair });
        await Do(chair, new MeetingCommand.OpenVote(votes, VoteMethod.RollCall));
        await Do(chair, new MeetingCommand.Cast(votes, chair, Choice.Yes, 1));
        await Do(member, new MeetingCommand.Cast(votes, member, Choice.Yes, 1));
        await Do(chair, new MeetingCommand.CloseVote(votes));
    }

    private async Task Do(MemberId by, MeetingCommand command, MeetingId? meeting = null) =>
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(by, meeting ?? June, new CommandId($"c-{++sent}"), command, Cancel));

    private async Task<string> Agenda(MeetingId meeting)
    {
        await hub.CaughtUp();
        var log = await hub.Grains.GetGrain<IMeetingGrain>(meeting.Value).ReadAfter(0);
        var view = log.Events.Aggregate(MeetingView.Blank(meeting.Stream), MeetingView.Fold);
        return string.Join(", ", view.Plan!.Items.Select(item => item.Text.Title));
    }
}
