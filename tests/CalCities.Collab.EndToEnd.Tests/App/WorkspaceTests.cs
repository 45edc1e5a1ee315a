using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using Microsoft.Playwright;
using static CalCities.Collab.OnPage;
using static Microsoft.Playwright.Assertions;

namespace CalCities.Collab;

/// <summary>The frame around every page, and a discussion on a phone.</summary>
[Collection(nameof(FirstLane))]
public sealed class WorkspaceTests(SmallDemo hub, Chromium chromium)
{
    [Fact]
    public async Task A_member_finds_what_is_unread_from_the_side_bar_and_keeps_it_on_public_pages()
    {
        var thread = await WithPosts("Unread in the side bar", 2);
        await using var desk = await chromium.Visit(hub.Address);
        await desk.SignIn("eq-member-21", "/library");
        var count = desk.Page.Locator(".places a[href='/groups/eq'] .count");
        await Expect(count).ToContainTextAsync("unread");
        var before = int.Parse((await count.TextContentAsync())!.Split(' ')[1], System.Globalization.CultureInfo.InvariantCulture);

        await count.ClickAsync();
        await desk.Loaded();
        var boxWasPressed = new TaskCompletionSource();
        await desk.Page.RouteAsync("**/composer.*js", async script =>
        {
            await boxWasPressed.Task;
            await script.ContinueAsync();
        });
        await desk.Page.Locator($"main a[href='/threads/{thread}']").ClickAsync();
        await Expect(desk.Page.Locator("h1")).ToHaveTextAsync("Unread in the side bar");
        await desk.WritingBox().ClickAsync();
        boxWasPressed.SetResult();
        await Press(desk, "Link");
        await Press(desk, "Link");
        await Expect(desk.WritingBox()).ToHaveValueAsync("[link text](https://)");
        await using var other = await chromium.Visit(hub.Address);
        await other.SignIn("eq-member-21", "/health/live");
        await Polling.Until("it is read", async () => (await (await other.Page.APIRequest.GetAsync("/me/unread")).JsonAsync())!.Value
            .GetProperty("/groups/eq").GetInt32() == before - 1);

        await desk.Page.GetByRole(AriaRole.Combobox, new() { Name = "Search the hub" }).PressSequentiallyAsync("email sett");
        await desk.Page.GetByRole(AriaRole.Option, new() { Name = "Email settings" }).First.ClickAsync();
        await desk.Page.ArrivesAt("/me/notices$");
        await Expect(count).ToHaveTextAsync($"{before - 1} unread");
        await desk.Leave();
    }

    [Fact]
    public async Task On_a_phone_a_discussion_opens_at_its_overview_and_later_at_the_first_unread_post_and_the_writing_box()
    {
        var thread = await WithPosts("Seventy posts", 70);
        await using var phone = await chromium.Visit(hub.Address, new(390, 844));
        await phone.SignIn("eq-member-22", $"/threads/{thread}");
        await Expect(phone.Page.Locator(".to-overview:visible")).ToBeInViewportAsync();
        await phone.SendsPresses();
        await Expect(phone.WritingBox()).ToBeEnabledAsync();
        await Expect(phone.Page.Locator("#post-p11 .words")).ToBeInViewportAsync();
        await Expect(phone.WritingBox()).ToBeInViewportAsync(new() { Ratio = 1 });
        await Press(phone, "Mark all as read");
        await Expect(Button(phone, "Mark all as read")).ToHaveCountAsync(0);

        await phone.WritingBox().ClickAsync();
        await phone.WritingBox().FillAsync("Rates follow costs");
        await phone.WritingBox().SelectTextAsync();
        await Press(phone, "Bold");
        await Press(phone, "Bulleted list");
        await Press(phone, "Preview");
        await Expect(Part(phone, "Preview").Locator("li strong")).ToHaveTextAsync("Rates follow costs");
        await SwitchTo(phone, "overview");
        await Expect(phone.Posts()).ToBeHiddenAsync();
        await SwitchTo(phone, "posts");
        await Expect(phone.WritingBox()).ToHaveValueAsync("- **Rates follow costs**");
        await phone.PostButton().ClickAsync();
        await Expect(phone.Posts().Locator("li li strong")).ToBeInViewportAsync();

        await phone.Page.GotoAsync("/threads");   // first, since posts that arrive on the screen count as read
        await Post(thread, 71, 72);
        await phone.Loaded();
        await phone.Page.Locator($"main a[href='/threads/{thread}']").ClickAsync();
        await Expect(phone.Page.Locator("#post-p71 .unread-mark")).ToBeInViewportAsync();
        await Expect(phone.WritingBox()).ToBeInViewportAsync(new() { Ratio = 1 });
        await phone.Leave();
    }

