using System.Threading.Channels;
using Bunit;
using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Groups;
using CalCities.Collab.Live;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Preparing.Debates;
using CalCities.Collab.Testing;
using CalCities.Collab.Threads;
using CalCities.Collab.Threads.Writing;
using CalCities.Collab.Voting;
using Microsoft.Extensions.DependencyInjection;

namespace CalCities.Collab.Meetings;

/// <summary>The room's discussion on a real hub. Item 1 is on a bill that the committee discusses, and item 2 has no discussion.</summary>
public sealed class ItemDiscussionPageTests(GrainHost shared) : PagesOnAHub(shared), IClassFixture<GrainHost>
{
    private const string Trees = "All posts: Who waters them?";
    private const string Question = "All posts: A side question";
    private const string Unsent = "Between us, our council";

    private GroupId eq;
    private MemberId chair, ana, ben;

    private BillId Bill => OwnBill.Number.Id;
    private MeetingId June => new(Own["june"]);
    private ThreadId Main => new(Own["trees"]);
    private ThreadId Side => new(Own["side"]);

    protected override async Task Begin()
    {
        JSInterop.Mode = JSRuntimeMode.Loose;
        eq = await Hub.Found(Own["eq"], "Environmental Quality");
        chair = await Hub.Join(Own["chair"], "Mayor", "Davis", Duty.None, (eq, Role.Chair));
        ana = await Hub.Join(Own["ana"], "Mayor", "Arcata", Duty.None, (eq, Role.Member));
        ben = await Hub.Join(Own["ben"], "Mayor", "Biggs", Duty.None, (eq, Role.Member));
        await Do(Bill, new BillCommand.Observe(OwnBill));
        await Act(chair, Main, new ThreadCommand.Open(eq, Bill, "Who waters them?", Readers.GroupOnly));
        await Act(ana, Main, new ThreadCommand.SetStance(Stance.For));
        await Act(chair, June, new MeetingCommand.Schedule(eq, "June", false, TestClock.Now.AddDays(7), new("Hall", "", "", "", true)));
        await Act(chair, June, new MeetingCommand.AddItem(new(ItemKind.Action, "Trees", Bill, null, [])));
        await Act(chair, June, new MeetingCommand.AddItem(new(ItemKind.Action, "Rates", null, null, [])));
        await Hub.CaughtUp();
        await Act(ben, Side, new ThreadCommand.Open(eq, Bill, "A side question", Readers.AllMembers));
        await Say(ben, Side, "p1");
    }

    [Fact, Everyday]
    public async Task A_longer_side_discussion_changes_neither_the_agendas_link_nor_the_room()
    {
        var page = await Open(ana);
        await page.WaitForElementAsync($".agenda a[href='/threads/{Main}']", Patience);
        await CallFirstItem();
        await Shows(page, ".room-thread", Trees);

        await Say(ben, Side, "p2");
        await Hub.CaughtUp();
        Assert.Null((await (await Box(page)).Post(Unsent)).Refusal);

        await Shows(page, ".room-thread", Trees);
        await Shows(page, "li.post .words", Unsent);
    }

    [Fact]
    public async Task An_items_discussion_is_closed_as_a_duplicate_only_once_the_item_has_another()
    {
        ThreadCommand duplicate = new ThreadCommand.CloseAsDuplicate(Side);
        await Hub.CaughtUp();

        var refused = await Hub.Dispatcher.Execute(Caller.InProcess(chair), Main, new(Own["duplicate"]), duplicate);
        await Act(chair, June, new MeetingCommand.SetDiscussion(1, Side, Replaces: Main));
        await Act(chair, Main, duplicate);

        Assert.Equal(new Outcome.Refused(DiscussionRefusals.BelongsToItem), refused);
    }

    [Fact]
    public async Task The_chair_changes_the_discussion_and_a_half_written_post_still_goes_to_the_private_one()
    {
        await CallFirstItem();
        var page = await Open(ana);
        var box = await Box(page);
        Assert.True(await box.Save(Unsent, WritingBox.Written));

        await Act(chair, June, new MeetingCommand.SetDiscussion(1, Side, Replaces: Main));
        await Shows(page, ".left-behind p",
            "This item now has another discussion. Your post still goes to the one shown here, which the room has left.");
        await Shows(page, ".room-thread", Trees);
        Assert.Null((await box.Post(Unsent)).Refusal);

        await Shows(page, ".room-thread", Question);
        Assert.Equal(ana, Assert.Single(await Writers(Main)));
        Assert.Equal(ben, Assert.Single(await Writers(Side)));
    }

