using System.Text.Json;
using Bunit;
using CalCities.Collab.Threads.Writing;
using CalCities.Collab.Voting;
using static CalCities.Collab.Threads.WritingBox;

namespace CalCities.Collab.Threads;

// Drafts and presses as the browser's queue hands them over: late, twice, or to a new circuit.
public sealed partial class DiscussionTests
{
    [Fact]
    public async Task A_saved_draft_comes_back_with_its_key_and_quote_and_is_posted_with_its_writer_s_stance()
    {
        await Say(chair, "p1", "Rates follow costs.");
        await Do(member, new ThreadCommand.SetStance(Stance.Against));
        Assert.True(await (await Box(member)).Save("Half a post", Written with { Citation = new("p1", 0, "follow", "p1") }));

        var box = await Box(member);
        var saved = JsonElement.Parse(box.Find(".composer").GetAttribute("data-settings")!).GetProperty("saved");
        var again = saved.Deserialize<WrittenPost>(JsonSerializerOptions.Web)! with { Revision = 2, Parts = 1 };
        Assert.Equal("Half a post", box.Find("textarea").TextContent);
        Assert.Null((await box.Post("A whole post", again)).Refusal);

        Assert.Null(await Desk(member).Draft(Bins.Value));
        await Reads(await Show(member), "#post-key1 :is(.chip, .cited > *, .words)",
            "▼ Oppose", "Replying to Mayor, Davis", "follow", "A whole post");
    }

