using CalCities.Collab.Groups;
using CalCities.Collab.Meetings.Floor;
using CalCities.Collab.Voting;
using static CalCities.Collab.Meetings.MeetingCommand;
using static CalCities.Collab.Meetings.MeetingPast;

namespace CalCities.Collab.Meetings;

using FakeMeeting = FakeAggregate<MeetingDecider, Meeting, MeetingCommand, MeetingEvent>;

/// <summary>Ana voted Yes and Ben No on their own devices. The chair sees the tally once she has voted.</summary>
public sealed class SecondPersonToVoidTests
{
    private static readonly VoidVote Voiding = new(1, "Misread");
    private static readonly FakeMeeting Unseen = MeetingVisibilityTests.Under(TallyPolicy.AfterOwnVote);
    private static readonly FakeMeeting Seen = Unseen.Do(Chair, Votes(Chair, Choice.Yes));
    private static readonly FakeMeeting Asked = Seen.Do(Chair, Voiding);

    [Fact]
    public void A_chair_who_has_seen_the_tally_only_asks_however_often_she_presses()
    {
        Seen.When(Voiding, Chair).ThenRecorded(new MeetingEvent.VoidProposed(1, "Misread", Byline.Of(Chair.Profile, Eq)));

        Assert.NotNull(Asked.Do(Chair, Voiding).Now().Vote);
        Asked.When(new AgreeToVoid(1), Chair).ThenRefused(VoidRefusals.OwnProposal);
    }

    [Fact]
    public void She_has_seen_it_even_if_her_ballot_was_taken_out_again()
    {
        var peeked = Unseen.Do(Clerk, Votes(Chair, Choice.Yes)).Do(Clerk, new TakeOutBallot(1, Chair.Member, Choice.Yes));

        Assert.NotNull(peeked.Do(Chair, Voiding).Now().Vote);
    }

    [Fact]
    public void Any_other_member_or_the_clerk_can_agree_and_the_log_names_both()
    {
        foreach (var second in new[] { Ana, Cal, ViceChair, Clerk })
        {
            var name = Byline.Of(second.Profile, Eq);
            var voided = Asked.When(new AgreeToVoid(1), second)
                .ThenRecorded(new MeetingEvent.VoteVoided(1, "Misread", Byline.Of(Chair.Profile, Eq)) { AgreedBy = name });

            Assert.Equal(["Mayor, Davis asked to void vote 1: Misread", $"Vote 1 voided as asked: {name.DisplayName} agreed"],
                voided.View().Record.TakeLast(2).Select(line => line.Text), StringComparer.Ordinal);
        }
    }

    [Fact]
    public void Nobody_agrees_from_outside_the_vote_or_before_anyone_asks()
    {
        foreach (var outsider in new[] { Staff, HubAdmin, Follower, Outsider, Partner, Alternate })
            Asked.When(new AgreeToVoid(1), outsider).ThenRefused(VoidRefusals.NotInTheRoom);
        Asked.Do(Cal, new Recuse(Cal.Member, 4, "Land")).When(new AgreeToVoid(1), Cal).ThenRefused(VoidRefusals.NotInTheRoom);
        Seen.When(new AgreeToVoid(1), Ana).ThenRefused(VoidRefusals.NotProposed);
    }

    [Fact]
    public void The_vote_goes_on_while_she_waits_and_its_close_or_an_undo_ends_the_request()
    {
        Closed(Asked).When(new AgreeToVoid(1), Ana).ThenRefused(VoidRefusals.NotProposed);
        Asked.Do(Chair, new Undo(Asked.Log[^1].Version)).When(new AgreeToVoid(1), Ana).ThenRefused(VoidRefusals.NotProposed);
    }

    [Theory]
    [InlineData(TallyPolicy.AfterOwnVote)]
    [InlineData(TallyPolicy.AfterClose)]
    public void Closing_the_vote_to_see_its_count_is_no_way_around_it(TallyPolicy policy)
    {
        var asked = Closed(MeetingVisibilityTests.Under(policy).Do(Chair, Votes(Chair, Choice.Yes))).Do(Chair, Voiding);

        Assert.True(asked.Now().Results[0].Stands);
        Assert.False(asked.Do(Ben, new AgreeToVoid(1)).Now().Results[0].Stands);
        Assert.False(asked.Do(Clerk, Voiding).Now().Results[0].Stands);
        asked.Do(Chair, new FinishItem()).When(new AgreeToVoid(1), Ben).ThenRefused(VoidRefusals.NotProposed);
    }

