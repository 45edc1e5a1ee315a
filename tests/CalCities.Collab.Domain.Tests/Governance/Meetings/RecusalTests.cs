using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>An interest is a person's and a ballot the seat's: what is left when a recusal is taken back, and when holder and alternate change places over it.</summary>
public sealed class RecusalTests
{
    private static readonly MeetingCommand.Recuse AnaRecuses = new(Ana.Member, 4, "Owns a landfill");
    private static readonly MeetingCommand.TakeBackRecusal TakesItBack = new(Ana.Member, 4);
    private static readonly MeetingCommand.CheckIn AlternateSits = new(Ana.Member, Alternate.Member, false), AnaSits = new(Ana.Member, Ana.Member, false);

    private static readonly ImmutableArray<(Actor.Person, Choice)> TheOthers = [(Chair, Choice.Yes), (ViceChair, Choice.Yes), (Ben, Choice.No), (Cal, Choice.No)];

    [Fact]
    public void When_recusals_take_the_quorum_of_one_item_the_chair_puts_it_off_and_the_meeting_goes_on()
    {
        var few = Debated.Do(Ana, AnaRecuses).Do(Ben, new MeetingCommand.Recuse(Ben.Member, 4, "Owns a landfill too"));
        Assert.Equal("Rosenberg's Rules: without the recused members there is no quorum for this item. The chair finishes it, and it is postponed.", few.RefusalOf(Cal, Moves(Cal, MotionKind.Table))?.Sentence);

        var next = few.When(new MeetingCommand.CallItem(1), Chair).ThenRecorded(new MeetingEvent.ItemFinished(4), new MeetingEvent.ItemCalled(1));
        Assert.Equal((true, true, true), (next.Now().HasQuorum, next.Now().Business.Motions.IsEmpty, next.Now().IsPutOff(4)));
        Assert.Contains(next.View().Record, line => line.Text == "Item 4 put off: without those recused from it there was no quorum");
        next.Do(Cal, Moves(Cal, MotionKind.Recess));
        // Called again with enough members it is finished like any other.
        var again = next.Do(Chair, new MeetingCommand.CallItem(4)).Do(Ana, TakesItBack).Do(Chair, new MeetingCommand.FinishItem());
        Assert.Empty(again.Now().Business.WithoutQuorum);

        // Who has left is missing on every item.
        Assert.Equal("NoQuorum", few.Do(Cal, new MeetingCommand.Leave(Cal.Member)).Do(Chair, new MeetingCommand.Leave(ViceChair.Member)).RefusalOf(Chair, new MeetingCommand.FinishItem())?.Code);
    }

    [Fact]
    public void While_the_chair_asks_for_interests_a_point_of_order_makes_none_late()
    {
        string Recused(Side side) => OnSb54.Do(Ben, new MeetingCommand.AskToSpeak(Ben.Member, side)).Do(Chair, new MeetingCommand.Recognise(1, 60)).Do(Ana, AnaRecuses).View().Record[^1].Text;
        Assert.Equal("Mayor, Arcata recused from item 4: Owns a landfill", Recused(Side.PointOfOrder));
        Assert.Equal("Mayor, Arcata recused from item 4, declared late: Owns a landfill", Recused(Side.Question));
    }

    // Taken back

    [Fact]
    public void A_recusal_is_taken_back_by_the_member_the_chair_or_the_clerk_and_stays_in_the_minutes()
    {
        var recused = OnSb54.Do(Ana, AnaRecuses);
        foreach (var person in new[] { Ana, Chair, ViceChair, Clerk })
            recused.When(TakesItBack, person).ThenRecorded(new MeetingEvent.RecusalTakenBack(Ana.Member, 4));
        foreach (var person in new[] { Ben, Alternate, Partner, Outsider, Staff, HubAdmin, Follower })
            recused.When(TakesItBack, person).ThenRefused(MeetingRefusals.NotYourSeat);
        OnSb54.When(TakesItBack, Ana).ThenNothing();
        recused.When(TakesItBack with { Item = 3 }, Ana).ThenNothing();
        recused.When(new MeetingCommand.TakeBackRecusal(default, 4), Clerk).ThenNothing();

        var back = recused.Do(Clerk, TakesItBack);
        Assert.Equal((5, false), (back.Now().Taking.Count(), back.Now().IsOut(Ana.Member)));
        back.Do(Ana, Moves(Ana, MotionKind.Main, SupportIt));
        Assert.Equal(["Mayor, Arcata recused from item 4: Owns a landfill", "Mayor, Arcata is not recused from item 4 any more: the recusal was taken back (entered by the clerk)"], back.View().Record.TakeLast(2).Select(line => line.Text));
        back.Do(Ana, AnaRecuses);   // and declared anew
    }

