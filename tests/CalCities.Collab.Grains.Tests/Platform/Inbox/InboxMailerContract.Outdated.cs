using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Inbox;

// What no longer holds when its email is due is not sent.
public abstract partial class InboxMailerContract
{
    [Fact]
    public async Task After_quiet_hours_a_canceled_or_moved_meeting_is_emailed_only_as_it_stands()
    {
        var (hour, starts) = (California.Local(clock.GetUtcNow()).Hour, clock.GetUtcNow().AddDays(9));
        await Choose(MailChoices.Usual with { QuietFrom = hour, QuietUntil = (hour + 2) % 24 });
        foreach (var title in (string[])["canceled", "moved", "kept"])
        {
            await Do(davis, new MeetingId(title), new MeetingCommand.Schedule(eq, title, false, starts, Hall));
            await Do(davis, new MeetingId(title), new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Bins", null, null, [])));
            await Do(davis, new MeetingId(title), new MeetingCommand.PostAgenda());
        }

        await QueueDue();
        await Do(davis, new MeetingId("canceled"), new MeetingCommand.Cancel("No quorum"));
        await Do(davis, new MeetingId("moved"), new MeetingCommand.Rearrange("moved", starts.AddDays(1), Hall));
        await Do(davis, new MeetingId("moved"), new MeetingCommand.Rearrange("moved", starts.AddDays(2), Hall));
        clock.Advance(TimeSpan.FromHours(2));
        await QueueDue();

        Assert.Equal(
            [
                ("You are invited to “kept”.", On(starts)),
                ("The agenda for “kept” is posted and ready to read.", $"{On(starts)}: 1 item"),
                ("“canceled” is canceled.", $"{On(starts)}: No quorum"),
                ("“moved” has changed. Check the time and place.", $"{On(starts.AddDays(2))}. The agenda is posted."),
            ],
            SentToArcata().Select(row => (row.Notice.Sentence, row.Excerpt)));

        static string On(DateTimeOffset time) => $"Environmental Quality, {California.Appointment(time)}";
    }

    [Fact]
    public async Task The_digest_leaves_out_a_motion_and_a_poll_that_were_taken_down_and_a_role_that_was_changed_again()
    {
        await Choose(MailChoices.Usual with { Ways = MailChoices.Usual.Ways.SetItem(InboxKind.Threads, MailWay.InDigest) });
        await Do(arcata, FollowingId.Of(arcata), new FollowingCommand.Follow(SubjectId.Of(Rates.Stream)));
        await Do(davis, Rates, new ThreadCommand.Propose(null, new(null, "", "Study the rates")));
        await Do(davis, Rates, new ThreadCommand.OpenPoll("Who pays?", PollKind.OneChoice, ["County", "City"]));
        await Program(new GroupCommand.FillSeat(arcata, Role.Clerk));
        await QueueDue();

        await Do(davis, Rates, new ThreadCommand.WithdrawProposal(1));
        await Do(davis, Rates, new ThreadCommand.RemovePoll(1));
        await Program(new GroupCommand.FillSeat(arcata, Role.ViceChair));
        clock.Advance(TimeSpan.FromDays(1));
        await QueueDue();

        Assert.Equal(
            ["Your role in Environmental Quality has changed: you are now vice chair."],
            SentToArcata().Select(row => row.Notice.Sentence));
    }

    private IEnumerable<InboxRow> SentToArcata() => outbox.Sent.Where(one => one.Member == arcata).SelectMany(one => one.Rows);
}
