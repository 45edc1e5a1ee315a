using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Which discussion is an item's. Item 4 is on SB 54.</summary>
public sealed class ItemDiscussionTests
{
    private static readonly ThreadId Main = new("main"), Side = new("side");
    private static readonly BillId Ab1 = new("202520260AB1");
    private static readonly ThreadFact OnTheBill = new(Eq, Sb54, "Solid waste", Readers.GroupOnly);

    private static FakeMeeting WithBoth => Posted.Knowing(Main.Stream, OnTheBill).Knowing(Side.Stream, OnTheBill);

    private static FakeMeeting OnMain => WithBoth.Do(Chair, new SetDiscussion(4, Main, Replaces: null));

    [Fact]
    public void The_groups_only_discussion_on_the_bill_is_recorded_and_of_two_neither_is()
    {
        Find(Posted, Main).ThenRecorded(new MeetingEvent.DiscussionSet(4, Main));
        Find(Posted, Side, Main).ThenNothing();
        Find(InSession.Do(Chair, new Adjourn()), Main).ThenNothing();
    }

    [Fact]
    public void A_question_to_all_members_is_recorded_only_when_someone_writes_the_item()
    {
        var asked = Posted.Knowing(Posted.Stream, new DiscussionsFact([new(Side, Sb54, Readers.AllMembers)], []));

        asked.When(new FindDiscussions(Item: null), By.Rule).ThenNothing();
        asked.When(new FindDiscussions(Item: 4), By.Rule).ThenRecorded(new MeetingEvent.DiscussionSet(4, Side));
    }

    [Fact]
    public void A_recorded_discussion_is_never_replaced_by_the_hub()
    {
        Find(OnMain, Side).ThenNothing();
        OnMain.When(new NoteDiscussion(4, Side), By.Rule).ThenNothing();
        Posted.When(new NoteDiscussion(4, Side), By.Rule).ThenRecorded(new MeetingEvent.DiscussionSet(4, Side));
    }

    [Fact]
    public void An_earlier_releases_item_gets_the_discussion_that_its_members_were_asked_about_or_began_in_the_room()
    {
        var asked = Posted.Do(Staff, new AskForStances([Main], IsReminder: false));
        Find(asked, Side, Main).ThenRecorded(new MeetingEvent.DiscussionSet(4, Main));

        // The first 20 digits of the SHA-256 of "june/5/eq/1", which is how those releases named it.
        var begun = new ThreadId("210ef6416f7799e1e458");
        Posted.Knowing(Posted.Stream, new DiscussionsFact([new(Side, null), new(begun, null)], []))
            .When(new FindDiscussions(Item: null), By.Rule).ThenRecorded(new MeetingEvent.DiscussionSet(5, begun));
    }

    [Fact]
    public void An_item_that_is_carried_over_keeps_its_discussion_and_a_motions_item_gets_the_motions()
    {
        var (may, item) = (new MeetingId("may"), Posted.Plan().Find(4)!);
        var carried = Scheduled.Do(By.Rule, new TakeOver(may, item, Byline.Of(Chair.Profile, Eq)));
        var found = new DiscussionsFact([new(Side, Sb54), new(Main, Sb54)], [new(item.CarriedFrom(may), Main)]);
        carried.Knowing(carried.Stream, found).When(new FindDiscussions(1), By.Rule).ThenRecorded(new MeetingEvent.DiscussionSet(1, Main));

        var motion = new DebatedMotion(Main, 1, 1, "Support SB 54", SupportIt);
        var placed = Scheduled.Do(By.Rule, new AddItem(motion.AsItem(Sb54)) { Source = motion.Source() });
        Find(placed, Side, Main).ThenRecorded(new MeetingEvent.DiscussionSet(1, Main));
    }

    [Fact]
    public void Only_chairs_and_staff_change_it_and_the_posted_agenda_stays_as_it_is()
    {
        var change = new SetDiscussion(4, Side, Replaces: Main);

        Assert.All([Chair, ViceChair, Staff], by => OnMain.When(change, by).ThenRecorded(new MeetingEvent.DiscussionSet(4, Side)));
        Assert.All([Ana, Partner, Outsider, Clerk, HubAdmin],
            by => OnMain.When(change, by).ThenRefused(DiscussionRefusals.OnlyChairOrStaffChoose));
        OnMain.When(new NoteDiscussion(5, Side), Chair).ThenRefused(DiscussionRefusals.OnlyTheHubRecords);
        Assert.False(OnMain.Do(Clerk, new PostAgenda()).Do(Chair, change).Plan().IsChanged);
    }

    [Fact]
    public void A_choice_is_refused_if_it_is_not_the_groups_on_this_bill_or_replaces_one_unseen_or_the_chair_is_recused()
    {
        var change = new SetDiscussion(4, Side, Replaces: Main);
        var recused = Opened(OnMain.Do(Clerk, new OpenRoll(Eq))).Do(ViceChair, new Recuse(ViceChair.Member, 4, "I own a landfill"));

        When(OnTheBill with { Group = new("cs") }).ThenRefused(DiscussionRefusals.NotTheGroupsDiscussion);
        When(OnTheBill with { IsRemoved = true }).ThenRefused(DiscussionRefusals.NotTheGroupsDiscussion);
        When(OnTheBill with { Bill = Ab1 }).ThenRefused(DiscussionRefusals.DiscussionOfAnotherBill);
        OnMain.When(change with { Replaces = null }, Staff).ThenRefused(DiscussionRefusals.DiscussionChosenMeanwhile);
        recused.When(change, ViceChair).ThenRefused(DiscussionRefusals.RecusedFromChoosing);

        FakeMeeting.Decided When(ThreadFact side) => OnMain.KnowingNow(Side.Stream, side).When(change, Chair);
    }

    [Fact]
    public void An_edit_keeps_the_discussion_unless_it_names_another_bill()
    {
        var meeting = OnMain.Knowing(Ab1.Stream, new BillFact("AB 1", "Water"));

        Assert.Equal(Main, meeting.Do(Chair, new ChangeItem(4, Item(ItemKind.Action, "Landfills", Sb54))).Plan().DiscussionOf(4));
        Assert.Null(meeting.Do(Chair, new ChangeItem(4, Item(ItemKind.Action, "Water", Ab1))).Plan().DiscussionOf(4));
    }

    [Fact]
    public void Choosing_a_discussion_leaves_the_chairs_last_step_to_be_undone_and_outlasts_that()
    {
        var called = Opened(WithBoth.Do(Clerk, new OpenRoll(Eq))).Do(Chair, new CallItem(4)).Do(Staff, new SetDiscussion(4, Main, null));

        var undone = called.Do(Chair, new Undo(called.View().LastStep!.Line));

        Assert.Null(undone.Now().Item);
        Assert.Equal(Main, undone.Plan().DiscussionOf(4));
    }

    private static FakeMeeting.Decided Find(FakeMeeting meeting, params ThreadId[] onTheBill) => meeting
        .Knowing(meeting.Stream, new DiscussionsFact([.. onTheBill.Select(thread => new OpenDiscussion(thread, Sb54))], []))
        .When(new FindDiscussions(Item: null), By.Rule);
}