    [Fact]
    public async Task When_the_chair_moves_on_her_text_stays_in_reach_also_after_the_meeting()
    {
        await CallFirstItem();
        var page = await Open(ana);
        Assert.True(await (await Box(page)).Save(Unsent, WritingBox.Written));

        await Act(chair, June, new MeetingCommand.CallItem(2));
        await Shows(page, ".left-behind p", "The meeting has moved on. This box is still for item 1.");
        await Press(page, ".left-behind button");
        await Shows(page, "#first-post-readers", "Your post starts the discussion “Rates” in Environmental Quality.");
        await Shows(page, "textarea[aria-label='Write to the group']", "");
        await Act(chair, June, new MeetingCommand.Adjourn());

        var later = await Open(ana);
        await Shows(later, ".left-behind p", $"Not posted yet, on item 1: “{Unsent}”");
        await Press(later, ".left-behind button");
        await Shows(later, "textarea[aria-label='Write to the group']", Unsent);
    }

    [Fact]
    public async Task Two_members_who_begin_at_once_write_in_one_discussion_which_becomes_the_items()
    {
        await CallFirstItem();
        await Act(chair, June, new MeetingCommand.CallItem(2));
        var page = await Open(ana);
        var box = await Box(page);
        Assert.True(await box.Save(Unsent, WritingBox.Written));

        var place = new AgendaPlace(June, 2);
        var begun = place.NewThread(eq, number: 1);
        await Act(ben, begun, new ThreadCommand.Open(eq, null, "Rates", Readers.GroupOnly) { ForItem = place });
        await Say(ben, begun, "p1");
        await Shows(page, ".left-behind p", "Someone has started this item’s discussion. Your post will go there.");
        Assert.Null((await box.Post(Unsent)).Refusal);

        await Shows(page, ".room-thread", "All posts: Rates");
        var writers = await Writers(begun);
        Assert.Equal([ben, ana], writers);
    }

    [Fact]
    public async Task The_chair_chooses_a_new_private_discussion_on_the_agenda()
    {
        var page = await Open(chair);
        await page.WaitForElementAsync($".agenda a[href='/threads/{Main}']", Patience);
        await page.InvokeAsync(() => page.FindComponent<ChangeDiscussion>().Find("button").ClickAsync(new()));
        await page.WaitForElementAsync("#discussion-1", Patience);
        await page.InvokeAsync(() => page.Find("#discussion-1").ChangeAsync(new() { Value = "new." }));
        await page.InvokeAsync(() => page.Find("form[aria-label='Discussion of Trees']").SubmitAsync());

        var meeting = (MeetingFact)(await Hub.Grains.GrainOf(June.Stream).GetFact()).Fact!;
        var chosen = Assert.Single(meeting.Discussed).Thread;
        Assert.NotEqual(Main, chosen);
        Assert.Equal(Readers.GroupOnly, (await Hub.Grains.FactOf(chosen))!.Readers);
        await page.WaitForElementAsync($".agenda a[href='/threads/{chosen}']", Patience);
    }

    [Fact]
    public async Task A_recused_member_is_refused_outside_the_room_and_the_stage_stops_counting_her()
    {
        await CallFirstItem();
        var stage = await Open(chair);
        await Counts(supporters: 1);

        await Act(ana, June, new MeetingCommand.Recuse(ana, 1, "I own a nursery"));

        await Counts(supporters: 0);
        var agreeing = await Hub.Dispatcher.Execute(Caller.InProcess(ana), Side, new("agree"), new ThreadCommand.Agree(new("p1")));
        Assert.Equal(new Outcome.Refused(ThreadRefusals.Recused("Trees")), agreeing);
        await Act(chair, June, new MeetingCommand.CallItem(2));
        await Say(ana, Main, "p1");

        Task Counts(int supporters) => stage.WaitForAssertionAsync(
            () => Assert.Equal(supporters, stage.FindAll(".arc [href$=support]").Count), Patience);
    }

