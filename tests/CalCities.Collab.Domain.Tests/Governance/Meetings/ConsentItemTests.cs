using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Meetings.Record;
using CalCities.Collab.Positions;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>A consent item says what adopting it does. Item 1 is the work program, and item 2 is on SB 54.</summary>
public sealed class ConsentItemTests
{
    private static readonly ItemText Bare = Item(ItemKind.Consent, "Solid waste", Sb54);
    private static readonly MotionWords OpposeIt = new(Position.Oppose, "", "");
    private static readonly FakeMeeting WithProgram = Scheduled.Do(Clerk, new AddItem(Item(ItemKind.Consent, "Work program")));
    private static readonly FakeMeeting ForAction = WithProgram.Do(Clerk, new AddItem(Bare with { Kind = ItemKind.Action }));
    private static readonly ReviseItem Withdrawal = new("committee", Bare with { Title = "Solid waste, withdrawn" });

    [Fact]
    public void Nobody_writes_a_bill_onto_the_calendar_without_a_recommendation()
    {
        WithProgram.When(new AddItem(Bare), Clerk).ThenRefused(ConsentItems.NeedsRecommendation);
        WithProgram.When(new AddItem(Bare with { PublishesAdvice = true }), Clerk).ThenRefused(ConsentItems.NeedsRecommendation);
        WithProgram.When(new AddItems([Bare], []), Clerk).ThenRefused(ConsentItems.NeedsRecommendation);
        ForAction.When(new ChangeItem(2, Bare), Clerk).ThenRefused(ConsentItems.NeedsRecommendation);
    }

    [Fact]
    public void A_reviewed_bill_that_is_changed_to_consent_is_posted_with_staffs_latest_recommendation()
    {
        var changed = Advised(ForAction, SupportIt).Do(Clerk, new ChangeItem(2, Bare));

        var posted = Advised(changed, OpposeIt).Do(Clerk, new PostAgenda()).Plan().Published[1].Text;

        Assert.Equal((ItemKind.Consent, OpposeIt), (posted.Kind, posted.Recommends));
    }

    [Fact]
    public void A_reviewed_bill_that_is_changed_to_consent_after_the_posting_is_adopted_as_staff_recommend()
    {
        var changed = Advised(ForAction, SupportIt).Do(Clerk, new PostAgenda()).Do(Clerk, new ChangeItem(2, Bare));

        var adopted = Moved(Begun(changed)).VotedBy(Choice.Yes).Decision.Events.OfType<MeetingEvent.Resolved>().Single();

        Assert.Equal([(Sb54, SupportIt)], adopted.On.Select(one => (one.Bill, one.Words)));
    }

    [Fact]
    public void Staffs_advice_never_stands_in_for_a_committees_withdrawn_recommendation() =>
        Advised(FromCommittee().Do(By.Rule, Withdrawal), SupportIt).When(new ChangeItem(2, Bare), Clerk)
            .ThenRefused(ConsentItems.NeedsRecommendation);

    [Fact]
    public void An_item_without_a_recommendation_is_posted_as_an_action_item()
    {
        FakeMeeting[] drafts =
        [
            StoredBare(isPosted: false),
            FromCommittee().Do(By.Rule, Withdrawal),
            WithProgram.Do(By.Rule, new AddItem(Bare) { Source = "carried:may:4" }),
            WithProgram.Do(By.Rule, new TakeOver(new("may"), new(4, Bare, "SB 54"), Byline.Of(Clerk.Profile, Eq))),
        ];

        Assert.All(drafts, draft => Assert.Equal(
            [ItemKind.Consent, ItemKind.Action], draft.Do(Clerk, new PostAgenda()).Plan().Published.Select(item => item.Text.Kind)));
    }

    [Fact]
    public void An_item_that_an_earlier_release_posted_is_left_out_of_the_calendar_and_keeps_its_notice()
    {
        var adopted = Moved(Begun(StoredBare(isPosted: true))).VotedBy(Choice.Yes).After;

        Assert.Equal([1], adopted.Now().Results[0].Motion.Covers);
        var decided = adopted.Do(Chair, new CallItem(2)).WithMotion(Moves(Ana, MotionKind.Main, OpposeIt)).VotedBy(Choice.Yes).After;
        Assert.Null(((MeetingEvent.Adjourned)decided.Do(Chair, new FinishItem()).Do(Chair, new Adjourn()).Log[^1].Event).Unfinished);
    }

    [Fact]
    public void A_record_from_paper_takes_it_off_the_calendar_too()
    {
        var begun = StoredBare(isPosted: true).At(Starts.AddDays(1))
            .Do(Clerk, new BeginLateRecord(Starts, Starts.AddHours(1), Chair.Member));

        Assert.Equal(ItemKind.Action, begun.Plan().Find(2)!.Text.Kind);
    }

