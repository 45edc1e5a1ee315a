using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Meetings.Preparing;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>What a vote means for the measure: only the main motion, as finally adopted, decides; what is voided or reconsidered stands so from then on.</summary>
public sealed class ResolutionTests
{
    private static readonly MotionWords OpposeIt = new(Position.Oppose, "", "");

    /// <summary>An action item on a bill, as the hub's docket places it.</summary>
    private static readonly ItemText FromDocket = new(ItemKind.Action, "SB 54: recommendation of Revenue and Taxation", Sb54, SupportIt, []);

    /// <summary>Items 2 and 3 of the consent calendar are on SB 54 and on no bill; item 4 is on SB 54 and recommended: Support.</summary>
    private static FakeMeeting OnConsent { get; } = WithCalendar(Scheduled);

    /// <summary>Only an earlier release could store two staff recommendations on one bill.</summary>
    private static FakeMeeting WithCalendar(FakeMeeting scheduled)
    {
        var posted = PostedCalendar(scheduled);
        var again = posted.Plan().Find(4)!;
        var opposing = again with { Text = again.Text with { Recommends = OpposeIt } };
        var stored = posted.GivenBy(Clerk, new MeetingEvent.ItemChanged(opposing, Byline.Of(Clerk.Profile, Eq)));
        return Opened(stored.Do(Clerk, new MeetingCommand.OpenRoll(Eq)));
    }

    private static FakeMeeting PostedCalendar(FakeMeeting scheduled) => scheduled
        .Do(Clerk, new MeetingCommand.AddItem(Item(ItemKind.Informational, "Welcome")))
        .Do(Clerk, new MeetingCommand.AddItem(new ItemText(ItemKind.Consent, "Solid waste", Sb54, SupportIt, [])))
        .Do(Clerk, new MeetingCommand.AddItem(Item(ItemKind.Consent, "Work program")))
        .Do(Clerk, new MeetingCommand.AddItem(new ItemText(ItemKind.Consent, "Solid waste, again", Sb54, SupportIt, [])))
        .Do(Clerk, new MeetingCommand.PostAgenda());

    [Fact]
    public void An_adopted_main_motion_says_what_it_means_for_its_bill() =>
        Assert.Equal([ResolutionStatus.Adopted], Told(Voted(VoteOpen, 1, yes: true)).SelectMany(told => told.On.Select(on => on.Standing)));

    [Fact]
    public void It_names_the_body_and_the_words_that_were_voted_on()
    {
        var told = Assert.Single(Told(Voted(VoteOpen, 1, yes: true)));

        Assert.Equal((1, 1, Eq, "Environmental Quality", Groups.GroupPower.Recommends), (told.Vote, told.Motion, told.Group, told.GroupName, told.Power));
        Assert.Equal(new Resolution(4, Sb54, "SB 54", SupportIt, ResolutionStatus.Adopted), Assert.Single(told.On));
    }

    [Fact]
    public void A_motion_that_fails_is_told_as_rejected() =>
        Assert.Equal(ResolutionStatus.Rejected, Assert.Single(Told(Voted(VoteOpen, 1, yes: false))).On.Single().Standing);

    [Fact]
    public void Amendments_and_procedure_set_nothing()
    {
        var amended = Debated.Do(Ben, Moves(Ben, MotionKind.Amend, OpposeIt)).Do(Cal, new MeetingCommand.SecondMotion(2, Cal.Member))
            .Do(Chair, new MeetingCommand.OpenVote(2, VoteMethod.RollCall));

        Assert.Empty(Told(Voted(amended, 1, yes: true)));

        var main = Voted(amended, 1, yes: true).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        Assert.Equal(OpposeIt, Assert.Single(Told(Voted(main, 2, yes: true, wording: 2))).On.Single().Words);
    }