    [Fact]
    public async Task A_recused_member_is_told_on_the_discussions_own_page_and_is_not_shown_as_writing()
    {
        await CallFirstItem();
        var cancel = Xunit.TestContext.Current.CancellationToken;
        var changes = Channel.CreateUnbounded<bool>();
        await using var stage = await Services.GetRequiredService<LiveTopics>().Watch(Main, chair, Refresh, announcePresence: true, cancel);
        var openBefore = await OpenDiscussion(ana);
        await Act(ana, June, new MeetingCommand.Recuse(ana, 1, "I own a nursery"));

        await Type(openBefore);
        await IsTold(openBefore);
        stage.Signal(PresenceSignal.Writing);
        await UntilWriting(chair);
        Assert.DoesNotContain(new PresenceSignal(ana, PresenceSignal.Writing), stage.Presence);
        await IsTold(await OpenDiscussion(ana));

        await Act(chair, June, new MeetingCommand.CallItem(2));
        await Type(openBefore);
        await UntilWriting(ana);
        await openBefore.WaitForAssertionAsync(() => Assert.Empty(openBefore.FindAll(".recused")), Patience);

        Task Refresh(Action take)
        {
            take();
            changes.Writer.TryWrite(true);
            return Task.CompletedTask;
        }

        async Task UntilWriting(MemberId member)
        {
            while (!stage.Presence.Contains(new(member, PresenceSignal.Writing)))
                await changes.Reader.ReadAsync(cancel).AsTask().WaitAsync(Patience, cancel);
        }

        static Task Type(IRenderedComponent<Discussion> page) => page.InvokeAsync(page.FindComponent<Composer>().Instance.OnTyping);

        Task IsTold(IRenderedComponent<Discussion> page) => page.WaitForAssertionAsync(
            () => Assert.Equal(ThreadRefusals.Recused("Trees").Sentence, page.Find(".recused").TextContent), Patience);
    }

    private async Task<IRenderedComponent<Discussion>> OpenDiscussion(MemberId member)
    {
        await SignIn(member);
        var page = Render<Discussion>(given => given.Add(one => one.Thread, Main).Add(one => one.IsOnOwnPage, true));
        await page.WaitForElementAsync(".composer", Patience);
        return page;
    }

    private static async Task Press(IRenderedComponent<MeetingPage> page, string selector) =>
        await page.InvokeAsync(() => page.Find(selector).ClickAsync(new()));

    private static async Task<IRenderedComponent<Composer>> Box(IRenderedComponent<MeetingPage> page)
    {
        await page.WaitForElementAsync(".item-discussion .composer", Patience);
        return page.FindComponent<Composer>();
    }

    private async Task<IRenderedComponent<MeetingPage>> Open(MemberId member)
    {
        await SignIn(member);
        return Render<MeetingPage>(given => given.Add(page => page.Id, June.Value));
    }

    private async Task CallFirstItem()
    {
        await Act(chair, June, new MeetingCommand.PostAgenda());
        await Act(chair, June, new MeetingCommand.OpenRoll(eq));
        foreach (var member in new[] { chair, ana, ben })
            await Act(member, June, new MeetingCommand.CheckIn(member, member, IsRemote: false));
        await Act(chair, June, new MeetingCommand.CallToOrder());
        await Act(chair, June, new MeetingCommand.CallItem(1));
        await Hub.CaughtUp();
    }

    private async Task<List<MemberId>> Writers(ThreadId thread)
    {
        var page = await Hub.Grains.GetGrain<IThreadGrain>(thread.Value).ReadAfter(0);
        return [.. page.Events.Where(one => one.Event is ThreadEvent.Posted).Select(one => one.Actor.Member!.Value)];
    }

    private Task Say(MemberId member, ThreadId thread, string post) =>
        Act(member, thread, new ThreadCommand.Post(new(post), null, null, Stance.None, "Who pays?", []));

    private async Task Act<TCommand, TEvent>(MemberId member, IAggregateId<TCommand, TEvent> to, TCommand command)
        where TCommand : class, ICommand
    {
        var outcome = await Hub.Dispatcher.Execute(Caller.InProcess(member), to, new(Guid.NewGuid().ToString("N")), command);
        Assert.True(outcome is Outcome.Recorded, $"{command}: {outcome}");
    }
}
