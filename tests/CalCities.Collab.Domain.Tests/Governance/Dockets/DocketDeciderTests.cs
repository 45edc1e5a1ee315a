using CalCities.Collab.BillNumbers;
using CalCities.Collab.Following;
using CalCities.Collab.Groups;
using CalCities.Collab.Meetings;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Notices;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;

namespace CalCities.Collab.Dockets;

using FakeDocket = FakeAggregate<DocketDecider, DocketView, DocketCommand, DocketEvent>;

public sealed class DocketDeciderTests
{
    private static readonly GroupId Board = new("board"), Eq = new("eq");
    private static readonly BillId Ab831 = new("202520260AB831");
    private static readonly MeetingId June = new("board-june"), July = new("board-july");
    private static readonly DateTimeOffset InJune = By.Start.AddDays(30), InJuly = By.Start.AddDays(60);
    private static readonly ItemText Draft = new(ItemKind.Action, "AB 831: recommendation of Environmental Quality", Ab831, new MotionWords(Position.Support, "", ""), []);
    private static readonly FakeDocket Empty = new(DocketId.Of(Board).Stream);
    private static readonly Actor President = By.Person("president", new Seat(Board, Role.Chair)), Stranger = By.Person("eq-chair", new Seat(Eq, Role.Chair));

    [Fact]
    public void What_enters_waits_until_a_meeting_is_scheduled_and_then_goes_on_its_agenda_once()
    {
        var waiting = Do(Empty, new DocketCommand.Enter("a", Draft));
        Assert.Single(waiting.State.Waiting);

        waiting.When(new DocketCommand.OpenAgenda(June, InJune), By.Rule).ThenRecorded(new DocketEvent.AgendaOpened(June, InJune), new DocketEvent.Placed(1, June, Draft) { Source = "a" })
            .When(new DocketCommand.OpenAgenda(June, InJune), By.Rule).ThenNothing();
    }

    [Fact]
    public void What_enters_goes_on_the_next_agenda_that_is_open() =>
        Do(Do(Empty, new DocketCommand.OpenAgenda(July, InJuly)), new DocketCommand.OpenAgenda(June, InJune))
            .When(new DocketCommand.Enter("a", Draft), By.Rule).ThenRecorded(new DocketEvent.Entered(1, "a", Draft), new DocketEvent.Placed(1, June, Draft) { Source = "a" });

    [Fact]
    public void A_posted_agenda_and_one_whose_time_has_come_take_no_more()
    {
        var posted = Do(Do(Do(Empty, new DocketCommand.OpenAgenda(June, InJune)), new DocketCommand.OpenAgenda(July, InJuly)), new DocketCommand.CloseAgenda(June));
        posted.When(new DocketCommand.Enter("a", Draft), By.Rule).ThenRecorded(new DocketEvent.Entered(1, "a", Draft), new DocketEvent.Placed(1, July, Draft) { Source = "a" });

        Do(Empty, new DocketCommand.OpenAgenda(June, InJune)).At(InJune).When(new DocketCommand.Enter("a", Draft), By.Rule).ThenRecorded(new DocketEvent.Entered(1, "a", Draft));
    }

    [Fact]
    public void What_was_placed_on_a_meeting_that_is_cancelled_goes_on_the_next()
    {
        var placed = Do(Do(Empty, new DocketCommand.OpenAgenda(June, InJune)), new DocketCommand.Enter("a", Draft));

        var waits = placed.When(Ended(cancelled: true), By.Rule).ThenRecorded(new DocketEvent.AgendaClosed(June, true));
        Assert.Single(waits.State.Waiting);
        waits.When(new DocketCommand.OpenAgenda(July, InJuly), By.Rule).ThenRecorded(new DocketEvent.AgendaOpened(July, InJuly), new DocketEvent.Placed(1, July, Draft) { Source = "a" });
    }

