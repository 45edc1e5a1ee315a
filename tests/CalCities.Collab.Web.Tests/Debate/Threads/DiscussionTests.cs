using System.Globalization;
using AngleSharp.Dom;
using Bunit;
using Bunit.TestDoubles;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Live.Circuits;
using CalCities.Collab.Live.Presses;
using CalCities.Collab.Live.SharedViews;
using CalCities.Collab.SignIn;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads.Writing;
using Microsoft.AspNetCore.Components;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;

namespace CalCities.Collab.Threads;

/// <summary>Discussions as a browser would have them, over a real hub: dispatcher, grains, log, followed topics. Only the browser's script is missing.</summary>
public sealed partial class DiscussionTests(GrainHost hub) : BunitContext, IClassFixture<GrainHost>, IAsyncLifetime
{
    private readonly OwnIds own = new();
    private LiveTopics topics = null!;
    private MemberId chair, member;
    private BunitAuthorizationContext signedIn = null!;
    private int sent;

    private GroupId Eq => new(own["eq"]);
    private ThreadId Bins => new(own["bins"]);

    public async ValueTask InitializeAsync()
    {
        await hub.Found(Eq.Value, "Environmental Quality");
        chair = await hub.Join(own["chair"], "Mayor", "Davis", Duty.None, (Eq, Role.Chair));
        member = await hub.Join(own["member"], "Council Member", "Arcata", Duty.None, (Eq, Role.Member));
        await hub.Join("follower", "Follower", null, Duty.Follower);
        topics = new LiveTopics(new ClusterSource(hub.Grains), TestClock.Shared, NullLogger<LiveTopics>.Instance);
        Services.AddSingleton<CalCities.Collab.Inbox.InboxReader>();
        Services.AddSingleton(topics).AddScoped<CircuitLine>().AddSingleton(hub.Dispatcher).AddSingleton(hub.Grains).AddSingleton(TestClock.Shared).AddQueries(hub.Services);
        signedIn = this.AddAuthorization();
        SetRendererInfo(new RendererInfo("Server", isInteractive: true));
        JSInterop.Mode = JSRuntimeMode.Loose;
        await Do(chair, new ThreadCommand.Open(Eq, null, "Who pays for the bins?", Readers.GroupOnly));
    }

    public new async ValueTask DisposeAsync()
    {
        await DisposeComponentsAsync();
        await Services.GetRequiredService<LiveTopics>().Stop();
        await base.DisposeAsync();
    }

    [Fact]
    public async Task A_discussion_shows_its_posts_in_order_with_names_and_stances()
    {
        await Say(member, "p1", "Rates **follow** costs.", Stance.For);
        await Say(chair, "p2", "Noted.", answering: "p1", quote: new Quote(new("p1"), 0, 0, 5));
        var page = await Show(chair);
        Assert.Equal("Who pays for the bins?", page.Find("h1").TextContent);
        Assert.Equal(
            ["Post 1 by Council Member, Arcata: Rates follow costs.", "Post 2 by Mayor, Davis: Noted."],
            page.FindAll("ol[aria-label=Posts] > li article").Select(post => $"{post.GetAttribute("aria-label")}: {post.QuerySelector(".words")!.TextContent.Trim()}"));
        Assert.Equal(("Replying to Council Member, Arcata", "Rates"), (Words(page.Find("#post-p2 .cited a")), Words(page.Find("#post-p2 .cited p"))));
        Assert.Equal("1 Support", Words(page.Find(".seat-chart .key > span")));
        Assert.Equal("Chair", page.Find("#post-p2 .chip").TextContent);
    }

    [Fact]
    public async Task Another_s_post_appears_by_itself()
    {
        var page = await Show(chair);
        await Say(member, "p1", "New words");
        await Reads(page, "#post-p1 .words", "New words");
    }

    [Fact]
    public async Task A_long_thread_shows_its_last_sixty_posts_and_older_ones_on_demand_two_hundred_at_most()
    {
        for (var i = 1; i <= 280; i++)
            await Say(member, $"p{i}", $"Post number {i}");
        var page = await Show(chair);
        Assert.Equal(Numbers(221, 280), Shown(page));
        await page.InvokeAsync(() => Button(page, "Show 50 earlier posts").ClickAsync(new()));
        Assert.Equal(Numbers(171, 280), Shown(page));
        await page.InvokeAsync(() => Button(page, "Show 50 earlier posts").ClickAsync(new()));
        await page.InvokeAsync(() => Button(page, "Show 50 earlier posts").ClickAsync(new()));
        Assert.Equal(Numbers(71, 270), Shown(page));
        await page.InvokeAsync(() => Button(page, "Show 10 later posts").ClickAsync(new()));
        Assert.Equal(Numbers(81, 280), Shown(page));

        var talk = page.FindComponent<Discussion>();
        Assert.True(await page.InvokeAsync(() => talk.Instance.Seek("post-p5")));
        Assert.Equal(Numbers(1, 60), Shown(page));
        Assert.False(await page.InvokeAsync(() => talk.Instance.Seek("nobody")));
    }

