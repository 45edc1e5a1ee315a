using Bunit;
using CalCities.Collab.Threads.Writing;

namespace CalCities.Collab.Threads;

// Edits, replies, links and mentions on a thread's page.
public sealed partial class DiscussionTests
{
    [Fact]
    public async Task An_edit_takes_one_save_keeps_its_stance_and_leaves_an_agreement_with_the_earlier_text_until_it_is_renewed()
    {
        await Say(member, "p1", "Support it.", Stance.For);
        await Do(chair, new ThreadCommand.Agree(new("p1")));
        var page = await Show(member);
        await Press(page, "Edit");
        await page.WaitForElementAsync("#post-p1 textarea");
        var box = page.FindComponents<Composer>()[0];
        await Do(member, new ThreadCommand.SetStance(Stance.Against));

        Assert.StartsWith("Nothing has changed", (await box.Post("Support it. ")).Refusal, StringComparison.Ordinal);
        Assert.Null((await box.Post("Support all of it.")).Refusal);

        page = await Show(chair);
        await Press(page, "1 agreed with an earlier version");
        await Reads(page, "#post-p1 :is(.chip, .history p)", "▲ Support", "Support it.", "Mayor, Davis agreed with this version");
        await Reads(page, ".stand .key", "0 Support 0 If amended 1 Haven’t said 1 Oppose");
        await Press(page, "Agree");
        await Reads(page, "#post-p1 .count-of", "Who agrees");
    }

    [Fact]
    public async Task An_edit_can_mark_a_post_with_its_writer_s_present_stance()
    {
        await Say(member, "p1", "Oppose it.", Stance.For);
        await Do(member, new ThreadCommand.SetStance(Stance.Against));
        var page = await Show(member);
        await Press(page, "Edit");
        await Reads(page, "#post-p1 .check", "Mark it with my stance now: Oppose");

        Assert.Null((await page.FindComponents<Composer>()[0].Post("Oppose it.", WritingBox.Written with { Stance = "Against" })).Refusal);

        await Reads(page, "#post-p1 .chip", "▼ Oppose");
    }

    [Fact]
    public async Task A_post_lists_its_replies_without_the_hidden_ones()
    {
        await Say(chair, "p1", "Who pays?");
        await Say(member, "p2", "Haulers.", answering: "p1");
        await Say(member, "p3", "A private name.", answering: "p1");
        await Say(chair, "p4", "Why?", answering: "p1", quote: new(new("p2"), 0, 0, 7));
        var page = await Show(member);

        await Press(page, "2 replies");
        await Do(chair, new ThreadCommand.Hide(new("p3"), "Privacy"));

        await Reads(page, ".count-of, .replies a", "1 reply", "#2 Council Member, Arcata Haulers.", "1 reply");
    }

    [Fact]
    public async Task Names_earlier_posts_and_bills_are_links_but_not_in_code()
    {
        const string Text = "@Mayor, Davis: see #1, not #9 or `#1`, and sb1383 (Lara, 2016) on SR 99.";
        await Say(chair, "p1", "Who pays?");
        await Do(member, new ThreadCommand.Post(new("p2"), null, null, Stance.None, Text, [chair]));

        var page = await Show(chair);

        Assert.Equal([$"/people/{chair}", $"/threads/{Bins}#number-1", "/bill-number/SB-1383?of=2016"],
            page.FindAll("#post-p2 .words a").Select(link => link.GetAttribute("href")));
        Assert.Equal(Text.Replace("`", "", StringComparison.Ordinal), Words(page.Find("#post-p2 .words")));
    }

    [Fact]
    public async Task Naming_someone_who_cannot_read_the_thread_warns_in_the_list_and_once_before_posting()
    {
        await hub.CaughtUp();
        var page = await Show(member, "textarea");
        var box = page.FindComponent<Composer>();

        Assert.Equal(new("follower", "Follower") { CannotRead = true }, Assert.Single(await box.Instance.Suggest("Foll")));
        var question = (await box.Post("Hello @Follower")).Refusal;
        Assert.StartsWith("“@Follower” won’t be told", question, StringComparison.Ordinal);
        Assert.Null((await box.Post("Hello @Follower", WritingBox.Written with { ConfirmedWarning = question })).Refusal);
    }

    [Fact]
    public async Task Marking_a_discussion_unread_outlasts_the_page_s_last_report_of_what_was_read()
    {
        await Say(member, "p1", "one");
        await Say(member, "p2", "two");
        await Say(chair, "p3", "three");
        await Desk(chair).MarkRead(Bins, Versions.UpTo(4));
        var page = await Show(chair);

        await Tap(page, ".menu", "Mark as unread");
        await page.InvokeAsync(() => page.FindComponent<Discussion>().Instance.MarkPostsRead([2]));

        var read = (await Desk(chair).ReadIn([Bins]))[Bins];
        Assert.Equal((true, false, true), (read.Contains(2), read.Contains(3), read.Contains(4)));
    }

    [Fact]
    public async Task An_answer_that_arrives_leaves_the_chair_s_form_on_the_card_open()
    {
        await Say(chair, "p1", "Who pays?");
        await Do(chair, new ThreadCommand.Propose(null, InWords(FirstWording)));
        var page = await Show(chair, "#post-p1 .question-card");
        await Tap(page, ".question-card", "Ask the group");

        await Do(member, new ThreadCommand.Sound(1, 1, ProposalAnswer.Can));
        await Reads(page, ".answers > b", "1 of 2 answered.");
        await SubmitForm(page, "Ask the group");

        await Reads(page, ".question-card .done", "Request sent.");
    }
}