    /// <summary>What becomes of an item on a posted agenda when the meeting is over: whether it was cancelled, whether the item was left, and whether it waits again.</summary>
    [Theory]
    [InlineData(true, true, true)]
    [InlineData(true, false, true)]   // the agenda had not taken it up yet
    [InlineData(false, true, true)]
    [InlineData(false, false, false)]
    public void What_a_meeting_did_not_reach_waits_again_once_as_it_read_there(bool cancelled, bool left, bool waits)
    {
        var withPaper = Draft with { Attachments = [new Attachment("Packet", "https://example.org/packet.pdf")] };
        var posted = Do(Posted, new DocketCommand.OpenAgenda(July, InJuly));
        var end = Ended(cancelled, left ? [new AgendaItem(3, withPaper, "AB 831") { Source = "a" }] : []);

        var over = Do(posted, end);
        Assert.Empty(over.State.Waiting);
        var placed = over.State.Entries.Where(entry => entry.Meeting == July).ToArray();
        Assert.Equal(waits ? [Kinds.Write(left ? withPaper : Draft)] : Array.Empty<string>(), placed.Select(entry => Kinds.Write(entry.Item)));
        over.When(end with { Left = [] }, By.Rule).ThenNothing();

        // Without another agenda it waits for one.
        Assert.Equal(waits ? 1 : 0, Do(Posted, end).State.Waiting.Count());
    }

    [Fact]
    public void What_a_calendar_could_not_take_up_any_more_waits_again_with_its_recommendation() =>
        Assert.Equal(Draft.Recommends, Assert.Single(Do(Posted, Ended(cancelled: false, new AgendaItem(3, Draft with { Recommends = null }, "AB 831") { Source = "a" })).State.Waiting).Item.Recommends);

    [Fact]
    public void An_item_that_its_keepers_put_off_is_followed_to_the_later_meeting()
    {
        var moved = Posted.When(new DocketCommand.MoveItem("a", July), By.Rule).ThenRecorded(new DocketEvent.Moved(1, July));
        moved.When(new DocketCommand.MoveItem("a", July), By.Rule).ThenNothing();
        moved.When(new DocketCommand.MoveItem("b", July), By.Rule).ThenNothing();

        Assert.Equal(July, Assert.Single(moved.When(Ended(cancelled: true, []), By.Rule).After.State.Entries).Meeting);
        Assert.Single(Do(moved, new DocketCommand.EndMeeting(July, false, [new AgendaItem(1, Draft, "AB 831") { Source = "a" }])).State.Waiting);
    }

    [Fact]
    public void A_committee_that_recommends_anew_has_one_item_waiting_and_an_agenda_with_the_earlier_one_says_what_replaced_it()
    {
        var anew = Draft with { Recommends = new MotionWords(Position.Oppose, "", ""), Print = "20250AB83198AMD" };
        Do(Empty, new DocketCommand.Enter("a", Draft)).When(new DocketCommand.Enter("b", anew), By.Rule).ThenRecorded(new DocketEvent.Struck(1, null), new DocketEvent.Entered(2, "b", anew));

        var reads = Draft with { Title = $"{Draft.Title}, replaced by a later one (Oppose)", Recommends = null };
        var replaced = Posted.When(new DocketCommand.Enter("b", anew), By.Rule).ThenRecorded(new DocketEvent.Withdrawn(1, "a", June, reads), new DocketEvent.Entered(2, "b", anew));
        Assert.Equal(["b"], Do(replaced, Ended(cancelled: false, new AgendaItem(3, reads, "AB 831") { Source = "a" })).State.Waiting.Select(entry => entry.Source));
        // The earlier one is taken up again and adopted after all: it is the later one then.
        replaced.When(new DocketCommand.Enter("a", Draft), By.Rule).ThenRecorded(new DocketEvent.Struck(2, null), new DocketEvent.Placed(1, June, Draft) { Source = "a" });

        // Another committee's stands beside it.
        Assert.Equal(2, Do(Do(Empty, new DocketCommand.Enter("a", Draft)), new DocketCommand.Enter("c", anew with { Title = "AB 831: recommendation of Revenue and Taxation" })).State.Waiting.Count());
    }

    [Fact]
    public void What_stands_no_more_says_so_on_the_agenda_that_it_is_on_and_comes_to_no_other()
    {
        var suspended = Draft with { Title = "AB 831: suspended", Recommends = null };
        var withdrawn = Posted.When(new DocketCommand.Withdraw("a", suspended), By.Rule).ThenRecorded(new DocketEvent.Withdrawn(1, "a", June, suspended));
        withdrawn.When(new DocketCommand.Withdraw("a", suspended), By.Rule).ThenNothing();

        withdrawn.When(new DocketCommand.Enter("a", Draft), By.Rule).ThenRecorded(new DocketEvent.Placed(1, June, Draft) { Source = "a" })
            .When(new DocketCommand.Enter("a", Draft), By.Rule).ThenNothing();
        foreach (var cancelled in new[] { true, false })
            Assert.Empty(Do(withdrawn, Ended(cancelled, [new AgendaItem(3, suspended, "AB 831") { Source = "a" }])).State.Entries);
    }

