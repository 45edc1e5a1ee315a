using Bunit;

namespace CalCities.Collab.Threads;

// Filters, questions and their answers, and closing.
public sealed partial class DiscussionTests
{
    [Fact]
    public async Task A_filter_keeps_its_posts_in_place_takes_in_new_ones_and_gives_way_to_a_link()
    {
        Stance[] stances = [Stance.For, Stance.Against, Stance.Question];
        for (var i = 1; i <= 12; i++)
            await Say(member, $"p{i}", $"Point {i}", stances[i % 3]);
        await Desk(chair).MarkRead(Bins, Versions.UpTo(11));
        await Do(chair, new ThreadCommand.Agree(new("p7")));
        var page = await Show(chair, until: ".jumps a");

        await Choose(page, "New 2");
        await page.InvokeAsync(() => page.FindComponent<Discussion>().Instance.MarkPostsRead([12]));
        Assert.Equal(Numbers(11, 12), Shown(page));
        Assert.Equal(["11", "12"], page.FindAll("li.post").Select(row => row.GetAttribute("data-row")));
        await Choose(page, "New 1");
        Assert.Equal(["post-p11"], Shown(page));
        await Choose(page, "Most agreed");
        Assert.Equal(["post-p7"], Shown(page));
        await Choose(page, "If amended");
        Assert.Equal("No posts match. Press All to see every post.", Words(page.Find(".post-filters p")));

        await Choose(page, "Support");
        await Say(member, "p13", "No", Stance.Against);
        await Say(member, "p14", "Yes", Stance.For);
        await page.WaitForAssertionAsync(() => Assert.Equal(["post-p3", "post-p6", "post-p9", "post-p12", "post-p14"], Shown(page)));
        await page.InvokeAsync(() => page.FindComponent<Discussion>().Instance.Seek("number-13"));
        Assert.Equal(Numbers(1, 14), Shown(page));
        Assert.Equal("All", Words(page.Find(".kinds [aria-pressed=true]")));
    }

    [Fact]
    public async Task A_search_finds_words_authors_and_numbers_but_nothing_that_is_hidden_from_the_reader()
    {
        for (var i = 1; i <= 4; i++)
            await Say(chair, $"p{i}", "Other words");
        await Say(member, "p5", "The **landfill** in San José");
        await Say(member, "p6", "Our landfills");
        await Say(chair, "p7", "Noted", answering: "p5");
        var page = await Show(chair);
        Assert.Equal("The landfill in San José", Words(page.Find("#post-p7 .cited p")));
        foreach (var (typed, first, last) in new[] { ("jose LAND", 5, 5), ("arcata", 5, 6), ("#2", 2, 2), ("landfill", 5, 6) })
        {
            await Search(page, typed);
            Assert.Equal(Numbers(first, last), Shown(page));
        }

        await Do(chair, new ThreadCommand.Hide(new("p5"), "Privacy"));
        await page.WaitForAssertionAsync(() => Assert.Equal(["post-p6"], Shown(page)));
        await Search(page, "jose");
        Assert.Empty(Shown(page));
        await Search(page, "");
        Assert.Equal("(no longer shown)", Words(page.Find("#post-p7 .cited p")));
    }

    [Fact]
    public async Task The_asker_marks_a_reply_or_a_later_post_as_the_answer_and_undoes_it()
    {
        await Say(member, "q", "Who pays?", Stance.Question);
        await Say(chair, "reply", "The state.", answering: "q");
        await Say(chair, "later", "Producers.");
        var other = await Show(await Seat("Eureka"));
        Assert.Equal(["Agree", "Answer", "More", "1 reply", "Agree", "Reply", "More"],
            other.FindAll("#post-q .actions > button, #post-reply .actions > button").Select(Words));

        var page = await Show(member);
        string[] ReadMarks() => [.. page.FindAll("li.post :is(.answered, .unanswered)").Select(Words)];
        Assert.Equal(["Open"], ReadMarks());
        await Press(page, "Mark as the answer");
        Assert.Equal(["Answered in #2", "The answer to #1"], ReadMarks());
        await Press(page, "Not the answer");
        Assert.Equal(["Open"], ReadMarks());

        await Tap(page, "#post-later", "Answers a question");
        await page.InvokeAsync(() => page.Find("#question-choice").ChangeAsync(new() { Value = "q" }));
        await page.InvokeAsync(() => page.Find("#post-later form").SubmitAsync());
        Assert.Equal(["Answered in #3", "The answer to #1"], ReadMarks());
        Assert.Empty(page.FindAll("#question-choice"));
        await Press(page, "Reopen the question");
        Assert.Equal(["Open"], ReadMarks());
    }

    [Fact]
    public async Task Closing_asks_what_came_of_it_and_the_chair_corrects_that()
    {
        var page = await Show(chair);
        await StateOutcome(page, "Close discussion", "We oppose <b>it</b>.");
        Assert.Equal("What came of it: We oppose <b>it</b>.", Words(page.Find(".closed-note .outcome")));
        await StateOutcome(page, "Edit the outcome", "We support it.");
        Assert.Equal("What came of it: We support it.", Words(page.Find(".closed-note .outcome")));
        await page.InvokeAsync(() => Button(page, "Reopen discussion").ClickAsync(new()));
        Assert.Empty(page.FindAll(".closed-note"));
    }

    [Fact]
    public async Task Whoever_opened_a_thread_is_following_it_and_stops_with_one_press()
    {
        var page = await Show(chair, until: ".thread-bar use[href='icons.svg#check']");
        await page.InvokeAsync(() => Button(page, "Following Who pays for the bins?, press to stop").ClickAsync(new()));
        await page.WaitForAssertionAsync(() => Assert.NotNull(Button(page, "Follow Who pays for the bins?")));
    }

    private static Task Choose(IRenderedComponent<ThreadPage> page, string kind) => Tap(page, ".kinds", kind);

    private static Task Search(IRenderedComponent<ThreadPage> page, string typed) =>
        page.InvokeAsync(() => page.Find(".post-filters input").InputAsync(new() { Value = typed }));

    private static async Task StateOutcome(IRenderedComponent<ThreadPage> page, string button, string outcome)
    {
        await page.InvokeAsync(() => Button(page, button).ClickAsync(new()));
        await page.InvokeAsync(() => page.Find("#outcome").ChangeAsync(new() { Value = outcome }));
        await page.InvokeAsync(() => page.Find("form[aria-label=Outcome]").SubmitAsync());
    }
}