    [Fact]
    public async Task The_first_unread_post_is_marked_and_can_be_gone_to_until_it_was_read()
    {
        await Say(member, "p1", "one");
        await Desk(chair).MarkRead(Bins, Versions.UpTo(2));
        await Say(member, "p2", "two");
        await Say(member, "p3", "three");
        var page = await Show(chair);
        await page.WaitForAssertionAsync(() => Assert.Equal("New since you last read", Words(page.Find("#post-p2 .unread-mark"))));
        Assert.Single(page.FindAll(".unread-mark"));
        Assert.Equal("2 unread: go to the first", Words(page.Find(".jumps a")));
        var talk = page.FindComponent<Discussion>();
        await page.InvokeAsync(() => talk.Instance.MarkPostsRead([3]));
        Assert.Equal("1 unread: go to the first", Words(page.Find(".jumps a[data-post=p2]")));
        await page.InvokeAsync(() => talk.Instance.MarkPostsRead([0, 4_000]));
        Assert.Equal([new(0, 2), new VersionRun(3, 4)], (await Desk(chair).ReadIn([Bins]))[Bins].Runs);

        await page.InvokeAsync(() => Button(page, "Mark all as read").ClickAsync(new()));
        Assert.Empty(page.FindAll(".jumps a"));
        Assert.Equal([new VersionRun(0, 4)], (await Desk(chair).ReadIn([Bins]))[Bins].Runs);
    }

    [Fact]
    public async Task Agreeing_is_pressed_and_pressed_again_and_shows_names()
    {
        await Say(member, "p1", "one");
        var page = await Show(chair);
        await Press(page, "Agree");
        await Press(page, "Who agrees");
        Assert.Equal("Mayor, Davis agrees", Words(page.Find(".agreed")));
        Assert.Equal("true", Button(page, "Agree 1").GetAttribute("aria-pressed"));
        await Press(page, "Agree 1");
        Assert.Empty(page.FindAll(".agreed"));
    }