    [Fact]
    public void An_agenda_that_was_posted_before_dockets_kept_sight_of_it_is_read_as_it_was()
    {
        var posted = Do(Do(Empty, new DocketCommand.OpenAgenda(June, InJune)), new DocketCommand.Enter("a", Draft)).Given(new DocketEvent.AgendaClosed(June, false));

        Assert.Empty(posted.State.Entries);
        posted.When(Ended(cancelled: true), By.Rule).ThenNothing();
    }

    [Fact]
    public void The_same_source_takes_its_own_place_and_the_same_item_enters_once()
    {
        var waiting = Do(Empty, new DocketCommand.Enter("a", Draft));
        waiting.When(new DocketCommand.Enter("a", Draft), By.Rule).ThenNothing();

        var other = Do(waiting, new DocketCommand.Enter("a", Draft with { Title = "AB 831: again" }));
        Assert.Equal("AB 831: again", Assert.Single(other.State.Waiting).Item.Title);
    }

    [Fact]
    public void What_brought_it_here_goes_and_so_does_it_while_it_waits()
    {
        var waiting = Do(Empty, new DocketCommand.Enter("a", Draft));

        waiting.When(new DocketCommand.Withdraw("a", Draft with { Recommends = null }), By.Rule).ThenRecorded(new DocketEvent.Struck(1, null));
        waiting.When(new DocketCommand.Withdraw("b", Draft), By.Rule).ThenNothing();
    }

    [Fact]
    public void Who_keeps_the_body_s_agendas_takes_it_off_and_nobody_else()
    {
        var waiting = Do(Empty, new DocketCommand.Enter("a", Draft));

        Assert.Empty(waiting.When(new DocketCommand.Strike(1), President).After.State.Entries);
        waiting.When(new DocketCommand.Strike(2), President).ThenRefused(DocketRefusals.NotWaiting);
        foreach (var actor in new[] { Stranger, By.Person("admin", Duty.Admin), By.Person("follower", Duty.Follower), By.Rule })
            waiting.When(new DocketCommand.Strike(1), actor).ThenRefused(DocketRefusals.OnlyItsKeepers);   // the chair of another body too
    }

    [Fact]
    public void Nobody_enters_anything_by_hand()
    {
        foreach (var actor in new[] { President, By.Person("staff", Duty.Staff), By.TheHub })
            Empty.When(new DocketCommand.Enter("a", Draft), actor).ThenRefused(DocketRefusals.OnlyTheHub);
    }

    [Fact]
    public void It_holds_so_many_and_no_more()
    {
        var full = Enumerable.Range(1, DocketDecider.MaxWaiting).Aggregate(Empty, (docket, i) => docket.Given(new DocketEvent.Entered(i, $"s{i}", Draft)));

        full.When(new DocketCommand.Enter("a", Draft), By.Rule).ThenRefused(DocketRefusals.Full);
    }

    [Fact]
    public void A_committee_s_recommendation_waits_for_the_Board_and_goes_when_it_is_taken_back()
    {
        var sent = Assert.Single(EnterWhenRecommended.When(Recorded(Resolved(ResolutionStatus.Adopted))));
        Assert.Equal(DocketId.Of(Board).Stream, sent.To);
        var enter = Assert.IsType<DocketCommand.Enter>(sent.Command);
        Assert.Equal(("202520260AB831:eq:eq-next:1:4", "AB 831: recommendation of Environmental Quality", "20250AB83199INT"), (enter.Source, enter.Item.Title, enter.Item.Print));

        const string TakenBack = "AB 831: Environmental Quality took back its earlier recommendation";
        (ResolutionStatus, string)[] titles =
        [
            (ResolutionStatus.Rejected, TakenBack), (ResolutionStatus.TakenBack, TakenBack),
            (ResolutionStatus.Suspended, $"{enter.Item.Title}, suspended while it is reconsidered"),
        ];
        foreach (var (standing, reads) in titles)
        {
            var withdraw = Assert.IsType<DocketCommand.Withdraw>(Assert.Single(EnterWhenRecommended.When(Recorded(Resolved(standing)))).Command);
            Assert.Equal((enter.Source, reads, null), (withdraw.Source, withdraw.OnAgenda!.Title, withdraw.OnAgenda.Recommends));
        }
    }

