using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>Starting, repairing, asking and reading, in real browsers.</summary>
[Collection(nameof(SecondLane))]
public sealed class ConversationJourneyTests(SmallDemo hub, Chromium chromium)
{
    [Fact]
    public async Task A_chair_starts_in_the_wrong_group_repairs_it_and_asks_the_right_one_and_no_draft_is_lost()
    {
        await using var chair = await chromium.Visit(hub.Address);
        var page = chair.Page;
        await chair.SignIn("eq-chair", "/threads/new?group=eq");
        await page.GetByLabel("What is it about?").FillAsync("sb 594: What do we recommend to the board");
        await Expect(Part(chair, "These discussions exist already")).ToContainTextAsync("SB 594: what do we recommend");
        await page.GetByLabel("First post").FillAsync("Should we tour a compost site, whatever AB 306 does?");
        await Press(chair, "Start the discussion");
        await Expect(page.GetByText("already has a discussion with this title")).ToBeVisibleAsync();
        await page.GetByLabel("What is it about?").FillAsync("A compost tour");
        await page.GetByLabel("First post").EvaluateAsync(
            """
            async box => {
                const picture = await new Promise(done => document.createElement('canvas').toBlob(done));
                const clipboardData = new DataTransfer();
                clipboardData.items.add(new File([picture], 'site.png'));
                clipboardData.setData('text/plain', 'site.png');
                box.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true }));
            }
            """);
        await Expect(page.GetByLabel("Files to post")).ToContainTextAsync("site.png");
        await page.Locator("#live #group").SelectOptionAsync("sacramento-valley");
        await Press(chair, "Start the discussion");
        await Expect(page.GetByText("Your post names AB 306")).ToBeVisibleAsync();
        await Press(chair, "Start the discussion");
        await Expect(chair.Posts()).ToContainTextAsync("site.png");
        await Expect(chair.Posts().GetByText("AB 306", new() { Exact = true })).ToHaveAttributeAsync("data-bill", "League: Oppose");

        await Open(chair, "Options");
        await page.GetByRole(AriaRole.Link, new() { Name = "Correct, move or remove" }).ClickAsync();
        await page.GetByLabel("New group").SelectOptionAsync("eq");
        await Press(chair, "Move the discussion");
        await chair.SendsPresses();

        await Unfold(chair, "Proposed motions");
        await Press(chair, "Propose a motion");
        await page.GetByLabel("Wording").FillAsync("Tour a compost site in May");
        await page.Locator(".thread-bar").GetByRole(AriaRole.Link, new() { Name = "Environmental Quality" }).ClickAsync();
        await Expect(page.Locator("h1")).ToHaveTextAsync("Environmental Quality");
        await page.GoBackAsync();
        await Expect(page.GetByLabel("Wording")).ToHaveValueAsync("Tour a compost site in May");
        await Press(chair, "Propose this motion");
        await Press(chair, "Ask the group");
        await Press(chair, "Send the request");

        await using var member = await chromium.Visit(hub.Address, new(390, 844));
        await member.SignIn("eq-member-33", "/");
        await Notified(member, ": A compost tour");
        await Expect(member.Page.Locator("#live #card-motion-1")).ToBeFocusedAsync();
        await Press(member, "Yes 0");
        await Expect(page.Locator(".question-card .answers")).ToContainTextAsync("1 of ");
        Assert.Empty(await chair.SeriousBarriers());

        await member.WritingBox().FillAsync("Half a thought");
        await Open(chair, "Options");
        await Press(chair, "Close discussion");
        await Press(chair, "Close this discussion");
        await Expect(member.Page.GetByText("Your text is kept until it reopens")).ToBeVisibleAsync();
        await Expect(member.WritingBox()).ToHaveValueAsync("Half a thought");
        await Expect(chair.WritingBox()).ToBeHiddenAsync();
        await member.Leave();
        await chair.Leave();
    }

    [Theory]
    [InlineData(1400, 900, 3, "eq-member-34")]
    [InlineData(390, 844, 2, "eq-member-35")]
    public async Task The_main_discussion_shows_several_posts_and_keeps_its_title_and_the_reading_place(
        int width, int height, int posts, string persona)
    {
        await using var reader = await chromium.VisitThread(hub.Address, persona, new("sb594-landfills"), new(width, height));
        var (page, place) = (reader.Page, reader.Page.Locator(".thread-bar .place"));
        await page.Locator("#post-p1").EvaluateAsync("post => post.scrollIntoView()");
        var last = (await page.Locator($"#post-p{posts}").BoundingBoxAsync())!;
        Assert.InRange(last.Y + last.Height, 0, (await reader.WritingBox().BoundingBoxAsync())!.Y);

        await page.Locator("#post-p8").EvaluateAsync("post => post.scrollIntoView()");
        await Expect(place).ToContainTextAsync("8 of");
        await Expect(page.Locator("h1")).ToBeInViewportAsync(new() { Ratio = 1 });
        await Press(reader, "More for post 8");
        await page.Locator("#post-p8 .cited a").ClickAsync();
        await Expect(place).Not.ToContainTextAsync("8 of");
        await page.GoBackAsync();
        await Expect(page.Locator("#live #post-p8")).ToBeFocusedAsync();
        await Expect(place).ToContainTextAsync("8 of");

        // She goes back before the hub has drawn the other page.
        await page.Locator("#post-p8 a:text('About the writer')").EvaluateAsync(
            "link => { link.closest('.room').dataset.left = ''; link.click(); history.back(); }");
        await Expect(page.Locator(".room:not([data-left]) #post-p8")).ToBeFocusedAsync();
        await Expect(place).ToContainTextAsync("8 of");

        await page.Locator("#post-p9 .words li").First.SelectTextAsync();
        await Press(reader, "Quote");
        await Expect(page.Locator(".composer .cited p")).ToHaveTextAsync("Most of you support a hearing before the permit.");
        await Expect(place).ToContainTextAsync("8 of");
        await Press(reader, "Find");
        await page.GetByLabel("Search posts").PressSequentiallyAsync("trucks show up");
        await Expect(reader.Posts().Locator("> li")).ToHaveCountAsync(1);
        await Expect(page.GetByLabel("Search posts")).ToHaveValueAsync("trucks show up");
        await reader.Leave();
    }
}