    [Fact]
    public async Task A_refused_post_keeps_its_draft_and_says_what_would_work()
    {
        var answer = await (await Box(member)).Post("Ask @Follower", Written with { Mentions = ["follower"] });

        Assert.Equal(new(PostResult.Refused, ThreadRefusals.MentionCannotRead.Sentence, "key1"), answer);
        Assert.Equal("Ask @Follower", (await Desk(member).Draft(Bins.Value))!.Text);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_post_whose_answer_was_lost_is_not_posted_twice(bool reloads)
    {
        var box = await Box(member);
        Assert.Null((await box.Post("Once")).Refusal);
        box = reloads ? await Box(member) : box;

        Assert.Equal(new PostLookup(IsStillSending: false, "Once"), await box.Instance.LookUpPost("key1"));
        Assert.Equal(new PostLookup(IsStillSending: false, PostedText: null), await box.Instance.LookUpPost("key2"));
        Assert.Null((await box.Post("Once")).Refusal);
        var other = await box.Post("Something else");
        Assert.Equal("Your earlier text was already posted. If this is something new, send it again.", other.Refusal);
        await box.Post("Something else", Written with { Key = other.Key });
        await Reads(await Show(member), ".posts .words", "Once", "Something else");
    }

    [Fact]
    public async Task Each_draft_with_a_typed_name_is_asked_about_until_its_own_press_answers()
    {
        var box = await Box(member);
        var first = await box.Post("Ask @Nobody");
        var second = await box.Post("Tell @Nobody", Written with { Key = "key2" });

        Assert.Equal((PostResult.Warned, PostResult.Warned), (first.Result, second.Result));
        Assert.Null((await box.Post("Ask @Nobody", Written with { ConfirmedWarning = first.Refusal })).Refusal);
    }

    [Fact]
    public async Task A_typed_name_is_asked_about_although_it_begins_like_a_picked_one()
    {
        var box = await Box(member);

        var answer = await box.Post("@Mayor, Davis and @Mayor, Davison", Written with { Mentions = [chair.Value] });

        Assert.StartsWith("“@Mayor, Davison” won’t be told", answer.Refusal, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_edit_asks_before_it_replaces_one_from_another_tab()
    {
        await Say(member, "p1", "First words.");
        var page = await Show(member);
        await Press(page, "Edit");
        await Do(member, new ThreadCommand.Edit(new("p1"), "From the other tab.", []));
        await Reads(page, ".posts .words", "From the other tab.");
        var box = page.FindComponents<Composer>().Single(one => one.Instance.Editing is not null);

        var question = (await box.Post("From this tab.", Written with { Replaces = 0 })).Refusal;

        Assert.Contains("Its version 2 is shown above.", question, StringComparison.Ordinal);
        Assert.Null((await box.Post("From this tab.", Written with { Replaces = 0, ConfirmedWarning = question })).Refusal);
        await Reads(page, ".posts .words", "From this tab.");
    }

    [Fact]
    public async Task A_post_does_not_go_to_other_readers_than_its_writer_saw()
    {
        var box = await Box(member);

        var answer = await box.Post("Between us", audience: "hced GroupOnly");

        Assert.Contains("readers have changed", answer.Refusal, StringComparison.Ordinal);
        Assert.Equal(new PostLookup(IsStillSending: false, PostedText: null), await box.Instance.LookUpPost("key1"));
    }

    [Fact]
    public async Task A_draft_with_a_missing_part_or_a_bad_value_is_neither_saved_nor_posted()
    {
        var box = await Box(member);
        WrittenPost[] bad =
        [
            Written with { Parts = 2 }, Written with { Key = "no key" }, Written with { Key = null }, Written with { Stance = "Sideways" },
            Written with { Mentions = [.. Enumerable.Repeat("m", 11)] },
            Written with { Files = [new(Hash: "no hash", Name: "costs.pdf", Format: FileFormat.Pdf, Length: 6)] },
        ];
        foreach (var written in bad)
        {
            Assert.False(await box.Save("x", written));
            Assert.Equal("That didn't go through. Your text is kept: send it again.", (await box.Post("x", written)).Refusal);
        }

        Assert.False(await box.Save(new string('x', IDraftsAndMarksGrain.MaxTextLength + 1), Written));
        Assert.Null(await Desk(member).Draft(Bins.Value));
    }

    [Fact]
    public async Task An_agreement_with_words_that_were_edited_meanwhile_is_refused_until_it_is_pressed_again()
    {
        await Say(member, "p1", "Support it.");
        var page = await Show(chair);
        var pressed = Button(page, "Agree").GetAttribute("data-press");
        await Do(member, new ThreadCommand.Edit(new("p1"), "Oppose it.", []));
        await Reads(page, ".posts .words", "Oppose it.");

        Assert.Equal(ThreadRefusals.EditedSince.Sentence, await Deliver(page, pressed!, "post-p1"));
        await Reads(page, ".posts .refusal", ThreadRefusals.EditedSince.Sentence);
        Assert.Equal("", await Press(page, "Agree"));
        await Reads(page, ".posts :is(.agreeing, .refusal)", "1");
    }

    [Fact]
    public async Task Her_stance_stays_when_she_presses_it_again_and_is_cleared_under_Options()
    {
        const string Chosen = ".own-stance [aria-pressed=true]";
        var page = await Show(member, ".own-stance");
        await Press(page, "Oppose");
        await Reads(page, Chosen, "Oppose");

        Assert.Equal("", await Press(page, "Oppose"));
        await Reads(page, Chosen, "Oppose");
        await Press(page, "Clear my stance");
        await Reads(page, Chosen);
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData("Exempt small cities", 1)]
    public async Task Her_post_closes_the_offer_of_conditions_unless_she_has_typed_one(string typed, int offers)
    {
        var page = await Show(member, ".own-stance");
        await Press(page, "If amended");
        await page.WaitForElementAsync(".own-conditions input");
        await page.InvokeAsync(() => page.Find(".own-conditions input").Change(typed));

        Assert.Null((await page.FindComponent<Composer>().Post("It costs too much.", Written)).Refusal);

        await page.WaitForAssertionAsync(() => Assert.Equal(offers, page.FindAll(".own-conditions").Count));
    }

    [Fact]
    public async Task A_press_that_comes_again_or_too_late_does_not_undo_a_later_one()
    {
        await Do(chair, new ThreadCommand.OpenPoll("When?", PollKind.Dates, ["2027-01-08", "2027-01-12"]));
        var page = await Show(member, "#poll-1");
        var pick = new ThreadCommand.Pick(1, 0, IsPicked: true);
        await Deliver(page, pick, "poll-1", "first");
        await Deliver(page, pick with { Choice = 1 }, "poll-1");
        await Deliver(page, pick with { IsPicked = false }, "poll-1");
        await DisposeComponentsAsync();
        page = await Show(member, "#poll-1");

        Assert.Equal("", await Deliver(page, pick, "poll-1", "first"));
        Assert.Equal(ThreadRefusals.ChoiceStands.Sentence, await Deliver(page, pick, "poll-1", seen: 1));
        await Reads(page, "#card-poll-1 .option b", "0", "1");
    }

    private async Task<IRenderedComponent<Composer>> Box(MemberId writer) => (await Show(writer, "textarea")).FindComponent<Composer>();
}
