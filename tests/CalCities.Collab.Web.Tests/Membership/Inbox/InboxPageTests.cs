using Bunit;
using CalCities.Collab.Bills;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Positions;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Inbox;

/// <summary>The inbox, its bell and what one follows, over a real hub.</summary>
public sealed class InboxPageTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private const string
        Titles = "ul[aria-label=Notifications] b",
        Joined = "You joined Environmental Quality as a member, so see what is coming up there.",
        Mentioned = "Mayor, Davis mentioned you in “Rates”.",
        TwoPosts = "There are 2 new posts in “Rates”.";

    private GroupId eq;
    private MemberId davis, arcata, clerk;

    private ThreadId Rates => new(Own["rates"]);
    private string Address => Services.GetRequiredService<Microsoft.AspNetCore.Components.NavigationManager>().Uri;

    protected override async Task Begin()
    {
        eq = await Hub.Found(Own["eq"], "Environmental Quality");
        davis = await Hub.Join(Own["eq-chair"], "Mayor", "Davis", seats: (eq, Role.Chair));
        arcata = await Hub.Join(Own["eq-member-01"], "Mayor", "Arcata", seats: (eq, Role.Member));
        clerk = await Hub.Join(Own["clerk"], "Clerk", null, Duty.Clerk);
        await Send(davis, Rates, new ThreadCommand.Open(eq, null, "Rates", Readers.GroupOnly));
    }

    [Fact]
    public async Task An_empty_inbox_says_what_will_be_there()
    {
        await SignIn(clerk);
        var page = Render<InboxPage>();
        await Shows(page, ".queue .empty", "Nothing yet. Follow a bill, group or discussion to get its updates here.");
        await Shows(page, "#followed + .empty", "Nothing yet. Press “Follow” on a bill, a group or a discussion.");
        await Shows(Render<Bell>(), ".count");
    }

    [Fact]
    public async Task An_announcement_reaches_a_seat_that_follows_nothing_once_and_leaves_the_inbox_when_it_is_withdrawn()
    {
        await Hub.CaughtUp();
        await SignIn(davis);
        var roster = await Services.GetRequiredService<GroupQueries>().Roster(eq);
        GoTo("do=announce");
        var form = Render<AnnouncementForm>(given => given.Add(one => one.Group, eq).Add(one => one.Roster, roster));
        await Shows(form, "p b", "1 member");
        await form.InvokeAsync(() => form.Find("#announce-title").Change("Your numbers"));
        await form.InvokeAsync(() => form.Find("#announce-body").Change("By Friday, please."));
        await form.InvokeAsync(() => GoTo("tab=people"));
        await Shows(form, "section:not([hidden]) form");
        await form.InvokeAsync(() => GoTo("do=announce"));
        await Shows(form, "p b", "1 member");
        await form.InvokeAsync(() => Task.WhenAll(form.Find("form").SubmitAsync(), form.Find("form").SubmitAsync()));
        var thread = new ThreadId(Address.Split('/')[^1]);
        await DisposeComponentsAsync();

        await SignIn(arcata);
        var page = Render<InboxPage>();
        await Queues(page, Titles, "New: Mayor, Davis wrote to all of Environmental Quality: “Your numbers”.", $"New: {Joined}");
        await Send(davis, thread, new ThreadCommand.Withdraw(new("announcement")));
        await Queues(page, Titles, $"New: {Joined}");
    }

    [Fact]
    public async Task A_long_inbox_counts_all_its_entries_and_sends_the_older_ones_when_asked()
    {
        var titles = Enumerable.Range(1, Queue.ShownAtFirst).Select(number => $"topic-{number}").ToArray();
        foreach (var title in titles)
        {
            await Send(davis, new ThreadId(title), new ThreadCommand.Open(eq, null, title, Readers.GroupOnly));
            await Send(davis, new ThreadId(title), new ThreadCommand.Post(new("ask"), null, null, Stance.None, "@Mayor, Arcata", [arcata]));
        }

        await Hub.CaughtUp();
        await SignIn(arcata);
        var page = Render<InboxPage>();
        string[] newest = [.. titles.Reverse().Select(title => $"New: Mayor, Davis mentioned you in “{title}”.")];
        await Shows(page, "#queue", "26 unread");
        await Queues(page, Titles, newest);

        await page.InvokeAsync(() => page.Find(".show-all").Click());
        await Queues(page, Titles, [.. newest, $"New: {Joined}"]);
    }

    [Fact]
    public async Task A_notice_about_a_bill_says_its_subject()
    {
        var (bill, staff) = (SomeBills.Number.Id, await Hub.Join("staff", "Lobbyist", null, Duty.Staff));
        await Do(bill, new BillCommand.Observe(SomeBills.Observed));
        await Send(arcata, FollowingId.Of(arcata), new FollowingCommand.Follow(SubjectId.Of(bill.Stream)));
        await Send(staff, PositionId.Of(bill), new PositionCommand.TakeUnderPolicy(new(Position.Support, "", ""), "Urban forests, p. 4"));
        await Hub.CaughtUp();
        await SignIn(arcata);

        var line = await Render<InboxPage>().WaitForElementAsync("ul[aria-label=Notifications] a[href^='/bills'] + .small", Patience);
        Assert.EndsWith(" · Street trees: grants", line.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task New_posts_of_a_thread_are_one_entry_that_leads_to_the_first_of_them_and_the_bell_counts_the_dots()
    {
        await Send(arcata, FollowingId.Of(arcata), new FollowingCommand.Follow(SubjectId.Of(Rates.Stream)));
        await Send(arcata, Rates, new ThreadCommand.Post(new("opening"), null, null, Stance.None, "Opening", []));
        await Post("one", "First");
        await Hub.CaughtUp();
        await SignIn(arcata);
        var (page, bell) = (Render<InboxPage>(), Render<Bell>());
        await Queues(page, Titles, "New: Mayor, Davis posted in “Rates”.", $"New: {Joined}");
        await Shows(bell, ".bell .count", "2");
        Assert.Equal("", bell.Find("[role=status]").TextContent);

        await Post("two", "Second");
        await Post("three", "Third @Mayor, Arcata", arcata);

        await Queues(page, Titles, $"New: {Mentioned}", $"New: {TwoPosts}", $"New: {Joined}");
        Assert.Equal([$"/threads/{Rates}#post-three", $"/threads/{Rates}#post-one", $"/groups/{eq}"],
            page.FindAll("ul[aria-label=Notifications] a").Select(link => link.GetAttribute("href")!));
        await Shows(bell, ".bell .count", "3");
        Assert.Equal(("Inbox, 3 new", 3), (bell.Find(".bell").GetAttribute("aria-label"), page.FindAll(".is-new").Count));
        await Shows(page, "#queue", "3 unread");

        // What was read in the thread is read here, once anything tells; and the bell hears of the page's marks at once.
        await Hub.Grains.GetGrain<IDraftsAndMarksGrain>(arcata.Value).MarkRead(Rates, Versions.UpTo(4));
        Services.GetRequiredService<InboxReader>().NotifyMarksChanged(arcata);
        await Queues(page, Titles, $"New: {Mentioned}", TwoPosts, $"New: {Joined}");
        await Shows(bell, ".bell .count", "2");
        await page.InvokeAsync(() => page.Find("button[aria-label^='Dismiss: Mayor, Davis']").Click());
        await Shows(bell, ".bell .count", "1");
        await page.InvokeAsync(() => page.Find(".mark-all").Click());
        await Shows(bell, ".bell", "Inbox");
        await Shows(page, "#queue", "All read");
        Assert.Equal("", bell.Find("[role=status]").TextContent);
        await Queues(page, Titles, TwoPosts, Joined);

        await Post("four", "Fourth");
        await Shows(bell, ".bell .count, [role=status]", "1", "There is something new in your inbox.");
    }

    [Fact]
    public async Task What_arrives_waits_behind_a_button_and_is_not_marked_with_the_rest()
    {
        await Hub.CaughtUp();
        await SignIn(arcata);
        var (page, bell) = (Render<InboxPage>(), Render<Bell>());
        await Shows(page, Titles, $"New: {Joined}");

        await Post("one", "Ask @Mayor, Arcata", arcata);
        await Shows(page, "button[value=arrivals]", "Show 1 new");
        await page.InvokeAsync(() => page.Find(".mark-all").ClickAsync(new()));

        await Shows(page, Titles, Joined);
        await Shows(bell, ".bell .count", "1");
        await Queues(page, Titles, $"New: {Mentioned}", Joined);
    }

    [Theory, InlineData(".mark-all"), InlineData(".queue li button")]
    public async Task Dismissing_and_marking_all_are_undone_by_the_same_button(string button)
    {
        await Hub.CaughtUp();
        await SignIn(arcata);
        var (page, bell) = (Render<InboxPage>(), Render<Bell>());
        await Shows(page, Titles, $"New: {Joined}");
        await page.InvokeAsync(() => page.Find(button).ClickAsync(new()));
        await Shows(bell, ".bell", "Inbox");
        await Shows(page, button, "Undo");

        await page.InvokeAsync(() => page.Find(button).ClickAsync(new()));

        await Shows(bell, ".bell .count", "1");
        await Shows(page, Titles, $"New: {Joined}");
    }

    [Fact]
    public async Task A_filter_shows_and_marks_only_its_own_rows()
    {
        await Post("one", "Ask @Mayor, Arcata", arcata);
        await Hub.CaughtUp();
        await SignIn(arcata);
        foreach (var filter in new[] { "bills", "meetings" })
        {
            GoTo($"show={filter}");
            await Queues(Render<InboxPage>(), Titles);
        }

        await Shows(NeedsYou(), Titles, $"New: {Mentioned}");
        GoTo("show=discussions");
        var page = Render<InboxPage>();
        await Shows(page, Titles, $"New: {Mentioned}");
        await page.InvokeAsync(() => page.Find(".mark-all").ClickAsync(new()));

        GoTo("show=all");
        await Shows(page, Titles, Mentioned, $"New: {Joined}");
        await Queues(NeedsYou(), Titles);
    }

    [Fact]
    public async Task Pressing_an_entry_reads_it()
    {
        await Post("one", "Ask @Mayor, Arcata", arcata);
        await Hub.CaughtUp();
        await SignIn(arcata);
        var (page, bell) = (Render<InboxPage>(), Render<Bell>());
        await Shows(bell, ".bell .count", "2");
        await Shows(page, "#queue", "2 unread");
        await page.InvokeAsync(() => page.Find("ul[aria-label=Notifications] a").Click());
        await Shows(bell, ".bell .count", "1");
    }

    [Fact]
    public async Task Marking_a_mention_as_read_leaves_an_older_answer_new()
    {
        await Send(arcata, Rates, new ThreadCommand.Post(new("mine"), null, null, Stance.None, "Mine", []));
        await Send(davis, Rates, new ThreadCommand.Post(new("answer"), new("mine"), null, Stance.None, "Answer", []));
        await Post("one", "Ask @Mayor, Arcata", arcata);
        await Hub.CaughtUp();
        await SignIn(arcata);
        var page = Render<InboxPage>();
        await Shows(page, "#queue", "3 unread");

        await page.InvokeAsync(() => page.Find("button[aria-label^='Dismiss: Mayor, Davis mentioned']").Click());

        await Shows(page, ".note", "Dismissed.");
        await Queues(Render<InboxPage>(), Titles,
            Mentioned, "New: Mayor, Davis replied to you in “Rates”.", $"New: {Joined}");
        await Shows(NeedsYou(), "details a", Mentioned);
    }

    [Fact]
    public async Task What_one_may_no_longer_read_leaves_the_open_page_and_the_bell()
    {
        await Post("one", "Between us, @Mayor, Arcata", arcata);
        await Hub.CaughtUp();
        await SignIn(arcata);
        var (page, bell) = (Render<InboxPage>(), Render<Bell>());
        await Shows(bell, ".bell .count", "2");

        await Do(eq, new GroupCommand.VacateSeat(arcata));

        await Queues(page, Titles,
            "New: Your seat in Environmental Quality has ended, but you can still follow the group.", $"New: {Joined}");
        await Shows(bell, ".bell .count", "2");
        Assert.DoesNotContain("Between us", page.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_meetings_notice_says_which_body_and_when_and_leads_to_the_meeting()
    {
        var june = new MeetingId("june");
        var starts = new DateTimeOffset(2036, 6, 3, 17, 30, 0, TimeSpan.Zero);
        await Send(clerk, june, new MeetingCommand.Schedule(eq, "June meeting", false, starts, new Place("1400 K Street, Sacramento", "", "", "", true)));
        await Send(clerk, june, new MeetingCommand.AddItem(new ItemText(ItemKind.Action, "Bins", null, null, [])));
        await Send(clerk, june, new MeetingCommand.PostAgenda());
        await Hub.CaughtUp();
        await SignIn(arcata);
        var page = Render<InboxPage>();

        var line = await page.WaitForElementAsync(".queue li:first-child .small", Patience);
        Assert.EndsWith(" · Environmental Quality, Jun 3, 2036, 10:30 a.m. Pacific time: 1 item",
            line.TextContent, StringComparison.Ordinal);
        Assert.Equal("/meetings/june", page.Find("ul[aria-label=Notifications] a").GetAttribute("href"));
    }

    [Fact]
    public async Task Someone_follows_by_one_press_lets_go_by_another_and_sees_all_in_the_inbox()
    {
        await Hub.CaughtUp();
        await SignIn(arcata);
        var button = Render<FollowButton>(p => p.Add(b => b.Subject, SubjectId.Of(Rates.Stream)).Add(b => b.Name, "Rates"));
        await Shows(button, "button", "Follow Rates");
        await button.InvokeAsync(() => button.Find("button").Click());
        await Shows(button, "button", "Following Rates, press to stop");

        var page = Render<InboxPage>();
        await Shows(page, "ul[aria-label=Followed] .grow", "Rates Discussion");
        await Shows(page, "ul[aria-label='Your groups'] li", "Environmental Quality Mute meetings: Environmental Quality");
        await page.InvokeAsync(() => page.Find("ul[aria-label='Your groups'] button").Click());
        await Shows(page, "ul[aria-label='Your groups'] button", "Unmute meetings: Environmental Quality");
        await page.InvokeAsync(() => page.Find("ul[aria-label=Followed] button").Click());
        await Shows(page, "#followed + .empty", "Nothing yet. Press “Follow” on a bill, a group or a discussion.");
        await Shows(button, "button", "Follow Rates");
    }

    [Fact]
    public async Task What_may_not_be_followed_says_why()
    {
        await SignIn(await Hub.Join("follower", "Council Member", "Danville", Duty.Follower));
        var button = Render<FollowButton>(p => p.Add(b => b.Subject, SubjectId.Of(Rates.Stream)).Add(b => b.Name, "Rates"));
        await Shows(button, "button", "Follow Rates");
        await button.InvokeAsync(() => button.Find("button").Click());
        await Shows(button, "[role=alert]", FollowingRefusals.NothingToFollow.Sentence);
    }

    [Fact]
    public async Task Before_a_page_is_live_the_bell_is_a_link_and_follows_nothing()
    {
        await SignIn(arcata);
        SetRendererInfo(new Microsoft.AspNetCore.Components.RendererInfo("Static", isInteractive: false));
        var bell = Render<Bell>(p => p.SetAssignedRenderMode(Microsoft.AspNetCore.Components.Web.RenderMode.InteractiveServer));
        Assert.Equal(("/inbox", "Inbox"), (bell.Find("a").GetAttribute("href"), bell.Find("a").GetAttribute("aria-label")));
        Assert.Equal(0, Services.GetRequiredService<LiveTopics>().Count);
    }

    [Fact]
    public async Task On_a_page_that_is_never_live_the_bell_counts_what_is_new_as_the_page_is_made()
    {
        await Post("one", "Ask @Mayor, Arcata", arcata);
        await Hub.CaughtUp();
        await SignIn(arcata);
        SetRendererInfo(new Microsoft.AspNetCore.Components.RendererInfo("Static", isInteractive: false));

        await Shows(Render<Bell>(), ".bell .count", "2");
    }

    [Fact]
    public async Task A_bell_that_goes_lets_its_list_go()
    {
        await SignIn(arcata);
        var bell = Render<Bell>();
        await Shows(bell, ".bell .count", "1");
        var topics = Services.GetRequiredService<LiveTopics>();
        var followed = topics.Count;
        await DisposeComponentsAsync();
        Assert.True(topics.Count < followed, $"{topics.Count} of {followed} are still followed.");
    }

    private Task Post(string id, string text, params MemberId[] mentions) => Send(davis, Rates, new ThreadCommand.Post(new(id), null, null, Stance.None, text, [.. mentions]));

    private async Task Send<TCommand, TEvent>(MemberId by, IAggregateId<TCommand, TEvent> to, TCommand command) where TCommand : class, ICommand =>
        Assert.IsType<Outcome.Recorded>(await Hub.Dispatcher.Execute(Caller.InProcess(by), to, new CommandId(Guid.NewGuid().ToString("N")), command, Xunit.TestContext.Current.CancellationToken));
}