    [Fact]
    public void With_a_recommendation_that_is_taken_back_the_one_before_it_waits_again_as_it_did()
    {
        var june = Resolved(ResolutionStatus.Adopted);
        Earlier earlier = new(1, june.By, june.Words, june.Print);
        var entered = EnterWhenRecommended.When(Recorded(new PositionEvent.DecisionEntered("AB 831", new(Eq, "Environmental Quality", GroupPower.Recommends), Draft.Recommends!, new(2025, 6, 3), june.Print, "Minutes of June 3", true, Line)));

        foreach (var (before, first) in new[] { (earlier, EnterWhenRecommended.When(Recorded(june))), (earlier with { By = june.By with { Meeting = new(""), Motion = 0, Item = 0, Vote = 0 } }, entered) })
        {
            PositionEvent[] back = [june with { By = june.By with { Motion = 2 }, Standing = ResolutionStatus.TakenBack, StandsAgain = before }, new PositionEvent.EntryTakenBack("AB 831", 4, "Environmental Quality", "Another bill.", Line) { StandsAgain = before }];
            var again = first.Single() with { Command = (DocketCommand.Enter)first[0].Command with { StandsAgain = true } };
            Assert.All(back, gone => Assert.Equal(again, EnterWhenRecommended.When(Recorded(gone))[1]));
        }
    }

    [Fact]
    public void What_staff_enter_for_a_committee_goes_before_the_Board_where_they_say_so()
    {
        var entered = new PositionEvent.DecisionEntered("AB 831", new(Eq, "Environmental Quality", GroupPower.Recommends), Draft.Recommends!, new(2025, 6, 3), "", "Minutes of June 3", true, Line);
        var enter = Assert.IsType<DocketCommand.Enter>(Assert.Single(EnterWhenRecommended.When(Recorded(entered))).Command);
        Assert.Equal("AB 831: recommendation of Environmental Quality", enter.Item.Title);
        Assert.Empty(EnterWhenRecommended.When(Recorded(entered with { ForBoard = false })));

        var taken = Assert.Single(EnterWhenRecommended.When(Recorded(new PositionEvent.EntryTakenBack("AB 831", 1, "Environmental Quality", "Another bill.", Line))));
        Assert.Equal(enter.Source, Assert.IsType<DocketCommand.Withdraw>(taken.Command).Source);
    }

    [Fact]
    public void What_a_chair_reopens_waits_for_the_body_s_own_agenda()
    {
        Assert.Equal(DocketId.Of(Eq).Stream, Assert.Single(EnterWhenRecommended.When(Recorded(new PositionEvent.Reopened("AB 831", Eq, "New facts.", Line)))).To);
        Assert.Equal(DocketId.Of(Board).Stream, Assert.Single(EnterWhenRecommended.When(Recorded(new PositionEvent.ReaffirmationAsked("AB 831", Board, Draft.Recommends!, Line)))).To);
    }

    [Fact]
    public void What_a_chair_asked_of_the_body_is_done_with_its_decision_and_may_be_asked_anew()
    {
        var asked = Assert.IsType<DocketCommand.Enter>(Assert.Single(EnterWhenRecommended.When(Recorded(new PositionEvent.Reopened("AB 831", Board, "New facts.", Line)))).Command);

        var answered = Assert.IsType<DocketCommand.Withdraw>(Assert.Single(EnterWhenRecommended.When(Recorded(Resolved(ResolutionStatus.Adopted, GroupPower.Decides)))).Command);
        Assert.Equal((asked.Source, "AB 831: position decided in the meantime", null, "eq-next"), (answered.Source, answered.OnAgenda.Title, answered.OnAgenda.Recommends, answered.DecidedIn?.Value));
        var failed = Assert.IsType<DocketCommand.Withdraw>(Assert.Single(EnterWhenRecommended.When(Recorded(Resolved(ResolutionStatus.Rejected, GroupPower.Decides)))).Command);
        Assert.Equal("AB 831: position still open, a motion on it has failed", failed.OnAgenda.Title);
        Assert.Empty(EnterWhenRecommended.When(Recorded(Resolved(ResolutionStatus.Suspended, GroupPower.Decides))));
        var done = Posted.When(new DocketCommand.Withdraw("a", answered.OnAgenda) { DecidedIn = June }, By.Rule).ThenRecorded(new DocketEvent.Struck(1, null));
        Assert.Equal("a", Assert.Single(Do(done, new DocketCommand.Enter("a", Draft)).State.Waiting).Source);
    }