    [Fact]
    public async Task An_author_edits_with_the_earlier_text_to_be_seen_and_withdraws()
    {
        await Say(member, "p1", "First text");
        var page = await Show(member);
        await Press(page, "Edit");
        var composer = page.FindComponents<Composer>().Single(c => c.Instance.Editing is not null);
        await composer.WaitForAssertionAsync(() => Assert.False(composer.Find("textarea").HasAttribute("disabled")));
        Assert.Null((await composer.Post("Second text")).Refusal);
        Assert.Equal("Second text", Words(page.Find("#post-p1 .words")));
        await Press(page, "edited");
        Assert.Equal("First text", Words(page.Find("#post-p1 .history .words")));

        await Press(page, "Yes, withdraw it");
        Assert.StartsWith("Withdrawn by its author", Words(page.Find("#post-p1 .removed")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_editor_goes_at_once_when_it_is_given_up_and_the_text_stays()
    {
        await Say(member, "p1", "First text");
        var page = await Show(member);
        await Press(page, "Edit");
        await page.WaitForAssertionAsync(() => Assert.False(page.Find("#post-p1 textarea").HasAttribute("disabled")));
        await page.InvokeAsync(() => Button(page, "Cancel").ClickAsync(new()));
        Assert.Empty(page.FindAll("#post-p1 textarea"));
        Assert.Equal("First text", Words(page.Find("#post-p1 .words")));
    }

    [Fact]
    public async Task The_chair_pins_closes_and_hides_and_others_find_no_such_buttons()
    {
        await Say(member, "p1", "Names a private person");
        var page = await Show(chair);
        await Press(page, "Pin");
        Assert.Equal("Council Member, Arcata Names a private person", Words(page.Find("[aria-label=Pinned] a")));
        await Press(page, "Hide");
        // Found and pressed in one turn of the renderer: a live update may render between two.
        await page.InvokeAsync(() => page.Find($"#reason-{Bins}").ChangeAsync(new() { Value = "Privacy" }));
        await page.InvokeAsync(() => page.Find("form.reason").SubmitAsync());
        Assert.Contains(": Privacy", Words(page.Find("#post-p1 .removed")), StringComparison.Ordinal);
        Assert.Empty(page.FindAll("#post-p1 .words"));
        await StateOutcome(page, "Close discussion", "");
        Assert.StartsWith("Closed by Mayor, Davis", Words(page.Find(".closed-note")), StringComparison.Ordinal);
        Assert.Contains("Your text is kept", Words(page.Find("[data-closed] .composer")), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_member_finds_no_tools_of_the_chair_and_a_stranger_no_thread()
    {
        await Say(chair, "p1", "one");
        var page = await Show(member);
        Assert.Equal(["Agree", "Reply", "More", "Quote", "Propose a motion"], page.FindAll("#post-p1 .actions button").Select(Words));
        Assert.DoesNotContain(page.FindAll("button"), button => Words(button).Contains("thread", StringComparison.Ordinal));

        var stranger = await Show(new MemberId("follower"), "h1");
        Assert.Equal("Discussion not found", Words(stranger.Find("h1")));
    }

    [Fact]
    public async Task The_chair_takes_a_pin_off_again_and_shows_again_what_was_hidden()
    {
        await Say(member, "p1", "one");
        await Do(chair, new ThreadCommand.Pin(new("p1")));
        await Do(chair, new ThreadCommand.Hide(new("p1"), "By mistake"));
        var page = await Show(chair);
        Assert.Equal(["More", "Unpin", "Show again"], page.FindAll("#post-p1 .actions button").Select(Words));
        await Press(page, "Show again");
        Assert.Empty(page.FindAll("#post-p1 .removed"));
        await Press(page, "Unpin");
        Assert.Empty(page.FindAll("[aria-label=Pinned]"));
    }

    [Fact]
    public async Task Those_who_agree_are_a_count_that_opens()
    {
        await Say(chair, "p1", "one");
        for (var i = 1; i <= 4; i++)
            await Do(await Seat($"City {i}"), new ThreadCommand.Agree(new("p1")));
        var page = await Show(chair);
        Assert.Empty(page.FindAll(".agreed"));
        await Press(page, "4 agree");
        Assert.Equal("Mayor, City 1; Mayor, City 2; Mayor, City 3; Mayor, City 4 agree", Words(page.Find(".agreed")));
    }

    [Fact]
    public async Task The_words_of_a_hidden_post_are_on_the_pages_of_its_author_and_the_clerk_alone()
    {
        await Say(member, "p1", "A private name");
        var other = await Seat("Eureka");
        var clerk = await hub.Join("clerk", "Clerk", null, Duty.Clerk);
        await Do(chair, new ThreadCommand.Hide(new("p1"), "Privacy"));
        foreach (var (viewer, shown) in new[] { (other, ""), (member, "You wrote it, so you still see it:A private name"), (clerk, "You keep the record, so you still see it:A private name"), (chair, "") })
        {
            var page = await Show(viewer);
            var row = page.Find("#post-p1 article");
            Assert.EndsWith(": Privacy", Words(row.QuerySelector(".removed > span")!), StringComparison.Ordinal);
            Assert.Equal(shown, $"{row.QuerySelector(".removed > .muted")?.TextContent}{row.QuerySelector(".words")?.TextContent.Trim()}");
            Assert.Equal(shown.Length > 0, page.Markup.Contains("A private name", StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task A_press_that_names_no_act_or_no_post_or_what_the_person_may_not_do_changes_nothing()
    {
        await Say(chair, "p1", "one");
        await Say(member, "p2", "two");
        var page = await Show(member);
        var before = page.Find("[data-seen]").GetAttribute("data-seen");
        string[] unreadable =
        [
            """{"body":"agree post-p1 0"}""", """{"kind":"threads.agree"}""", """{"kind":"threads.agree","command":{"id":7}}""",
            """{"kind":"threads.agree","command":{"id":"p1","knew":null,"more":1}}""", """{"kind":"threads.agreed.v1","command":{}}""",
            """{"kind":"row","command":{"post":"p3","action":"Edit"}}""",
        ];
        ICommand[] withoutButton = [new ThreadCommand.Edit(new("p2"), "Changed", []), new Meetings.MeetingCommand.Object(1, member)];
        foreach (var json in unreadable.Concat(withoutButton.Select(Live.Presses.Press.For)))
            Assert.Equal(PressRefusals.OutOfDate.Sentence, await Deliver(page, json));
        Assert.Equal(ThreadRefusals.NoSuchPost.Sentence, await Deliver(page, new ThreadCommand.Agree(new("p3")), "post-p3"));
        Assert.Equal(before, page.Find("[data-seen]").GetAttribute("data-seen"));

        await Deliver(page, new ThreadCommand.Pin(new("p1")), "post-p1");
        await Deliver(page, new ThreadCommand.Agree(new("p2")), "post-p2");
        Assert.Equal(ThreadRefusals.OnlyTheChair.Sentence, Words(page.Find("#post-p1 [role=alert]")));
        Assert.Equal(ThreadRefusals.OwnPost.Sentence, Words(page.Find("#post-p2 [role=alert]")));
    }

    [Fact]
    public async Task What_a_page_follows_is_let_go_with_it()
    {
        await Show(chair);
        Assert.True(topics.Count > 0);
        var thread = topics.Open(
            Bins, member, step => { step(); return Task.CompletedTask; }, announcePresence: false, CancellationToken.None);
        await using var watch = await thread;
        await DisposeComponentsAsync();
        await Until(() => watch.Presence.IsEmpty);
    }

    private Task<MemberId> Seat(string city, string office = "Mayor") =>
        hub.Join(own[city.Replace(' ', '-').ToLowerInvariant()], office, city, Duty.None, (Eq, Role.Member));

    private IDraftsAndMarksGrain Desk(MemberId of) => hub.Grains.GetGrain<IDraftsAndMarksGrain>(of.Value);

    private async Task<IRenderedComponent<ThreadPage>> Show(MemberId viewer, string until = ".page-head h1")
    {
        await hub.SignIn(signedIn, viewer);
        var page = Render<ThreadPage>(p => p.Add(c => c.Id, Bins.Value));
        await page.WaitForAssertionAsync(() => Assert.NotNull(page.Find(until)));
        return page;
    }

    private static Task Ready(IRenderedComponent<ThreadPage> page) =>
        page.WaitForAssertionAsync(() => Assert.False(page.Find("textarea").HasAttribute("disabled")));

    private static IElement Button(IRenderedComponent<ThreadPage> page, string text) =>
        page.FindAll("button").Single(button => string.Equals(Words(button), text, StringComparison.Ordinal));

    private static Task<string> Press(IRenderedComponent<ThreadPage> page, string text) => Press(page, Button(page, text));

    private static Task<string> Press(IRenderedComponent<ThreadPage> page, IElement button) =>
        Deliver(page, Pressing.JsonOf(button), button.Closest("[data-press-subject]")!.GetAttribute("data-press-subject"));

    private static Task<string> Deliver(
        IRenderedComponent<ThreadPage> page, ICommand command, string subject, string? id = null, long? seen = null) =>
        Deliver(page, Live.Presses.Press.For(command), subject, id, seen);

    /// <summary>Hands a press over as press-delivery.js does, and returns the sentence that the browser gets.</summary>
    private static Task<string> Deliver(
        IRenderedComponent<ThreadPage> page, string json, string? subject = null, string? id = null, long? seen = null) =>
        page.InvokeAsync(async () =>
        {
            var section = page.Find("section[data-stream]");
            var press = Pressing.Of(json, id) with
            {
                Stream = section.GetAttribute("data-stream"),
                Subject = subject,
                Seen = seen ?? long.Parse(section.GetAttribute("data-seen")!, CultureInfo.InvariantCulture),
            };
            return Assert.Single(await page.FindComponent<PressReceiver>().Instance.ReceivePresses([press]));
        });

    private static string Words(IElement element) => string.Join(' ', element.TextContent.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private static IEnumerable<string> Numbers(int from, int to) => Enumerable.Range(from, to - from + 1).Select(i => $"post-p{i}");

    private static IEnumerable<string?> Shown(IRenderedComponent<ThreadPage> page) => page.FindAll("ol[aria-label=Posts] > li").Select(row => row.Id);

    private Task Say(MemberId by, string id, string body, Stance stance = Stance.None, string? answering = null, Quote? quote = null) =>
        Do(by, new ThreadCommand.Post(new(id), answering is null ? null : new PostId(answering), quote, stance, body, ImmutableArray<MemberId>.Empty));

    private async Task Do(MemberId by, ThreadCommand command) =>
        Assert.IsType<Outcome.Recorded>(await hub.Dispatcher.Execute(by, Bins, new CommandId($"c{++sent}"), command));

    private static async Task Until(Func<bool> reached)
    {
        using var poll = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        for (var left = Effort.Patience; left > TimeSpan.Zero && !reached(); left -= poll.Period)
            await poll.WaitForNextTickAsync(Xunit.TestContext.Current.CancellationToken);
        Assert.True(reached());
    }
}
