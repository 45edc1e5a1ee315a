using CalCities.Collab.Front;
using CalCities.Collab.Groups;
using CalCities.Collab.Inbox;
using CalCities.Collab.Testing;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Threads;

/// <summary>The mayor of Biggs reads only email, and still follows the argument and takes a side.</summary>
[Collection(nameof(EmailLeague))]
public sealed class DebateByEmailTests(EmailLeague hub) : IAsyncLifetime
{
    private const string Wording = "Ask the county to pay";
    private MailedThread thread = null!;
    private HttpClient anyone = null!;

    private MailedGroup Group => thread.Group;

    public async ValueTask InitializeAsync() =>
        (thread, anyone) = (await MailedThread.Start(hub, "Bins", "Who pays for them?"), await hub.Host.Browser(null));

    public ValueTask DisposeAsync()
    {
        anyone.Dispose();
        return ValueTask.CompletedTask;
    }

    [Fact]
    public async Task A_motion_comes_with_its_words_the_count_each_side_s_post_and_a_button_for_each_answer()
    {
        await Post(Group.Ana, "weak", Stance.Against, "Hmm.");
        await Post(Group.Ana, "strong", Stance.Against, "The county has no money.");
        await Post(Group.Chair, "pro", Stance.For, "The county made the rule.");
        await Do(Group.Chair, new ThreadCommand.Agree(new("strong")));
        await Do(Group.Chair, new ThreadCommand.Propose(null, new(null, "", Wording)));

        var proposed = await hub.Next(Group.Ben, "proposed a motion");
        await Do(Group.Ana, new ThreadCommand.Sound(1, 1, ProposalAnswer.Cannot));
        await Do(Group.Chair, new ThreadCommand.SendToAgenda(1, 1, "Bins", "", []));
        var sent = await hub.Next(Group.Ben, "to the agenda");

        Assert.Empty(await thread.NewEmails());
        Assert.All([proposed, sent], email => Assert.Matches(
            $@"(?s){Wording}.*question: Support 1, If amended 0, Oppose 1\..*made the rule.*has no money.*Yes:.*Needs a change:.*No:",
            email.Text));
        Assert.Contains("Answers to this wording so far: Yes 0, Needs a change 0, No 1.", sent.Text, StringComparison.Ordinal);
        var page = await anyone.Read(sent.Link("?pick=1").PathAndQuery);
        Assert.False((await Seen()).Proposals[0].IsAnsweredBy(Group.Ben));
        await anyone.Press(page, "Confirm: Needs a change");
        Assert.Equal(ProposalAnswer.OnlyWithChange, (await Seen()).Proposals[0].Soundings[Group.Ben.Value].Answer);
    }

    [Fact]
    public async Task Her_first_reply_brings_buttons_for_her_stance_which_marks_only_her_later_posts()
    {
        using var first = thread.Email.Reply("We oppose this, since our rates are high enough.");
        using var second = thread.Email.Reply("Our hauler says the same about its costs.");

        var posted = await thread.Send(first);
        Assert.Equal(Stance.None, (await Seen()).StanceOf(Group.Ben));
        await anyone.Press(await anyone.Read(posted.Confirmation!.Link("?pick=2").PathAndQuery), "Confirm: Oppose");
        await hub.Next(Group.Ben, "is recorded");

        Assert.Null((await thread.Send(second)).Confirmation);
        Assert.Equal([Stance.None, Stance.Against], (await thread.Replies()).Select(post => post.Stance));
    }

    [Fact]
    public async Task A_poll_s_email_has_its_choices_and_a_reply_to_it_is_posted_but_is_no_answer()
    {
        await Do(Group.Chair, new ThreadCommand.OpenPoll("Who should pay?", PollKind.OneChoice, ["The city", "The county"]));
        var poll = await hub.Next(Group.Ben, "poll");
        Assert.Matches(@"(?s)Who should pay\?.*The city:.*The county:", poll.Text);
        using var reply = poll.Reply("The county, since it made the rule in the first place.");

        var result = await thread.Send(reply);

        Assert.Equal("The county, since it made the rule in the first place.", result.Words);
        Assert.Empty((await Seen()).Polls[0].Answers);
        Assert.Contains("doesn’t count as an answer to the poll", result.Confirmation!.Text, StringComparison.Ordinal);
        await anyone.Press(await anyone.Read(result.Confirmation.Link("?pick=1").PathAndQuery), "Confirm: The county");
        Assert.Equal(1, Assert.Single((await Seen()).Polls[0].PicksOf(Group.Ben)));
    }

    [Fact]
    public async Task A_group_that_a_discussion_is_moved_to_gets_its_first_post()
    {
        var other = await hub.NewGroup();
        await hub.Host.Do(other.Id, new GroupCommand.FillSeat(Group.Chair, Role.Member));
        await hub.CaughtUp();

        await Do(Group.Chair, new ThreadCommand.Move(other.Id));

        Assert.Matches(@"(?s)moved “Bins”.*Who pays for them\?", (await hub.Next(other.Ben, "Bins")).Text);
    }

    private Task Do(MemberId by, ThreadCommand command) => hub.Do(by, Group.Thread, command);

    private Task Post(MemberId by, string id, Stance stance, string words) =>
        Do(by, new ThreadCommand.Post(new(id), null, null, stance, words, []));

    private Task<ThreadView> Seen() => hub.Seen(Group.Chair, Group.Thread);
}