    [Fact]
    public async Task Colleagues_see_the_contact_details_that_a_member_shows_until_they_are_cleared()
    {
        await using Visitor member = await chromium.Visit(hub.Address), colleague = await chromium.Visit(hub.Address);
        await member.SignIn("eq-member-23", "/me");
        await colleague.SignIn("eq-member-24", "/health/live");
        await member.Page.GetByLabel("Email to show").FillAsync("city hall");
        await Press(member, "Save contact details");
        await Expect(member.Page.GetByText("Enter one email address").First).ToBeVisibleAsync();

        foreach (var (email, links) in new[] { ("hall@city.example", 1), ("", 0) })
        {
            await member.Page.GotoAsync("/me");
            await member.Page.GetByLabel("Email to show").FillAsync(email);
            await Press(member, "Save contact details");
            await Expect(member.Page.GetByText("Your contact details are saved.")).ToBeVisibleAsync();
            await colleague.Page.GotoAsync("/people/eq-member-23");
            await colleague.Loaded();
            await Expect(colleague.Page.Locator("main a[href='mailto:hall@city.example']")).ToHaveCountAsync(links);
        }

        await member.Leave();
        await colleague.Leave();
    }

    [Fact]
    public async Task A_question_from_a_persons_page_reaches_their_inbox_and_is_never_asked_where_they_cant_read_it()
    {
        await using Visitor member = await chromium.Visit(hub.Address, new(390, 844)), asked = await chromium.Visit(hub.Address);
        await member.SignIn("eq-member-26", "/people/delegate-002");
        await member.Page.GetByRole(AriaRole.Link, new() { Name = "Ask in a discussion" }).ClickAsync();
        await member.Page.ArrivesAt(@"/threads/new\?to=delegate-002$");
        await Expect(member.Page.GetByLabel("Everyone with an account")).ToBeCheckedAsync();
        await member.Page.GetByLabel("What is it about?").FillAsync("Your hauling contract");
        await member.Page.Locator("#live #group").SelectOptionAsync("eq");
        await member.Page.GetByLabel("This group and league staff").CheckAsync();
        await Press(member, "Start the discussion");
        await Expect(member.Page.GetByText("couldn’t read it").First).ToBeVisibleAsync();

        await member.Page.GetByLabel("Everyone with an account").CheckAsync();
        var mention = $"@Voting Delegate, {Demo.Personas.Find("delegate-002")!.City} ";
        await Expect(member.Page.GetByLabel("First post")).ToHaveValueAsync(mention);
        await member.Page.GetByLabel("First post").FillAsync($"{mention}could you share it?");
        await Press(member, "Start the discussion");
        await asked.SignIn("delegate-002", "/inbox");
        await OnPage.InInbox(asked, asked.Page.GetByText("mentioned you in “Your hauling contract”"));
        await member.Leave();
        await asked.Leave();
    }

    [Fact]
    public async Task A_member_looks_up_a_vote_that_the_clerk_entered_and_one_who_cast_none_finds_none()
    {
        await using var committee = await SmallCommittee.Found(hub.Address);
        await committee.Meet(SmallCommittee.Moment.RollCall);
        var absent = SmallCommittee.Members[2];
        foreach (var member in SmallCommittee.Members.Where(member => member != absent).Append(new(SmallCommittee.Chair)))
            await committee.Do(new MeetingCommand.Cast(1, member, Choice.No, 1), SmallCommittee.Clerk);
        await committee.Do(new MeetingCommand.MarkSilent(1, absent, Silence.Unreachable));
        await committee.Do(new MeetingCommand.CloseVote(1));
        await committee.Do(new MeetingCommand.Adjourn());
        await hub.CaughtUp();

        await using Visitor voter = await chromium.Visit(hub.Address), silent = await chromium.Visit(hub.Address);
        await voter.SignIn(SmallCommittee.Members[1].Value, "/me/votes");
        var vote = $"main a[href='/meetings/{committee.Meeting}/record']";
        await Expect(voter.Page.Locator(vote)).ToContainTextAsync("You voted No, entered by the clerk. The motion did not carry.");
        await silent.SignIn(absent.Value, "/me/votes");
        await Expect(silent.Page.Locator("h1")).ToHaveTextAsync("Your votes");
        await Expect(silent.Page.Locator(vote)).ToHaveCountAsync(0);
        await voter.Leave();
        await silent.Leave();
    }

    private async Task<ThreadId> WithPosts(string title, int count)
    {
        var thread = await SmallDemo.OpenThread(hub.Address, title);
        await Post(thread, 1, count);
        await hub.CaughtUp();
        return thread;
    }

    private async Task Post(ThreadId thread, int first, int last)
    {
        await using var writer = await (await HubSession.SignIn(hub.Address, "eq-member-25")).Connect(CancellationToken.None);
        for (var number = first; number <= last; number++)
        {
            var post = new ThreadCommand.Post(new($"p{number}"), null, null, Stance.None, $"Point {number}.", []);
            await writer.Execute(thread.Stream, $"p{number}", post, CancellationToken.None);
        }

        await hub.CaughtUp();
    }
}