    [Fact]
    public void What_the_body_decided_elsewhere_in_the_meantime_says_so_on_the_agenda_that_it_is_on()
    {
        var entered = new PositionEvent.DecisionEntered("AB 831", new(Board, "Board of Directors", GroupPower.Decides), Draft.Recommends!, new(2025, 6, 3), "", "Minutes of June 3", false, Line);
        Assert.Empty(EnterWhenRecommended.When(Recorded(entered)));
        var sent = Assert.Single(EnterWhenRecommended.When(Recorded(entered with { Answers = true })));
        Assert.Equal(DocketId.Of(Board).Stream, sent.To);

        var answered = Assert.IsType<DocketCommand.Withdraw>(sent.Command) with { Source = "a" };
        foreach (var elsewhere in new MeetingId?[] { null, July })
            Posted.When(answered with { DecidedIn = elsewhere }, By.Rule).ThenRecorded(new DocketEvent.Withdrawn(1, "a", June, answered.OnAgenda));
    }

    [Fact]
    public void An_answer_that_was_entered_by_mistake_puts_the_chair_s_question_back()
    {
        var taken = new PositionEvent.EntryTakenBack("AB 831", 4, "Board of Directors", "Another bill.", Line);
        var asked = new Reopening(Board, true, "", By.Start, Line) { Words = Draft.Recommends };

        foreach (var (before, first) in new (Reopening, PositionEvent)[]
        {
            (asked, new PositionEvent.ReaffirmationAsked("AB 831", Board, Draft.Recommends!, Line)), (asked with { IsReaffirmation = false, Words = null }, new PositionEvent.Reopened("AB 831", Board, "New facts.", Line)),
        })
            Assert.Equal(Assert.Single(EnterWhenRecommended.When(Recorded(first))), EnterWhenRecommended.When(Recorded(taken with { AsksAgain = before }))[1]);
        Assert.IsType<DocketCommand.Withdraw>(Assert.Single(EnterWhenRecommended.When(Recorded(taken))).Command);
    }

    [Fact]
    public void What_its_keepers_took_off_an_open_agenda_comes_back_when_it_is_asked_again() =>
        Do(Do(Empty, new DocketCommand.OpenAgenda(June, InJune)), new DocketCommand.Enter("a", Draft))
            .When(new DocketCommand.Enter("a", Draft), By.Rule).ThenRecorded(new DocketEvent.Placed(1, June, Draft) { Source = "a" });

    [Fact]
    public void Agendas_open_and_close_with_their_meetings()
    {
        Assert.Equal(new DocketCommand.OpenAgenda(June, InJune), SentFor(new MeetingEvent.Scheduled(Board, "Board", "June", false, InJune, new Place("", "", "", "916", false), 72, Line)));
        Assert.Equal(new DocketCommand.CloseAgenda(June), SentFor(new MeetingEvent.AgendaPosted(1, [], true, Line) { Group = Board }));
        Assert.Equal(Kinds.Write(Ended(cancelled: true)), Kinds.Write(SentFor(new MeetingEvent.Cancelled("No quorum.", Line) { Group = Board })!));
        Assert.Equal(Kinds.Write(Ended(cancelled: false)), Kinds.Write(SentFor(new MeetingEvent.Adjourned(Line) { Group = Board })!));
        Assert.Equal(new DocketCommand.MoveItem("a", July) { Item = Draft },
            SentFor(new MeetingEvent.ItemTabled(new(1, Draft, "AB 831") { Source = "a" }, July, "July", InJuly, Line) { Group = Board }));
        Assert.Equal(new DocketCommand.MoveAgenda(June, InJuly), SentFor(new MeetingEvent.Rearranged("June", InJuly, new Place("", "", "", "916", false), Line) { Group = Board }));
        Assert.Null(SentFor(new MeetingEvent.Cancelled("No quorum.", Line)));
    }