    [Fact]
    public void She_cannot_undo_recess_or_adjourn_it_away()
    {
        var opening = Seen.Log.Single(recorded => recorded.Event is MeetingEvent.VoteOpened).Version;
        MeetingCommand[] ways = [new Undo(opening), new Undo(Seen.Log[^1].Version), new Recess(), new Adjourn(), new AbandonVote(1, true)];

        Assert.All(ways, way => Assert.NotNull(Seen.RefusalOf(Chair, way)));
    }

    [Fact]
    public void Marking_members_as_away_ends_the_vote_only_after_they_have_had_ten_minutes_to_come_back()
    {
        var marked = new[] { ViceChair, Cal, Ben }.Aggregate(Seen, (now, one) => now.Do(Chair, new Leave(one.Member)))
            .Do(Chair, new StepOut(Ana.Member));
        var since = marked.Log[^1].Time;

        marked.At(since).When(new AbandonVote(1, Adjourns: true), Chair).ThenRefused(VoidRefusals.JustMarkedAway(10));
        marked.At(since.AddMinutes(9)).When(new CloseVote(1), Chair).ThenRefused(VoidRefusals.JustMarkedAway(1));

        Assert.IsType<Meeting.Adjourned>(marked.At(since.AddMinutes(10)).Do(Chair, new AbandonVote(1, Adjourns: true)).State);
        Assert.IsType<Meeting.Adjourned>(marked.Do(Chair, Voiding).Do(Ana, new AgreeToVoid(1)).Do(Chair, new Adjourn()).State);
    }

    [Fact]
    public void A_quorum_that_others_took_away_needs_no_wait()
    {
        var left = new[] { ViceChair, Cal, Ben }.Aggregate(Seen, (now, one) => now.Do(one, new Leave(one.Member)));

        Assert.Equal(Phase.InRecess, left.Do(Chair, new AbandonVote(1, Adjourns: false)).Now().Phase);
    }

    [Fact]
    public void Whoever_knows_no_more_than_the_room_voids_an_open_vote_alone()
    {
        var again = Unseen.Do(Chair, Voiding).Do(Chair, new OpenVote(1, VoteMethod.RollCall));
        var spoken = again.Do(Chair, Votes(Chair, Choice.Yes, vote: 2)).Do(Chair, new EnterBallot(2, Ana.Member, Choice.No, 1, false));
        (FakeMeeting Meeting, Actor.Person By)[] cases =
        [
            (Unseen, Chair),
            (Seen, Clerk),
            (spoken, Chair),
            (MeetingVisibilityTests.Under(TallyPolicy.AfterClose).Do(Chair, Votes(Chair, Choice.Yes)), Chair),
            (MeetingVisibilityTests.Under(TallyPolicy.Live).Do(Chair, Votes(Chair, Choice.Yes)), Chair),
        ];

        Assert.All(cases, one => Assert.Null(one.Meeting.Do(one.By, Voiding with { Vote = one.Meeting.Now().Votes.LastVote }).Now().Vote));
    }

    [Fact]
    public void Minutes_that_were_approved_as_a_log_keep_a_voided_votes_ballots_for_members_only()
    {
        var view = Unseen.Do(Chair, Voiding).Do(Chair, new WithdrawMotion(1)).Do(Chair, new Adjourn())
            .GivenBy(By.Rule, new MeetingEvent.MinutesApproved(new("july"), 2, "July", Starts.AddDays(30), 0)).View();

        Assert.Equal(2, MeetingVisibility.For(MeetingAudience.Members, view).Record.Count(line => line.IsTally));
        Assert.DoesNotContain(MeetingVisibility.For(MeetingAudience.Public, view).Record, line => line.IsTally);
        Assert.Empty(MeetingVisibility.For(MeetingAudience.Public, view).Ballots);
    }

    private static FakeMeeting Closed(FakeMeeting meeting) =>
        meeting.AllVote(1, 1, (ViceChair, Choice.No), (Cal, Choice.No)).Do(Chair, new CloseVote(1));
}