    [Fact]
    public void A_calendar_on_paper_adopts_no_item_without_a_recommendation_and_the_record_can_be_begun_again()
    {
        var begin = new BeginLateRecord(Starts, Starts.AddHours(1), Chair.Member);
        var attendance = new ListLateAttendance([.. Seated.Select(one => new LateAttendee(one.Member, one.Member, false))], []);
        var listed = FromCommittee().Do(Clerk, new PostAgenda()).At(Starts.AddDays(1)).Do(Clerk, begin).Do(Clerk, attendance);
        var bare = listed.GivenBy(Clerk, new MeetingEvent.ItemChanged(new(2, Bare, "SB 54"), Byline.Of(Clerk.Profile, Eq)));
        var adopt = new EnterLateItem(new(1, new LateVote(Starts.AddMinutes(30), OperativeWords.AdoptCalendar, Ana.Member, Ben.Member,
            [.. Seated.Select(one => new LateBallot(one.Member, SeatVote.Yes))], "")));

        Assert.Null(listed.RefusalOf(Clerk, adopt));
        Assert.Contains("Item 2 recommends nothing, so the calendar can’t adopt it. Discard this record and begin it again",
            bare.RefusalOf(Clerk, adopt)?.Sentence, StringComparison.Ordinal);

        var again = bare.Do(Clerk, new DiscardLateRecord(bare.Plan().LateRecord!.Version)).Do(Clerk, begin).Do(Clerk, attendance);
        Assert.Equal(ItemKind.Action, again.Do(Clerk, adopt).Plan().Find(2)!.Text.Kind);
    }

    [Fact]
    public void A_recommendation_that_is_withdrawn_during_the_meeting_takes_its_item_off_a_calendar_that_is_not_up()
    {
        var withdrawn = Begun(FromCommittee().Do(Clerk, new PostAgenda())).Do(By.Rule, Withdrawal);

        Assert.Equal([1], Moved(withdrawn).Now().Top!.Covers);
    }

    [Fact]
    public void A_calendar_that_is_before_the_body_is_not_moved_put_or_adopted_until_such_an_item_is_pulled()
    {
        var begun = Begun(FromCommittee().Do(Clerk, new PostAgenda()));
        var moved = Moved(begun);
        var voted = moved.Do(Chair, new OpenVote(1, VoteMethod.RollCall)).AllVote(1, 1, [.. Seated.Select(one => (one, Choice.Yes))]);

        begun.Do(Chair, new CallItem(1)).Do(By.Rule, Withdrawal).When(Moves(Ana, MotionKind.Main), Ana)
            .ThenRefused(ConsentItems.PullIt(2, isInVote: false));
        moved.Do(By.Rule, Withdrawal).When(new OpenVote(1, VoteMethod.RollCall), Chair)
            .ThenRefused(ConsentItems.PullIt(2, isInVote: false));
        voted.Do(By.Rule, Withdrawal).When(new CloseVote(1), Chair).ThenRefused(ConsentItems.PullIt(2, isInVote: true));

        var pulled = voted.Do(By.Rule, Withdrawal).Do(Chair, new VoidVote(1, "Withdrawn")).Do(Chair, new PullItem(2, Chair.Member));
        Assert.Equal([1], pulled.VotedBy(Choice.Yes).After.Now().Results[^1].Motion.Covers);
    }

    private static FakeMeeting Advised(FakeMeeting meeting, MotionWords advice) =>
        meeting.KnowingNow(PositionId.Of(Sb54).Stream, new DecisionsFact { Advice = advice });

    private static FakeMeeting FromCommittee() =>
        WithProgram.Do(By.Rule, new AddItem(Bare with { Recommends = SupportIt }) { Source = "committee" });

    private static FakeMeeting StoredBare(bool isPosted)
    {
        var clerk = Byline.Of(Clerk.Profile, Eq);
        var added = WithProgram.GivenBy(Clerk, new MeetingEvent.ItemAdded(new(2, Bare, "SB 54"), clerk));
        return isPosted ? added.GivenBy(Clerk, new MeetingEvent.AgendaPosted(1, added.Plan().Items, true, clerk)) : added;
    }

    private static FakeMeeting Begun(FakeMeeting posted) => Opened(posted.Do(Clerk, new OpenRoll(Eq)));

    private static FakeMeeting Moved(FakeMeeting begun) => begun.Do(Chair, new CallItem(1)).WithMotion(Moves(Ana, MotionKind.Main));
}