    [Fact]
    public void A_meeting_that_is_moved_after_its_agenda_was_posted_takes_no_more() =>
        Do(Do(Empty, new DocketCommand.OpenAgenda(June, InJune)), new DocketCommand.CloseAgenda(June))
            .When(new DocketCommand.MoveAgenda(June, InJuly), By.Rule).ThenRecorded(new DocketEvent.AgendaPosted(June) { Starts = InJuly });

    [Fact]
    public void What_is_placed_the_agenda_takes_up()
    {
        var placed = new Recorded<DocketEvent>(DocketId.Of(Board).Stream, 2, 7, new CommandId("c"), 0, new ActorName(null, null), By.Start, new DocketEvent.Placed(1, June, Draft) { Source = "a" });

        Assert.Equal(new PolicyCommand<MeetingCommand>(June.Stream, new MeetingCommand.AddItem(Draft) { Source = "a" }), Assert.Single(AddItemWhenPlaced.When(placed)));
        Assert.Equal(new PolicyCommand<MeetingCommand>(June.Stream, new MeetingCommand.ReviseItem("a", Draft)), Assert.Single(AddItemWhenPlaced.When(placed with { Event = new DocketEvent.Withdrawn(1, "a", June, Draft) })));
    }

    [Fact]
    public void An_entry_that_was_struck_is_not_added_to_a_posted_agenda()
    {
        var (late, add) = (Do(Posted, new DocketCommand.Enter("b", Draft)), new DocketCommand.AddToAgenda(2, June));
        late.When(add, President).ThenRecorded(new DocketEvent.Placed(2, June, Draft) { Source = "b" });
        late.When(new DocketCommand.Strike(2), President).After.When(add, President).ThenRefused(DocketRefusals.NotWaiting);
    }

    [Fact]
    public void Only_those_who_manage_a_docket_read_that_an_item_missed_its_agenda()
    {
        var notice = new Notice(DocketNotices.Missed, SubjectId.Of(Empty.Stream), "Missed", "It came too late.", "/groups/board");
        Actor[] people = [President, Stranger, By.Person("director", new Seat(Board, Role.Member))];

        Assert.Equal([President], people.Where(who => DocketNotices.Missed.MayRead(who.Looking().Profile, notice with { Group = Board })));
        Assert.False(DocketNotices.Missed.MayRead(President.Looking().Profile, notice));
    }

    private static readonly Byline Line = new("Executive Director", null, null, Duty.Staff);

    /// <summary>Source "a" is on June's agenda, which is posted.</summary>
    private static FakeDocket Posted => Do(Do(Do(Empty, new DocketCommand.OpenAgenda(June, InJune)), new DocketCommand.Enter("a", Draft)), new DocketCommand.CloseAgenda(June));

    private static DocketCommand.EndMeeting Ended(bool cancelled, params ImmutableArray<AgendaItem> left) => new(June, cancelled, left);

    private static DocketCommand? SentFor(MeetingEvent happened) =>
        KeepAgendasWhenMeetingsMove.When(new Recorded<MeetingEvent>(June.Stream, 1, 1, new CommandId("c"), 0, new ActorName(null, null), By.Start, happened)).SingleOrDefault()?.Command;

    private static Recorded<PositionEvent> Recorded(PositionEvent happened) =>
        new(PositionId.Of(Ab831).Stream, 1, 1, new CommandId("c"), 0, new ActorName(null, null), By.Start, happened);

    private static PositionEvent.Resolved Resolved(ResolutionStatus standing, GroupPower power = GroupPower.Recommends) =>
        new("AB 831", new BodyMotion(Eq, "Environmental Quality", power, new MeetingId("eq-next"), 1, 4, 1), Draft.Recommends!, standing, "20250AB83199INT", By.Start);

    private static FakeDocket Do(FakeDocket docket, DocketCommand command)
    {
        var decided = docket.When(command, By.Rule);
        Assert.Null(decided.Decision.Refusal);
        return decided.After;
    }
}
