using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Staff put SB 54, which is item 4 already, and AB 1, which becomes item 6, on a posted agenda.</summary>
public sealed class PutOnAgendaTests
{
    private static readonly BillId Ab1 = new("202520260AB1");
    private static readonly ThreadId Waste = new("waste"), Water = new("water"), Other = new("other");
    private static readonly ItemText OnWater = Item(ItemKind.Action, "Water", Ab1);

    private static readonly ItemFile Report =
        new(new("june"), new string('a', 64), "Report.pdf", FileFormat.Pdf, 2_000, IsReport: true, IsPublic: false);

    private static readonly PutBills Press =
        new("press", [new(Item(ItemKind.Action, "Waste", Sb54), Waste, IsOpened: true), new(OnWater, Water, IsOpened: true)]);

    private static readonly TakeBackBills TakeBack = new("press", Unused: [Waste, Water]);

    private static FakeMeeting Before => Posted.Knowing(Ab1.Stream, new BillFact("AB 1", "Water"))
        .Knowing(Other.Stream, new ThreadFact(Eq, Ab1, "Water", Readers.GroupOnly)).Do(Clerk, new PostAgenda());

    private static FakeMeeting Put => Before.Do(Staff, Press);

    [Fact]
    public void One_press_adds_what_is_missing_records_the_discussions_and_asks_once()
    {
        var plan = Put.Plan();

        Assert.Equal([1, 2, 3, 4, 5, 6], plan.Items.Select(item => item.Item));
        Assert.Equal([Waste, Water], [plan.DiscussionOf(4)!.Value, plan.DiscussionOf(6)!.Value]);
        Assert.Equal([Waste, Water], plan.Absences.Discussions);
        Put.When(Press, Staff).ThenNothing();
        Before.When(Press, Ana).ThenRefused(MeetingRefusals.NotYourMeeting);
        Before.When(Press with { Press = new string('x', PutPress.MaxKeyLength + 1) }, Staff).ThenRefused(DiscussionRefusals.BadPress);
    }

    [Fact]
    public void Undo_leaves_the_agenda_as_it_was_posted()
    {
        var undone = Put.Do(Staff, TakeBack);

        Assert.Equal(Kinds.Write(Before.Plan().Items), Kinds.Write(undone.Plan().Items));
        Assert.False(undone.Plan().IsChanged);
        Assert.Empty(undone.Plan().Discussions);
        Assert.Empty(undone.Plan().Absences.Discussions);
        undone.When(TakeBack, Staff).ThenNothing();
        Put.When(TakeBack, Ana).ThenRefused(MeetingRefusals.NotYourMeeting);
        Before.When(TakeBack, Staff).ThenRefused(DiscussionRefusals.BadPress);
    }

    [Fact]
    public void Undo_keeps_an_item_that_was_edited_posted_or_given_a_file_or_another_discussion()
    {
        FakeMeeting[] workedOn =
        [
            Put.Do(Chair, new ChangeItem(6, OnWater with { Presenter = "Legislative Advocate" })),
            Put.Do(Chair, new PostAgenda()),
            Put.Do(Chair, new AttachFile(6, Report)),
            Put.Do(Chair, new SetDiscussion(6, Other, Replaces: Water)),
        ];

        Assert.All(workedOn, meeting =>
        {
            var plan = meeting.Do(Staff, TakeBack).Plan();
            Assert.Equal(meeting.Plan().Find(6)!.Text.Outline(), plan.Find(6)?.Text.Outline());
            Assert.Equal(meeting.Plan().DiscussionOf(6), plan.DiscussionOf(6));
        });
        Assert.Null(Put.Do(Chair, new MoveItem(6, 1)).Do(Staff, TakeBack).Plan().Find(6));
    }

    [Fact]
    public void An_item_that_was_there_keeps_its_new_discussion_once_that_is_in_use()
    {
        var plan = Put.Do(Staff, TakeBack with { Unused = [] }).Plan();

        Assert.Equal(Waste, plan.DiscussionOf(4));
        Assert.Equal([Waste], plan.Absences.Discussions);
        Assert.Null(plan.Find(6));
    }

    [Fact]
    public void Undo_of_a_second_press_leaves_what_the_first_did()
    {
        var again = Put.Do(Staff, new PutBills("again", [new(OnWater, Water, IsOpened: false)]));

        again.When(new TakeBackBills("again", []), Staff).ThenRecorded(new MeetingEvent.BillsTakenBack("again", []));
    }

    [Fact]
    public void A_meeting_remembers_only_its_latest_presses()
    {
        var many = Enumerable.Range(1, PutPress.MaxRemembered)
            .Aggregate(Put, (meeting, number) => meeting.Do(Staff, Press with { Press = FormattableString.Invariant($"press-{number}") }));

        Assert.Equal(PutPress.MaxRemembered, many.Plan().PutPresses.Length);
        many.When(TakeBack, Staff).ThenRefused(DiscussionRefusals.BadPress);
    }
}
