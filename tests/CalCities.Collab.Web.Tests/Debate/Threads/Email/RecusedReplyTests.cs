using CalCities.Collab.Inbox;
using CalCities.Collab.Meetings;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Threads;

[Collection(nameof(EmailLeague))]
public sealed class RecusedReplyTests(EmailLeague hub)
{
    [Fact]
    public async Task A_recused_members_reply_comes_back_with_her_words_and_says_when_she_can_write_again()
    {
        var thread = await MailedThread.Start(hub, "Rates", "Who pays for the bins?");
        var group = thread.Group;
        var meeting = new MeetingId(group.Id.Value);
        MeetingCommand[] steps =
        [
            new MeetingCommand.Schedule(group.Id, "June meeting", false, TestClock.Now.AddDays(7), new("Hall", "", "", "", true)),
            new MeetingCommand.AddItem(new(ItemKind.Action, "Rates", null, null, [])),
            new MeetingCommand.SetDiscussion(1, group.Thread, Replaces: null),
            new MeetingCommand.OpenRoll(group.Id),
            new MeetingCommand.CheckIn(group.Ben, group.Ben, IsRemote: false),
            new MeetingCommand.Recuse(group.Ben, 1, "I own a hauler"),
        ];
        foreach (var step in steps)
            await hub.Do(group.Chair, meeting, step);
        await hub.CaughtUp();

        using var reply = thread.Email.Reply("Haulers should not.");
        await hub.Receive(reply);

        Assert.Empty(await thread.Replies());
        var answer = await hub.Next(group.Ben, "not posted");
        Assert.Contains("once the chair has finished that item", answer.Text.ReplaceLineEndings(" "), StringComparison.Ordinal);
        Assert.Contains("Haulers should not.", answer.Text, StringComparison.Ordinal);
        await hub.Do(group.Chair, meeting, new MeetingCommand.Cancel("No quorum"));
    }
}
