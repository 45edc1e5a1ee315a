using CalCities.Collab.BillNumbers;
using CalCities.Collab.Bills;
using CalCities.Collab.Threads;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;
using FakeThread = FakeAggregate<ThreadDecider, DiscussionThread, ThreadCommand, ThreadEvent>;

/// <summary>Ana is recused from item 4, on SB 54. None of these commands comes from the meeting's page.</summary>
public sealed class RecusedWritersTests
{
    private static readonly ThreadId Id = new("waste");
    private static readonly PostId Hers = new("hers"), His = new("his");
    private static readonly Refusal Refused = ThreadRefusals.Recused("Solid waste");
    private static readonly ThreadCommand.Post Post = new(new("new"), null, null, Stance.None, "Who pays?", []);

    private static FakeMeeting Recused => OnSb54.Do(Ana, new Recuse(Ana.Member, 4, "I own a landfill"));

    [Fact]
    public void She_takes_no_part_in_any_way_and_another_member_does()
    {
        var thread = During(Recused, Debate(Sb54));
        ThreadCommand[] ways =
        [
            Post, Post with { IsByEmail = true }, new ThreadCommand.Agree(His), new ThreadCommand.SetStance(Stance.Against),
            new ThreadCommand.NameCondition("Exempt landfills"), new ThreadCommand.Propose(null, new(Position.Oppose, "", "")),
            new ThreadCommand.Sound(1, 1, default(ProposalAnswer)), new ThreadCommand.AnswerPoll(1, [0]),
            new ThreadCommand.OpenPoll("When?", PollKind.OneChoice, ["Now", "Later"]), new ThreadCommand.Pick(1, 0, IsPicked: true),
        ];

        Assert.All(ways, way => thread.When(way, Ana).ThenRefused(Refused));
        Assert.All(ways, way => Assert.Null(thread.When(way, Cal).Decision.Refusal));
        thread.When(new ThreadCommand.Edit(Hers, "Vote no.", []), Ana).ThenRefused(Refused);
    }

    [Fact]
    public void She_can_take_back_what_she_said_before()
    {
        var thread = During(Recused, Debate(Sb54));

        Assert.NotEmpty(thread.When(new ThreadCommand.Withdraw(Hers), Ana).Decision.Events);
        Assert.NotEmpty(thread.When(new ThreadCommand.SetStance(Stance.None), Ana).Decision.Events);
    }

    [Fact]
    public void She_can_take_back_her_only_pick_but_not_change_an_answer_of_several()
    {
        var asked = Debate(Sb54).When(new ThreadCommand.OpenPoll("Which?", PollKind.SeveralChoices, ["Fees", "Dates"]), Cal).After;
        var withOne = asked.When(new ThreadCommand.AnswerPoll(2, [0]), Ana).After;
        var withTwo = asked.When(new ThreadCommand.AnswerPoll(2, [0, 1]), Ana).After;
        var unpick = new ThreadCommand.Pick(2, 0, IsPicked: false);

        Assert.IsType<ThreadEvent.PollAnswered>(Assert.Single(During(Recused, withOne).When(unpick, Ana).Decision.Events));
        During(Recused, withTwo).When(unpick, Ana).ThenRefused(Refused);
    }

    [Fact]
    public void It_holds_from_the_recusal_until_the_item_is_finished_wherever_she_is()
    {
        var ahead = InSession.Do(Ana, new Recuse(Ana.Member, 4, "I own a landfill"));
        FakeMeeting[] holding = [ahead, Recused.Do(Ana, new Leave(Ana.Member)), Recused.Do(Chair, new Recess())];
        FakeMeeting[] over =
            [Recused.Do(Chair, new CallItem(1)), Recused.Do(Ana, new TakeBackRecusal(Ana.Member, 4)), ahead.Do(Chair, new Adjourn())];

        Assert.All(holding, meeting => During(meeting, Debate(Sb54)).When(Post, Ana).ThenRefused(Refused));
        Assert.All(over, meeting => Assert.Null(During(meeting, Debate(Sb54)).When(Post, Ana).Decision.Refusal));
    }

    [Fact]
    public void It_covers_the_items_own_discussion_and_new_ones_on_its_bill_but_no_other_subject()
    {
        var chosen = Recused.Do(By.Rule, new NoteDiscussion(4, Id));
        var open = new ThreadCommand.Open(Eq, null, "Landfills", Readers.GroupOnly);
        var herOwn = Unopened.When(open, Ana).After;

        During(chosen, Debate(bill: null)).When(Post, Ana).ThenRefused(Refused);
        During(Recused, Unopened).When(open with { Bill = Sb54 }, Ana).ThenRefused(Refused);
        During(Recused, Unopened).When(open with { ForItem = new(new("june"), 4) }, Ana).ThenRefused(Refused);
        During(Recused, herOwn).When(new ThreadCommand.SetBill(Sb54, IsWarned: false), Ana).ThenRefused(Refused);
        Assert.Null(During(Recused, Debate(bill: null)).When(Post, Ana).Decision.Refusal);
    }

    [Fact]
    public void Undoing_an_opening_keeps_a_discussion_in_which_someone_has_only_taken_a_stance()
    {
        var opened = Unopened.When(new ThreadCommand.Open(Eq, Sb54, "Solid waste", Readers.GroupOnly), Staff).After;
        var remove = new ThreadCommand.Remove { OnlyIfUnused = true };

        Assert.Null(opened.When(remove, Staff).Decision.Refusal);
        opened.When(new ThreadCommand.SetStance(Stance.For), Ben).After.When(remove, Staff).ThenRefused(RepairRefusals.NotEmpty);
    }

    private static FakeThread Unopened =>
        new FakeThread(Id.Stream).Knowing(Eq.Stream, EqGroup).Knowing(Sb54.Stream, new BillFact("SB 54", "Solid waste"));

    private static FakeThread Debate(BillId? bill) => Unopened
        .When(new ThreadCommand.Open(Eq, bill, "Solid waste", Readers.GroupOnly), Chair).After
        .When(Post with { Id = Hers }, Ana).After
        .When(Post with { Id = His }, Ben).After
        .When(new ThreadCommand.SetStance(Stance.IfAmended), Ana).After
        .When(new ThreadCommand.SetStance(Stance.IfAmended), Cal).After
        .When(new ThreadCommand.Propose(null, SupportIt), Ben).After
        .When(new ThreadCommand.OpenPoll("Who pays?", PollKind.OneChoice, ["The city", "The county"]), Ben).After;

    private static FakeThread During(FakeMeeting meeting, FakeThread thread) => thread
        .KnowingNow(Eq.Stream, EqGroup with { Sitting = [MeetingId.Of(meeting.Stream)] })
        .Knowing(meeting.Stream, MeetingDecider.GetFact(meeting.State)!);
}