    [Fact]
    public void It_stands_once_the_item_has_ended_or_a_vote_on_it_was_closed_without_the_member()
    {
        OnSb54.Do(Ana, AnaRecuses).Do(Chair, new MeetingCommand.FinishItem()).When(TakesItBack, Ana).ThenRefused(MeetingRefusals.RecusalStands);

        var amended = Debated.Do(Ben, Moves(Ben, MotionKind.Amend, new MotionWords(Position.Watch, "", ""))).Do(Cal, new MeetingCommand.SecondMotion(2, Cal.Member)).Do(Chair, new MeetingCommand.OpenVote(2, VoteMethod.RollCall));
        var closed = amended.Do(Ana, AnaRecuses).AllVote(1, 1, TheOthers).Do(Chair, new MeetingCommand.CloseVote(1));
        closed.When(TakesItBack, Ana).ThenRefused(MeetingRefusals.RecusalStands);
        // What is void counts nowhere, with or without her.
        closed.Do(Chair, new MeetingCommand.VoidVote(1, "A mistake")).Do(Ana, TakesItBack);
        // A vote that was closed before does not hold it.
        amended.AllVote(1, 1, [.. TheOthers, (Ana, Choice.No)]).Do(Chair, new MeetingCommand.CloseVote(1)).Do(Ana, AnaRecuses).Do(Ana, TakesItBack);
        // Nor one on another item.
        var other = InSession.Do(Ana, AnaRecuses).Do(Chair, new MeetingCommand.CallItem(1)).Do(Ana, Moves(Ana, MotionKind.Recess)).Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member)).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall))
            .AllVote(1, 1, [.. TheOthers, (Ana, Choice.No)]).Do(Chair, new MeetingCommand.CloseVote(1));
        Assert.Single(other.Now().Results);
        other.Do(Ana, TakesItBack);
    }

    [Fact]
    public void Where_a_mistaken_recusal_left_no_quorum_the_vote_is_made_void_or_the_recusal_taken_back()
    {
        // Without Ana and Ben there are three, and four are a quorum.
        var few = VoteOpen.AllVote(1, 1, [.. TheOthers, (Ana, Choice.Yes)]).Do(Ana, AnaRecuses).Do(Ben, AnaRecuses with { Seat = Ben.Member }).Do(Chair, new MeetingCommand.CloseVote(1));
        Assert.Equal(VoteOutcome.NoQuorum, few.Now().Results[^1].Why!.Outcome);
        few.Do(Ana, TakesItBack).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall));
        var voided = few.Do(Chair, new MeetingCommand.VoidVote(1, "Ana has no interest in it"));
        Assert.Equal(("Ana has no interest in it", 1), (voided.Now().Results[^1].Voided, voided.Now().Top!.Motion));
    }

    [Fact]
    public void A_ballot_that_a_late_recusal_has_marked_counts_as_it_was_cast_once_the_recusal_is_taken_back()
    {
        var late = VoteOpen.AllVote(1, 1, [.. TheOthers, (Ana, Choice.Yes)]).Do(Ana, AnaRecuses);
        Assert.Equal(4, Teller.Counting(late.Now(), late.Now().Vote!).Count);
        var back = late.Do(Ana, TakesItBack);
        Assert.Empty(back.Now().Roll.Late);
        Assert.Equal((false, 5), (back.View().BallotOf(1, Ana.Member)!.IsRecusedSince, Teller.Counting(back.Now(), back.Now().Vote!).Count));
        var why = back.Do(Chair, new MeetingCommand.CloseVote(1)).Now().Results[^1].Why!;
        Assert.Equal((VoteOutcome.Adopted, 3, 2, 0), (why.Outcome, why.Count.Yes, why.Count.No, why.Count.Recused));
    }

    [Fact]
    public void Marks_in_votes_closed_before_go_with_the_recusal_and_the_minutes_say_so()
    {
        var amended = Debated.Do(Ben, Moves(Ben, MotionKind.Amend, new MotionWords(Position.Watch, "", ""))).Do(Cal, new MeetingCommand.SecondMotion(2, Cal.Member)).Do(Chair, new MeetingCommand.OpenVote(2, VoteMethod.RollCall))
            .AllVote(1, 1, [.. TheOthers, (Ana, Choice.No)]).Do(Chair, new MeetingCommand.CloseVote(1)).Do(Ana, AnaRecuses);
        Assert.True(amended.View().BallotOf(1, Ana.Member)!.IsRecusedSince);
        var back = amended.Do(Ana, TakesItBack).View();
        Assert.False(back.BallotOf(1, Ana.Member)!.IsRecusedSince);
        Assert.EndsWith("the recusal was taken back (no longer marked in vote 1)", back.Record[^1].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Hands_that_were_counted_without_the_member_are_counted_anew()
    {
        var counted = Debated.Do(Ana, AnaRecuses).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.HandCount)).Do(Clerk, new MeetingCommand.EnterHands(1, 2, 2, 0));
        counted.Do(Ana, TakesItBack).When(new MeetingCommand.CloseVote(1), Chair).ThenRefused(MeetingRefusals.HandsMissing);
        counted.Do(Chair, new MeetingCommand.CloseVote(1));
    }

    // The seat

    [Fact]
    public void When_the_holder_is_recused_the_alternate_sits_for_the_item_and_votes_and_the_holder_comes_back_after_it()
    {
        OnSb54.When(AlternateSits, Alternate).ThenRefused(MeetingRefusals.HolderSits);
        var recused = OnSb54.Do(Ana, AnaRecuses);
        Assert.Equal(4, recused.Now().Attending);
        var sits = recused.Do(Alternate, AlternateSits);
        Assert.Equal((5, false), (sits.Now().Attending, sits.Now().IsOut(Ana.Member)));
        sits.When(AnaSits, Ana).ThenRefused(MeetingRefusals.RecusedMeanwhile);
        sits.When(AnaSits, Clerk).ThenRefused(MeetingRefusals.RecusedMeanwhile);

        var open = sits.Do(Alternate, Moves(Ana, MotionKind.Main, SupportIt)).Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member)).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)).AllVote(1, 1, TheOthers);
        open.When(Votes(Ana, Choice.Yes), Ana).ThenRefused(MeetingRefusals.NotYourSeat);
        Assert.Equal("Unaccounted", open.RefusalOf(Chair, new MeetingCommand.CloseVote(1))?.Code);
        var closed = open.Do(Alternate, Votes(Ana, Choice.Yes)).Do(Chair, new MeetingCommand.CloseVote(1));
        var why = closed.Now().Results[^1].Why!;
        Assert.Equal((VoteOutcome.Adopted, 3, 0, 6), (why.Outcome, why.Count.Yes, why.Count.Recused, why.Count.Seats));
        Assert.Contains("3 voted Yes (City Manager, Arcata; Mayor, Davis; Vice Mayor, Ojai).", why.Sentences);

        var back = closed.Do(Chair, new MeetingCommand.FinishItem()).Do(Ana, AnaSits);
        Assert.Equal((5, "City Manager, Arcata"), (back.Now().Attending, back.View().BallotOf(1, Ana.Member)!.Name));
        Assert.Equal(["Mayor, Arcata"], closed.View().Earlier.Select(seat => seat.Called));
        Assert.Equal(["City Manager, Arcata"], back.View().Earlier.Select(seat => seat.Called));
    }

    [Fact]
    public void When_the_alternate_is_recused_the_holder_sits_down_and_is_not()
    {
        var recused = Debated.Do(Ana, new MeetingCommand.StepOut(Ana.Member)).Do(Alternate, AlternateSits).Do(Alternate, AnaRecuses);
        Assert.True(recused.Now().IsOut(Ana.Member));
        recused.When(Moves(Ana, MotionKind.Amend, SupportIt), Alternate).ThenRefused(MeetingRefusals.SeatRecused);
        var back = recused.Do(Ana, AnaSits);
        Assert.Equal((5, false), (back.Now().Attending, back.Now().IsOut(Ana.Member)));
        back.When(AlternateSits, Alternate).ThenRefused(MeetingRefusals.HolderSits);
        back.Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)).Do(Ana, Votes(Ana, Choice.No));
    }

    [Fact]
    public void The_ballot_of_who_is_recused_late_goes_with_them_when_the_alternate_sits_down_who_votes_anew()
    {
        var late = VoteOpen.AllVote(1, 1, [.. TheOthers, (Ana, Choice.Yes)]).Do(Ana, AnaRecuses);
        var sits = late.Do(Alternate, AlternateSits);
        Assert.Null(sits.View().BallotOf(1, Ana.Member));
        Assert.Equal([Ana.Member], sits.View().Awaited);
        Assert.Equal("Unaccounted", sits.RefusalOf(Chair, new MeetingCommand.CloseVote(1))?.Code);

        var voted = sits.Do(Alternate, Votes(Ana, Choice.Yes));   // the same choice is a ballot of their own
        Assert.Equal((null, false), (voted.View().BallotOf(1, Ana.Member)!.Before, voted.View().BallotOf(1, Ana.Member)!.IsRecusedSince));
        var why = voted.Do(Chair, new MeetingCommand.CloseVote(1)).Now().Results[^1].Why!;
        Assert.Equal((VoteOutcome.Adopted, 3, 2, 6), (why.Outcome, why.Count.Yes, why.Count.No, why.Count.Seats));
    }

    [Fact]
    public void The_ballot_of_an_alternate_stands_though_the_holder_comes_and_is_recused()
    {
        var voted = VoteOpen.Do(Ana, new MeetingCommand.StepOut(Ana.Member)).Do(Alternate, AlternateSits).AllVote(1, 1, TheOthers).Do(Alternate, Votes(Ana, Choice.Yes));
        var recused = voted.Do(Ana, AnaSits).Do(Ana, AnaRecuses);
        Assert.False(recused.View().BallotOf(1, Ana.Member)!.IsRecusedSince);
        recused.When(Votes(Ana, Choice.No), Ana).ThenRefused(MeetingRefusals.SeatRecused);
        var why = recused.Do(Chair, new MeetingCommand.CloseVote(1)).Now().Results[^1].Why!;
        Assert.Equal((VoteOutcome.Adopted, 3, 2, 0, 6), (why.Outcome, why.Count.Yes, why.Count.No, why.Count.Recused, why.Count.Seats));
        Assert.Contains("City Manager, Arcata", why.Portions.Single(portion => portion.Vote == SeatVote.Yes).Names);
    }

    [Fact]
    public void The_ballot_on_the_calendar_of_an_alternate_with_an_interest_in_one_item_goes_when_the_holder_comes_who_votes_on_all()
    {
        var voted = InSession.Do(Ana, new MeetingCommand.StepOut(Ana.Member)).Do(Alternate, AlternateSits).Do(Alternate, AnaRecuses with { Item = 3 }).Do(Chair, new MeetingCommand.CallItem(2))
            .Do(Ben, Moves(Ben, MotionKind.Main)).Do(Cal, new MeetingCommand.SecondMotion(1, Cal.Member)).Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)).AllVote(1, 1, TheOthers).Do(Alternate, Votes(Ana, Choice.Yes));
        var back = voted.Do(Ana, AnaSits);
        Assert.Null(back.View().BallotOf(1, Ana.Member));
        Assert.Equal([Ana.Member], back.View().Awaited);

        var why = Assert.Single(back.Do(Ana, Votes(Ana, Choice.Yes)).Do(Chair, new MeetingCommand.CloseVote(1)).Now().Results[^1].Apart).Why;
        Assert.Equal((VoteOutcome.Adopted, 3, 2, 0), (why.Outcome, why.Count.Yes, why.Count.No, why.Count.Recused));
    }

    [Fact]
    public void Who_sits_down_in_an_open_vote_has_not_been_called_yet()
    {
        var silent = VoteOpen.AllVote(1, 1, TheOthers).Do(Clerk, new MeetingCommand.CallAgain(1, Ana.Member)).Do(Clerk, new MeetingCommand.MarkSilent(1, Ana.Member, Silence.NotVoting)).Do(Ana, new MeetingCommand.StepOut(Ana.Member));
        var sits = silent.Do(Alternate, AlternateSits);
        Assert.Equal([Ana.Member], sits.View().Awaited);
        sits.When(new MeetingCommand.MarkSilent(1, Ana.Member, Silence.NotVoting), Clerk).ThenRefused(MeetingRefusals.CalledOnce);
    }

    [Fact]
    public void A_ballot_that_does_not_count_any_more_makes_no_tie_for_the_one_who_breaks_it()
    {
        var voting = Opened(RollOf(EqGroup with { Rules = EqGroup.Rules with { ChairBreaksTies = true } })).Do(Chair, new MeetingCommand.CallItem(4)).Do(Ana, Moves(Ana, MotionKind.Main, SupportIt)).Do(Ben, new MeetingCommand.SecondMotion(1, Ben.Member))
            .Do(Chair, new MeetingCommand.OpenVote(1, VoteMethod.RollCall)).AllVote(1, 1, (ViceChair, Choice.Yes), (Ana, Choice.Yes), (Ben, Choice.No), (Cal, Choice.No));
        Assert.Null(voting.RefusalOf(Chair, Votes(Chair, Choice.Yes)));
        Assert.Equal(MeetingRefusals.OnlyToBreakATie, voting.Do(Ana, AnaRecuses).RefusalOf(Chair, Votes(Chair, Choice.Yes)));
    }

    [Fact]
    public void A_roll_that_is_opened_anew_keeps_who_has_named_an_interest() =>
        Assert.True(RollOpen.Do(Ana, AnaSits).Do(Ana, AnaRecuses).Do(Clerk, new MeetingCommand.OpenRoll(Eq)).Now().Roll.IsRecused(Ana.Member, 4));

    // Rights

    /// <summary>Who acts for a seat, as the rights table names them.</summary>
    [Fact]
    public void A_seated_alternate_is_what_the_roll_says_and_does_what_the_holder_would()
    {
        var rosterSays = Alternate with { Profile = Alternate.Profile with { Seats = [new Seat(Eq, Role.SeatedAlternate)] } };
        var sits = Debated.Do(Ana, new MeetingCommand.Leave(Ana.Member)).Do(Alternate, AlternateSits);
        (Actor.Person Person, FakeMeeting Meeting, ActorKinds Kinds)[] people =
        [
            (Ana, Debated, ActorKinds.Member | ActorKinds.Oneself),
            (Ana, Debated.Do(Ana, AnaRecuses), ActorKinds.Member | ActorKinds.Oneself | ActorKinds.Recused),
            (Alternate, Debated, ActorKinds.Nobody), (rosterSays, Debated, ActorKinds.Nobody),
            (Alternate, sits, ActorKinds.AlternateSeated), (rosterSays, sits, ActorKinds.AlternateSeated),
            (Alternate, sits.Do(Alternate, AnaRecuses), ActorKinds.AlternateSeated | ActorKinds.Recused),
            (Ana, sits, ActorKinds.Member),
        ];
        MeetingCommand[] commands =
        [
            new MeetingCommand.AskToSpeak(Ana.Member, Side.For), new MeetingCommand.RaisePoint(Ana.Member, "x"), new MeetingCommand.PullItem(3, Ana.Member), new MeetingCommand.Except(3, Ana.Member, Choice.No),
            Moves(Ana, MotionKind.Amend, SupportIt), new MeetingCommand.WithdrawMotion(1), new MeetingCommand.StepOut(Ana.Member), new MeetingCommand.Leave(Ana.Member), new MeetingCommand.Recuse(Ana.Member, 3, "x"),
        ];
        foreach (var (person, meeting, kinds) in people)
        {
            foreach (var command in commands)
            {
                var row = RightsTable.OfTheDomain.Of(Kinds.OfTheHub.NameOf(command)).Single(one => one != MeetingRights.EnterAloud);
                var refused = meeting.RefusalOf(person, command);
                Assert.True(row.Allows(kinds) ? refused != row.Otherwise : refused == row.Otherwise || (kinds.HasFlag(ActorKinds.Recused) && refused == MeetingRefusals.SeatRecused), $"{command} by {kinds}: {refused}");
            }
        }
    }
}