    [Fact]
    public void A_substitute_that_disposes_of_the_main_motion_decides_and_one_that_fails_does_not()
    {
        var substituted = Debated.Do(Ben, Moves(Ben, MotionKind.Substitute, OpposeIt)).Do(Cal, new MeetingCommand.SecondMotion(2, Cal.Member))
            .Do(Chair, new MeetingCommand.OpenVote(2, VoteMethod.RollCall));

        Assert.Equal((OpposeIt, ResolutionStatus.Adopted), Assert.Single(Told(Voted(substituted, 1, yes: true))).On.Select(on => (on.Words, on.Standing)).Single());
        Assert.Empty(Told(Voted(substituted, 1, yes: false)));
    }

    [Fact]
    public void What_is_voided_is_taken_back_and_the_vote_taken_again_decides_anew()
    {
        var voided = Voted(VoteOpen, 1, yes: true).Do(Chair, new MeetingCommand.VoidVote(1, "The wrong words were read."));
        var again = Voted(voided.Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)), 2, yes: false);

        Assert.Equal([ResolutionStatus.Adopted, ResolutionStatus.TakenBack, ResolutionStatus.Rejected], Standings(again));
    }

    [Fact]
    public void An_open_vote_that_is_voided_tells_nothing() =>
        Assert.Empty(Told(VoteOpen.Do(Chair, new MeetingCommand.VoidVote(1, "The wrong words were read."))));

    [Fact]
    public void Reconsidering_suspends_what_was_decided_until_it_is_decided_again()
    {
        var adopted = Voted(VoteOpen, 1, yes: true);
        var reconsidered = Voted(adopted.Do(Ana, Moves(Ana, MotionKind.Reconsider)).Do(Ben, new MeetingCommand.SecondMotion(2, Ben.Member))
            .Do(Chair, new MeetingCommand.OpenVote(2, VoteMethod.RollCall)), 2, yes: true);

        Assert.Equal([ResolutionStatus.Adopted, ResolutionStatus.Suspended], Standings(reconsidered));
        Assert.Equal([ResolutionStatus.Adopted, ResolutionStatus.Suspended, ResolutionStatus.Adopted],
            Standings(reconsidered.Do(Chair, new MeetingCommand.VoidVote(2, "Nobody had seconded it."))));

        var anew = reconsidered.Do(Ana, Moves(Ana, MotionKind.Main, OpposeIt)).Do(Ben, new MeetingCommand.SecondMotion(3, Ben.Member));
        var again = Voted(anew.Do(Chair, new MeetingCommand.OpenVote(3, VoteMethod.RollCall)), 3, yes: true);
        Assert.Equal([(1, ResolutionStatus.Adopted), (1, ResolutionStatus.Suspended), (1, ResolutionStatus.TakenBack), (3, ResolutionStatus.Adopted)],
            Told(again).Select(told => (told.Motion, told.On.Single().Standing)));
    }

    [Fact]
    public void A_position_that_was_adopted_is_taken_up_again_by_a_motion_to_reconsider_and_not_by_moving_another()
    {
        var adopted = Voted(VoteOpen, 1, yes: true);
        Refusal stands = new("DecidedAlready", "Rosenberg's Rules: “Support” was adopted on this item, and that stands. Move to reconsider it.");
        foreach (var words in new[] { SupportIt, OpposeIt })
            adopted.When(Moves(Ben, MotionKind.Main, words), Ben).ThenRefused(stands);
        Assert.Empty(ReadyWords.Of(adopted.Plan(), adopted.Now()));
        adopted.Do(Chair, new MeetingCommand.CallItem(1)).Do(Chair, new MeetingCommand.CallItem(4)).When(Moves(Ben, MotionKind.Main, OpposeIt), Ben).ThenRefused(stands);

        // A direction to staff is in order, and nothing makes a position of it.
        var direction = adopted.Do(Ben, Moves(Ben, MotionKind.Main)).Do(Cal, new MeetingCommand.SecondMotion(2, Cal.Member));
        direction.When(Moves(Ana, MotionKind.Substitute, OpposeIt), Ana).ThenRefused(stands);
        direction.When(new MeetingCommand.AmendFriendly(2, OpposeIt), Clerk).ThenRefused(stands);
        var directed = Voted(direction.Do(Chair, new MeetingCommand.OpenVote(2, VoteMethod.RollCall)), 2, yes: true);
        directed.When(Moves(Ben, MotionKind.Main, OpposeIt), Ben).ThenRefused(stands);

        var ruled = adopted.Do(Chair, new MeetingCommand.RuleInOrder(Move.Make(MotionKind.Main), "The bill was amended today")).Do(Ben, Moves(Ben, MotionKind.Main, OpposeIt)).Do(Cal, new MeetingCommand.SecondMotion(2, Cal.Member));
        ruled.Do(Ana, Moves(Ana, MotionKind.Amend, new MotionWords(Position.Watch, "", "")));
    }

    [Fact]
    public void A_position_that_was_voted_down_is_not_moved_again_in_the_same_words()
    {
        var failed = Voted(VoteOpen, 1, yes: false);
        failed.When(Moves(Ben, MotionKind.Main, SupportIt), Ben).ThenRefused(new("DecidedAlready", "Rosenberg's Rules: “Support” was voted down on this item, and that stands. Move to reconsider it."));
        Assert.Equal(["Oppose", "Watch", "No position"], ReadyWords.Of(failed.Plan(), failed.Now()).Select(ready => ready.Name));
        failed.Do(Ben, Moves(Ben, MotionKind.Main, OpposeIt));
    }

    [Fact]
    public void A_decision_made_void_keeps_nobody_from_moving_another_position()
    {
        var withdrawn = Voted(VoteOpen, 1, yes: true).Do(Chair, new MeetingCommand.VoidVote(1, "Miscounted")).Do(Clerk, new MeetingCommand.WithdrawMotion(1));
        Assert.Equal("NothingDecided", withdrawn.RefusalOf(Ben, Moves(Ben, MotionKind.Reconsider))?.Code);
        withdrawn.Do(Ben, Moves(Ben, MotionKind.Main, OpposeIt));
    }

    [Fact]
    public void The_consent_calendar_decides_each_of_its_bills_by_what_staff_recommend()
    {
        var adopted = Voted(Called(OnConsent), 1, yes: true);

        Assert.Equal([(2, SupportIt, ResolutionStatus.Adopted), (4, OpposeIt, ResolutionStatus.Adopted)],
            Told(adopted).SelectMany(told => told.On).Select(on => (on.Item, on.Words, on.Standing)));
    }

    [Fact]
    public void What_the_calendar_decided_is_decided_otherwise_only_by_reconsidering_it()
    {
        var again = Voted(Called(OnConsent), 1, yes: true).Do(Chair, new MeetingCommand.FinishItem()).Do(Chair, new MeetingCommand.CallItem(4));
        Assert.NotNull(again.RefusalOf(Ana, new MeetingCommand.PullItem(4, Ana.Member)));
        foreach (var words in new MotionWords?[] { null, SupportIt })
            Assert.NotNull(again.RefusalOf(Ana, Moves(Ana, MotionKind.Main, words)));
        Assert.Null(again.RefusalOf(Ana, Moves(Ana, MotionKind.Reconsider)));
    }

    [Fact]
    public void A_calendar_taken_up_again_by_another_of_its_items_is_decided_anew_there()
    {
        var reconsidered = TakenUpAgain(Voted(Called(OnConsent), 1, yes: true).Do(Chair, new MeetingCommand.CallItem(4)));
        var again = reconsidered.VotedBy(Choice.Yes).After;

        Assert.Equal([(1, ResolutionStatus.Adopted), (1, ResolutionStatus.Suspended), (1, ResolutionStatus.Adopted)],
            ToldOf(again, 4));
        Assert.Equal(ToldOf(again, 4), ToldOf(again, 2));
    }

    [Fact]
    public void What_was_left_undecided_on_a_calendar_is_not_suspended_when_that_is_taken_up_again()
    {
        var recused = new[] { Ana, Ben }.Aggregate(OnConsent, (meeting, person) => meeting.Do(person, new MeetingCommand.Recuse(person.Member, 4, "An interest")));
        var again = TakenUpAgain(Voted(Called(recused), 1, yes: true));

        Assert.Equal([(1, ResolutionStatus.Adopted), (1, ResolutionStatus.Suspended)], ToldOf(again, 2));
        Assert.Empty(ToldOf(again, 4));
    }

    [Fact]
    public void What_was_pulled_from_a_calendar_that_is_taken_up_again_stands_as_it_is_decided_by_itself()
    {
        var robert = WithCalendar(Around(EqGroup with { Rules = EqGroup.Rules with { Order = RulesOfOrder.RobertSmallBoard } }).Do(Chair, new MeetingCommand.Schedule(Eq, "June meeting", false, Starts, Hall)));
        FakeMeeting Put(FakeMeeting meeting, int motion) => meeting.Do(Chair, new MeetingCommand.OpenVote(motion, VoteMethod.RollCall));
        var down = Voted(Put(robert.Do(Chair, new MeetingCommand.CallItem(2)).Do(Ana, Moves(Ana, MotionKind.Main)), 1), 1, yes: false);
        var reconsidered = Voted(Put(down.Do(Ana, new MeetingCommand.PullItem(4, Ana.Member)).Do(Ana, Moves(Ana, MotionKind.Reconsider)), 2), 2, yes: true);
        var rest = Voted(Put(reconsidered, 1), 3, yes: true, wording: 2);
        var alone = Voted(Put(rest.Do(Chair, new MeetingCommand.CallItem(4)).Do(Ana, Moves(Ana, MotionKind.Main, OpposeIt)), 3), 4, yes: false);

        Assert.Equal([(1, ResolutionStatus.Rejected), (1, ResolutionStatus.Suspended), (1, ResolutionStatus.Adopted)], ToldOf(alone, 2));
        Assert.Equal([(1, ResolutionStatus.Rejected), (1, ResolutionStatus.Suspended), (1, ResolutionStatus.TakenBack), (3, ResolutionStatus.Rejected)], ToldOf(alone, 4));
    }

    [Fact]
    public void Who_is_recorded_apart_on_one_item_counts_so_on_it_alone()
    {
        var apart = OnConsent.Do(Ana, new MeetingCommand.Except(4, Ana.Member, Choice.No)).Do(Ben, new MeetingCommand.Except(4, Ben.Member, Choice.No))
            .Do(Cal, new MeetingCommand.Except(4, Cal.Member, Choice.Abstain)).Do(Clerk, new MeetingCommand.Except(4, ViceChair.Member, Choice.No));
        var closed = Voted(Called(apart), 1, yes: true);
        var done = closed.Now().Results.Single();

        Assert.Equal((5, 0), (done.Why!.Count.Yes, done.Why.Count.No));
        var item = Assert.Single(done.Apart);
        Assert.Equal((4, 1, 3, 1, VoteOutcome.Rejected), (item.Item, item.Why.Count.Yes, item.Why.Count.No, item.Why.Count.Abstain, item.Why.Outcome));
        Assert.Equal([(2, ResolutionStatus.Adopted), (4, ResolutionStatus.Rejected)], Told(closed).SelectMany(told => told.On).Select(on => (on.Item, on.Standing)));
        Assert.Equal([2, 3, 4], closed.Now().Business.Finished.Where(done => done != 1));
    }

    [Fact]
    public void Who_takes_it_back_counts_as_on_the_rest() =>
        Assert.Empty(Voted(Called(OnConsent.Do(Ana, new MeetingCommand.Except(4, Ana.Member, Choice.No)).Do(Ana, new MeetingCommand.Except(4, Ana.Member, Choice.Yes))), 1, yes: true).Now().Results.Single().Apart);

    [Fact]
    public void Who_is_recused_from_one_item_votes_on_the_others_and_is_counted_out_of_it()
    {
        var closed = Voted(Called(OnConsent.Do(Ana, new MeetingCommand.Recuse(Ana.Member, 2, "My firm hauls waste."))), 1, yes: true);
        var done = closed.Now().Results.Single();

        Assert.Equal(5, done.Why!.Count.Yes);
        Assert.Equal((2, 4, 1), (done.Apart.Single().Item, done.Apart.Single().Why.Count.Yes, done.Apart.Single().Why.Count.Recused));
    }

    [Fact]
    public void By_consent_who_is_recorded_apart_does_not_agree_to_that_item()
    {
        var asked = Moved(OnConsent.Do(Ana, new MeetingCommand.Except(4, Ana.Member, Choice.Abstain))).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.UnanimousConsent));
        var closed = asked.At(By.Start.AddDays(1)).Do(Chair, new MeetingCommand.CloseVote(1));

        Assert.Equal((5, 4, 1), (closed.Now().Results[0].Why!.Count.Yes, closed.Now().Results[0].Apart.Single().Why.Count.Yes, closed.Now().Results[0].Apart.Single().Why.Count.Abstain));
    }

    [Fact]
    public void Hands_have_no_names_to_set_apart()
    {
        var apart = Moved(OnConsent.Do(Ana, new MeetingCommand.Except(4, Ana.Member, Choice.No)));

        Assert.Equal(MeetingRefusals.NamesNeeded, apart.RefusalOf(Chair, new MeetingCommand.OpenVote(1, VoteMethod.HandCount)));
        var counted = Moved(OnConsent).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.HandCount));
        Assert.Equal(MeetingRefusals.NamesNeeded, counted.RefusalOf(Ana, new MeetingCommand.Except(4, Ana.Member, Choice.No)));
    }

    [Fact]
    public void Only_an_item_that_still_is_on_the_calendar_is_recorded_apart()
    {
        var pulled = OnConsent.Do(Ben, new MeetingCommand.PullItem(4, Ben.Member));

        Assert.Equal(MeetingRefusals.NotExcepted, pulled.RefusalOf(Ana, new MeetingCommand.Except(4, Ana.Member, Choice.No)));
        Assert.Equal(MeetingRefusals.NotExcepted, OnConsent.RefusalOf(Ana, new MeetingCommand.Except(1, Ana.Member, Choice.No)));
        Assert.Equal(MeetingRefusals.NotExcepted, OnConsent.RefusalOf(Ana, new MeetingCommand.Except(4, Ana.Member, (Choice)9)));
        Assert.Equal(MeetingRefusals.NotExcepted, Voted(Called(OnConsent), 1, yes: true).RefusalOf(Ana, new MeetingCommand.Except(4, Ana.Member, Choice.No)));
        Assert.Equal(MeetingRefusals.NoSuchItem, OnConsent.RefusalOf(Ana, new MeetingCommand.Except(9, Ana.Member, Choice.No)));
        Assert.Equal(MeetingRefusals.NotYourSeat, OnConsent.RefusalOf(Ana, new MeetingCommand.Except(4, Ben.Member, Choice.No)));
        Assert.Equal(MeetingRefusals.SeatRecused, OnConsent.Do(Ana, new MeetingCommand.Recuse(Ana.Member, 4, "My firm.")).RefusalOf(Ana, new MeetingCommand.Except(4, Ana.Member, Choice.No)));
    }

    [Fact]
    public void What_the_calendar_holds_can_not_change_under_its_vote()
    {
        var moved = Moved(OnConsent);

        Assert.Equal(MeetingRefusals.ItemDone, moved.RefusalOf(Clerk, new MeetingCommand.ChangeItem(4, Item(ItemKind.Consent, "Something else"))));
        Assert.Equal(MeetingRefusals.ItemDone, moved.RefusalOf(Clerk, new MeetingCommand.RemoveItem(4)));
    }

    [Fact]
    public void The_minutes_say_who_stood_apart_and_how_that_item_came_out()
    {
        var closed = Voted(Called(OnConsent.Do(Ana, new MeetingCommand.Except(4, Ana.Member, Choice.No))), 1, yes: true);

        Assert.Contains(closed.View().Record, line => line.Text == "Mayor, Arcata is recorded No on item 4 of the consent calendar");
        Assert.Contains(closed.View().Record, line => line.Text.StartsWith("Item 4, Solid waste, again: ", StringComparison.Ordinal));
    }

    [Fact]
    public void The_docket_puts_an_item_on_the_agenda_and_nothing_else_does_so_without_a_person()
    {
        var rule = new Actor.Policy("add-item-when-placed", null);

        Assert.Equal("The hub", Assert.IsType<MeetingEvent.ItemAdded>(Scheduled.When(new MeetingCommand.AddItem(FromDocket), rule).Decision.Events.Single()).By.DisplayName);
        Assert.Equal(MeetingRefusals.OnlyPeople, Scheduled.RefusalOf(rule, new MeetingCommand.PostAgenda()));
        Assert.Equal(MeetingRefusals.OnlyPeople, Scheduled.RefusalOf(By.TheHub, new MeetingCommand.AddItem(FromDocket)));
        Assert.Equal(MeetingRefusals.NoSuchMeeting, Nothing.RefusalOf(rule, new MeetingCommand.AddItem(FromDocket)));
        Assert.Equal(MeetingRefusals.HasEnded, Scheduled.Do(Clerk, new MeetingCommand.Cancel("No quorum expected.")).RefusalOf(rule, new MeetingCommand.AddItem(FromDocket)));
    }

    [Fact]
    public void Nothing_pends_by_motion() =>
        Assert.Equal(MeetingRefusals.BadWords, OnSb54.RefusalOf(Ana, Moves(Ana, MotionKind.Main, new MotionWords(Position.PendingReview, "", ""))));

    /// <summary>The calendar is called and moved, and its roll call is open.</summary>
    private static FakeMeeting Called(FakeMeeting meeting) => Moved(meeting).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));

    private static FakeMeeting Moved(FakeMeeting meeting) => meeting.Do(Chair, new MeetingCommand.CallItem(2)).Do(Cal, Moves(Cal, MotionKind.Main, new MotionWords(null, "", "To adopt the consent calendar")))
        .Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member));

    private static FakeMeeting Voted(FakeMeeting open, int vote, bool yes, int wording = 1) =>
        open.AllVote(vote, wording, [.. Seated.Select(person => (person, yes ? Choice.Yes : Choice.No))]).Do(Chair, new MeetingCommand.CloseVote(vote));

    private static IEnumerable<MeetingEvent.Resolved> Told(FakeMeeting meeting) => meeting.Log.Select(recorded => recorded.Event).OfType<MeetingEvent.Resolved>();

    /// <summary>What was told of one item, by which motion.</summary>
    private static IEnumerable<(int Motion, ResolutionStatus Standing)> ToldOf(FakeMeeting meeting, int item) =>
        Told(meeting).SelectMany(told => told.On.Where(on => on.Item == item).Select(on => (told.Motion, on.Standing)));

    private static FakeMeeting TakenUpAgain(FakeMeeting decided) =>
        Voted(decided.Do(Ana, Moves(Ana, MotionKind.Reconsider)).Do(Ben, new MeetingCommand.SecondMotion(2, Ben.Member)).Do(Chair, new MeetingCommand.OpenVote(2, VoteMethod.RollCall)), 2, yes: true);

    private static IEnumerable<ResolutionStatus> Standings(FakeMeeting meeting) => Told(meeting).Select(told => told.On.Single().Standing);
}
